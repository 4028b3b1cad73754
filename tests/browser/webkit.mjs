// Stock WebKitGTK, which has Safari's engine, driven by Selenium over WebDriver. It has no headless mode, so it runs under Xvfb.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { Builder, Key } from "selenium-webdriver";
import remote from "selenium-webdriver/remote/index.js";
import { webkitDriver } from "./environment.mjs";
import { test as base } from "./page.mjs";
import { environment, VIEWPORT, visiting } from "./stock.mjs";

/** @typedef {import("selenium-webdriver").WebDriver} WebDriver */

/** No binary is named, because the driver knows where its MiniBrowser is. */
const CAPABILITIES = { browserName: "MiniBrowser" };

/** WebDriver's codes of the keys that tests press, by their names in the DOM. */
const KEYS = { Enter: Key.RETURN, Escape: Key.ESCAPE, PageDown: Key.PAGE_DOWN, Tab: Key.TAB };

// Each process has a fixture of its own, so that Playwright stops it even if the test or a later fixture fails or times out.
export const test = base.extend({
  /** The name of a new X display. The browser exits when its display does. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  display: async ({}, use, info) => {
    info.skip(process.platform !== "linux", "WebKitGTK needs Linux");
    // Xvfb picks a free number and prints it once it is ready.
    const xvfb = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0", "1920x1200x24"], { stdio: ["ignore", "pipe", "ignore"] });
    const stop = () => xvfb.kill();
    process.once("exit", stop);
    const exit = once(xvfb, "exit");
    const [number] = await Promise.race([once(xvfb.stdout, "data"), exit]);
    if (!Buffer.isBuffer(number)) throw new Error(`Xvfb exited with status ${number}`);
    await use(`:${Number(number)}`);
    process.off("exit", stop);
    stop();
    await exit;
  },
  /** The address of a running driver. Its output and the browser's go to a file among the test's results. */
  driver: async ({ display }, use, info) => {
    const output = openSync(info.outputPath("webkit.log"), "w");
    const service = new remote.DriverService.Builder(webkitDriver())
      .addArguments("--host=127.0.0.1")
      .setHostname("127.0.0.1")
      .setEnvironment({ ...environment(), DISPLAY: display, GDK_BACKEND: "x11", GDK_SCALE: "1" })
      .setStdio(["ignore", output, output])
      .build();
    try {
      await use(await service.start());
    } finally {
      await service.kill();
      closeSync(output);
    }
  },
  /** A new `Profile` for each test, which takes a new browser. */
  profile: async ({ driver }, use) => {
    const session = await new Builder().disableEnvironmentOverrides().usingServer(driver).withCapabilities(CAPABILITIES).build();
    await use({ newPage: () => newPage(session), errors: () => errorsOf(session) });
    await session.quit();
  },
  visit: visiting,
});

/**
 * Opens a window.
 * @param {WebDriver} session
 * @returns {Promise<import("./stock.mjs").Page>}
 */
async function newPage(session) {
  await session.switchTo().newWindow("window");
  const handle = await session.getWindowHandle();
  await fitViewport(session);
  // A session's commands all go to its current window.
  const inWindow =
    (command) =>
    async (...args) => {
      await session.switchTo().window(handle);
      return command(...args);
    };
  return {
    goto: inWindow((url) => session.get(url).then(() => session.executeScript(watch))),
    evaluate: inWindow((script, argument = null) => session.executeScript(script, argument)),
    screenshot: inWindow(async () => Buffer.from(await session.takeScreenshot(), "base64")),
    bringToFront: () => session.switchTo().window(handle),
    mouse: { click: inWindow((x, y) => session.actions().move({ x: Math.round(x), y: Math.round(y), duration: 0 }).click().perform()) },
    keyboard: { press: inWindow((key) => session.actions().sendKeys(KEYS[key]).perform()) },
  };
}

/**
 * Resizes the current window so that `VIEWPORT` is left beside its toolbar.
 * @param {WebDriver} session
 */
async function fitViewport(session) {
  const frame = await session.executeScript(() => ({ width: outerWidth - innerWidth, height: outerHeight - innerHeight }));
  await session.manage().window().setRect({ width: VIEWPORT.width + frame.width, height: VIEWPORT.height + frame.height });
}

/**
 * Runs in a page, and collects its errors and violations of its policy, because this driver can't read the console. It misses errors
 * in frames, and those that occur before the load event.
 */
function watch() {
  const errors = [];
  window.watchedErrors = errors;
  console.error = (...words) => errors.push(words.join(" "));
  addEventListener("error", (event) => errors.push(event.message));
  addEventListener("unhandledrejection", (event) => errors.push(String(event.reason)));
  addEventListener("securitypolicyviolation", (event) => errors.push(`policy: ${event.violatedDirective} blocked ${event.blockedURI}`));
}

/**
 * What `watch` has collected in all windows.
 * @param {WebDriver} session
 * @returns {Promise<string[]>}
 */
async function errorsOf(session) {
  const errors = [];
  for (const handle of await session.getAllWindowHandles()) {
    await session.switchTo().window(handle);
    errors.push(...(await session.executeScript(() => window.watchedErrors ?? [])));
  }
  return errors;
}
