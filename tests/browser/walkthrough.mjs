// The editor of walkthroughs, as its tests use it.
import { open, pause } from "./desk.mjs";
import { expect } from "./page.mjs";

/** @typedef {import("@playwright/test").Page} Page */

export const rows = (/** @type {Page} */ page) => page.locator(".step-row");
export const headline = (/** @type {Page} */ page) => page.getByRole("textbox", { name: "Headline", exact: true });

/** Opens the editor for the page's run. @param {Page} page */
export async function present(page) {
  await page.locator("#present-run").click();
  await expect(headline(page)).toBeVisible({ timeout: 20_000 });
}

/** Partitions the home run, and opens it in the editor. @param {Page} page */
export async function presentPartition(page) {
  await open(page);
  await pause(page);
  await page.locator("#cut-for-me").click();
  await present(page);
}

/** The link that the editor shares. @param {Page} page */
export async function sharedLink(page) {
  await page.locator("#share-or-export").click();
  const link = await page.locator("#share-link").inputValue();
  await page.keyboard.press("Escape");
  return link;
}

/**
 * Opens a scenario in the editor, and returns its number of steps and its link.
 * @param {Page} page
 * @param {string} scenario Its id, after `load:` if it is under load.
 */
export async function proposedFor(page, scenario) {
  const underLoad = scenario.match(/^load:(.*)/)?.[1];
  await page.goto(underLoad ? `?page=load&scenario=${underLoad}&start=1000` : `?scenario=${scenario}&start=1`);
  await expect(page.locator("#boot")).toHaveCount(0, { timeout: 30_000 });
  await present(page);
  return { steps: await rows(page).count(), link: await sharedLink(page) };
}

/** Goes to a slide's next stop. @param {Page} page @param {number} step */
export async function goToStop(page, step) {
  if (step > 0) await page.keyboard.press("PageDown");
  await expect(page.locator(".talk-progress .done")).toHaveCount(step, { timeout: 20_000 });
  await expect(page.locator(".talk-text h1")).toBeVisible({ timeout: 20_000 });
}
