// Stock Firefox, driven by WebDriver BiDi: Playwright's own driver wants a Firefox of its own making, so Puppeteer stands
// here between its test runner and the browser. Each test has a profile of its own and is watched for errors.
import puppeteer from "puppeteer-core";
import { firefox } from "./environment.mjs";
import { expect, test as base } from "./page.mjs";

export { expect };

export const test = base.extend({
  /** The browser; one for all tests of a worker. */
  stock: [
    async ({}, use) => {
      // Its tests measure no texts, and its pages end at once where fontconfig offers one font alone.
      const { FONTCONFIG_FILE: _, ...env } = process.env;
      const options = { browser: "firefox", executablePath: firefox(), env, defaultViewport: { width: 1440, height: 900 } };
      const browser = await puppeteer.launch(options);
      await use(browser);
      await browser.close();
    },
    { scope: "worker", timeout: 90_000 },
  ],
  /** Opens a page of the server's, or one by its whole address; all of a test's share a profile. */
  visit: async ({ stock, server }, use, info) => {
    const context = await stock.createBrowserContext();
    const errors = [];
    const pages = [];
    await use(async (address) => {
      const page = await watched(context, errors);
      pages.push(page);
      await page.goto(new URL(address, server.url).href);
      return page;
    });
    if (info.status !== info.expectedStatus) {
      const path = info.outputPath("firefox.png");
      await pages.at(-1)?.screenshot({ path });
      await info.attach("screenshot", { path, contentType: "image/png" });
    }
    await context.close();
    expect(errors, "errors in the console, and violations of the policy").toEqual([]);
  },
});

/** A page whose errors are noted; what its policy refused is among them. */
async function watched(context, errors) {
  const page = await context.newPage();
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(`${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => errors.push(String(error)));
  return page;
}

/** The middle of an element, once it is scrolled into view; `null` if it isn't shown. */
function middle(page, selector) {
  return page.evaluate((selector) => {
    const element = document.querySelector(selector);
    if (!element?.checkVisibility()) return null;
    element.scrollIntoView({ block: "nearest" });
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  }, selector);
}

/** Waits until an element is shown, or isn't. Puppeteer's own waits and locators need `eval`, which the page's policy forbids. */
export function waitUntilShown(page, selector, isShown = true) {
  return expect.poll(async () => (await middle(page, selector)) !== null, selector).toBe(isShown);
}

/** Clicks an element with the mouse, once it is shown and has stopped moving. */
export async function click(page, selector) {
  let at = null;
  const hasSettled = async () => {
    const before = at;
    at = await middle(page, selector);
    return at !== null && at.x === before?.x && at.y === before?.y;
  };
  await expect.poll(hasSettled, { message: selector, intervals: [50] }).toBe(true);
  await page.mouse.click(at.x, at.y);
}

/** A text on the page, without the space around it; nothing while it is not there. */
export function text(page, selector) {
  return page.evaluate((selector) => document.querySelector(selector)?.textContent.trim(), selector);
}

/** What something is called for those who do not see it. */
export function label(page, selector) {
  return page.evaluate((selector) => document.querySelector(selector)?.getAttribute("aria-label"), selector);
}

/** Simulated seconds, as the cable tells them to screen readers: while the run plays, it does so once a second. */
export function clock(page) {
  return page.evaluate(() => document.querySelector(".cable").getAttribute("aria-valuenow") / 1000);
}

/** Opens what stands behind the button of the speed, or closes it. */
export async function speeds(page, isOpen = true) {
  if (((await middle(page, ".panel-above")) !== null) !== isOpen) await click(page, '[aria-label$=", speed"]');
  await waitUntilShown(page, ".panel-above", isOpen);
}

/** The link to the run as it stands. */
export async function shared(page) {
  await click(page, "#share");
  await waitUntilShown(page, "#share-link");
  const address = await page.evaluate(() => document.querySelector("#share-link").value);
  await page.keyboard.press("Escape");
  await waitUntilShown(page, "dialog[open], [role=dialog]", false);
  return address;
}
