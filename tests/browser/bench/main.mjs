// `cargo xtask bench-page`: measures the built page in headless Chromium, prints a table, and writes all figures.
import { chromium } from "@playwright/test";
import { writeFile } from "node:fs/promises";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { dist, launchOptions, out } from "../environment.mjs";
import { measure, THOROUGH } from "./measure.mjs";
import { table } from "./report.mjs";
import { serveWithBenchScenarios } from "./site.mjs";

const server = await serveWithBenchScenarios(dist);
const browser = await chromium.launch(launchOptions);
const load = loadavg()[0];
try {
  const found = await measure(browser, server.url, THOROUGH, (what) => console.error(`   measuring: ${what}`));
  const machine = { cores: cpus().length, cpu: cpus()[0].model, load, browser: browser.version() };
  const file = join(out, "bench-page.json");
  await writeFile(file, `${JSON.stringify({ machine, ...found }, null, 2)}\n`);
  console.log(table(found));
  console.log(`\n${machine.cores} cores, ${machine.cpu}, load ${load.toFixed(2)} before; Chromium ${machine.browser}; all figures in ${file}`);
} finally {
  await browser.close();
  await server.stop();
}
