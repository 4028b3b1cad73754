import { basename, join } from "node:path";
import { defineConfig } from "@playwright/test";
import { fonts, launchOptions, out } from "./environment.mjs";

/**
 * The tests that measure texts run with each font, all others with the usual one. Filters also match a project's name, so the tag in
 * it keeps the other fonts out of the default run.
 */
const projects = fonts.map((file, at) => ({
  name: basename(file, ".conf") + (at > 0 ? " @rare" : ""),
  ...(at > 0 && { grep: /@fonts/ }),
  use: { launchOptions: { ...launchOptions, env: { ...process.env, FONTCONFIG_FILE: file } } },
}));

export default defineConfig({
  testMatch: "*.spec.mjs",
  outputDir: join(out, "browser-test"),
  reporter: [["list"], ["./file-reporter.mjs"]],
  // As many at a time as there are cores: each keeps one busy, since the browser draws without a graphics card.
  fullyParallel: true,
  workers: "100%",
  // A shared machine may stand still for a minute: no test says anything of time, so each may take long.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  retries: 0,
  forbidOnly: true,
  // The tests of a worker share a window, which is emptied between them: it need not compile the page's program each time.
  ...(projects.length > 0 && { projects }),
  // Only the tests of the application let it install its service worker.
  use: { reuseContext: true, serviceWorkers: "block", launchOptions, viewport: { width: 1440, height: 900 }, screenshot: "only-on-failure" },
});
