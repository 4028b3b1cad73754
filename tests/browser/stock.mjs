// What the tests in stock browsers share. Playwright doesn't drive these browsers, so its locators aren't available here.
import { writeFile } from "node:fs/promises";
import { expect } from "./page.mjs";

/**
 * The part of a page's interface that Puppeteer, Playwright and `webkit.mjs` have in common.
 * @typedef {object} Page
 * @property {(url: string) => Promise<unknown>} goto
 * @property {(script: Function, argument?: unknown) => Promise<any>} evaluate
 * @property {() => Promise<Uint8Array>} screenshot A PNG of the viewport.
 * @property {() => Promise<void>} bringToFront
 * @property {{ click: (x: number, y: number) => Promise<void> }} mouse
 * @property {{ press: (key: string) => Promise<void> }} keyboard
 */

/**
 * Pages that share their storage.
 * @typedef {object} Profile
 * @property {() => Promise<Page>} newPage
 * @property {() => Promise<string[]>} errors The errors that its pages have logged so far.
 */

/** @typedef {(address: string) => Promise<Page>} Visit Opens a path on the test's server, or a whole URL, in a new page. */

export const VIEWPORT = { width: 1440, height: 900 };

/** A stock browser's environment. It keeps the system's fonts, because Firefox's pages crash if fontconfig offers only one. */
export function environment() {
  const { FONTCONFIG_FILE: _, ...rest } = process.env;
  return rest;
}

/**
 * The fixture `visit`. It fails the test if a page logs an error.
 * @param {{ profile: Profile, server: { url: string } }} fixtures
 * @param {(visit: Visit) => Promise<void>} use
 * @param {import("@playwright/test").TestInfo} info
 */
export async function visiting({ profile, server }, use, info) {
  let latest;
  await use(async (address) => {
    latest = await profile.newPage();
    await latest.goto(new URL(address, server.url).href);
    return latest;
  });
  if (latest && info.status !== info.expectedStatus) {
    const path = info.outputPath("failure.png");
    await writeFile(path, await latest.screenshot());
    await info.attach("screenshot", { path, contentType: "image/png" });
  }
  expect(await profile.errors(), "errors in the console, and violations of the policy").toEqual([]);
}

/**
 * The middle of an element, once it is scrolled into view; `null` if it isn't shown.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<{ x: number, y: number } | null>}
 */
function middle(page, selector) {
  return page.evaluate((selector) => {
    const element = document.querySelector(selector);
    if (!element?.checkVisibility()) return null;
    element.scrollIntoView({ block: "nearest" });
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  }, selector);
}

/**
 * Waits until an element is shown, or isn't. Puppeteer's own waits and locators need `eval`, which the page's policy forbids.
 * @param {Page} page
 * @param {string} selector
 */
export function waitUntilShown(page, selector, isShown = true) {
  return expect.poll(async () => (await middle(page, selector)) !== null, selector).toBe(isShown);
}

/**
 * Clicks an element with the mouse, once it is shown and has stopped moving.
 * @param {Page} page
 * @param {string} selector
 */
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

/**
 * An element's trimmed text; `null` while there is no such element.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<string | null>}
 */
export function text(page, selector) {
  return page.evaluate((selector) => document.querySelector(selector)?.textContent.trim() ?? null, selector);
}

/**
 * An element's `aria-label`; `null` while there is no such element.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<string | null>}
 */
export function label(page, selector) {
  return page.evaluate((selector) => document.querySelector(selector)?.getAttribute("aria-label") ?? null, selector);
}

/**
 * The simulated time in seconds, as the timeline reports it to screen readers. While the run plays, it changes once a second.
 * @param {Page} page
 * @returns {Promise<number>}
 */
export function clock(page) {
  return page.evaluate(() => document.querySelector(".cable").getAttribute("aria-valuenow") / 1000);
}

/**
 * Opens or closes the panel of the speed button.
 * @param {Page} page
 */
export async function speeds(page, isOpen = true) {
  if (((await middle(page, ".panel-above")) !== null) !== isOpen) await click(page, '[aria-label$=", speed"]');
  await waitUntilShown(page, ".panel-above", isOpen);
}

/**
 * The share link of the run at its current moment.
 * @param {Page} page
 * @returns {Promise<string>}
 */
export async function shared(page) {
  await click(page, "#share");
  await waitUntilShown(page, "#share-link");
  const address = await page.evaluate(() => document.querySelector("#share-link").value);
  await page.keyboard.press("Escape");
  await waitUntilShown(page, "dialog[open], [role=dialog]", false);
  return address;
}
