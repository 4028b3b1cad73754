// Stock Firefox, driven by Puppeteer over WebDriver BiDi, because Playwright can only drive its own build of Firefox.
import puppeteer from "puppeteer-core";
import { firefox } from "./environment.mjs";
import { test as base } from "./page.mjs";
import { environment, VIEWPORT, visiting } from "./stock.mjs";

export const test = base.extend({
  /** The browser; one for all tests of a worker. */
  firefox: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const browser = await puppeteer.launch({ browser: "firefox", executablePath: firefox(), env: environment(), defaultViewport: VIEWPORT });
      await use(browser);
      await browser.close();
    },
    { scope: "worker", timeout: 90_000 },
  ],
  /** A new `Profile` for each test. */
  profile: async ({ firefox }, use) => {
    const context = await firefox.createBrowserContext();
    const errors = [];
    await use({ newPage: () => watchedPage(context, errors), errors: async () => errors });
    await context.close();
  },
  visit: visiting,
});

/**
 * Opens a page whose errors are collected, including violations of its content security policy.
 * @param {import("puppeteer-core").BrowserContext} context
 * @param {string[]} errors
 */
async function watchedPage(context, errors) {
  const page = await context.newPage();
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(`${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => errors.push(String(error)));
  return page;
}
