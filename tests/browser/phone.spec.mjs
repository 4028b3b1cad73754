// A phone: one column, with the stage always in sight and Play at the thumb; Details and menus come from below.
import { findings } from "./axe.mjs";
import { fastForward } from "./clock.mjs";
import { at, details, node } from "./desk.mjs";
import { expect, overflow, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

const SIZES = [[390, 844], [320, 640]];

/** What of these is not wholly in the window, or lies below something else. */
async function hidden(page, selector) {
  return page.locator(selector).evaluateAll((all) => {
    const isSeen = (element) => {
      const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
      const above = document.elementFromPoint(left + width / 2, top + height / 2);
      return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight && (element.contains(above) || above?.contains(element));
    };
    const shown = all.filter((element) => element.checkVisibility());
    return shown.filter((element) => !isSeen(element)).map((element) => element.ariaLabel ?? element.textContent.trim());
  });
}

for (const [width, height] of SIZES) {
  test(`all that a run needs is in sight at ${width} px, each key large enough for a thumb`, rareUnless(width === 390, "@fonts"), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await at(page, "zombie-leader", 2.2);
    await expect(page.locator(".happened")).toBeInViewport({ ratio: 1 });
    expect(await hidden(page, "header a, header button, h1, #details-key, .lever button, [id^=node-], [id^=client-], .cable, .keys button")).toEqual([]);
    expect(await overflow(page)).toBe(0);
    for (const key of await page.locator("header button:visible, .keys button:visible").all()) {
      const box = await key.boundingBox();
      expect(Math.min(box.width, box.height), await key.evaluate((key) => key.outerHTML.slice(0, 80))).toBeGreaterThanOrEqual(43.5);
    }
  });

  test(`Details leaves the stage and Play in sight at ${width} px, and each of its parts fits`, rareUnless(width === 390, "@fonts"), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await at(page, "zombie-leader", 2.2);
    for (const name of ["As a list", "Look inside", "All settings", "What happened"]) {
      await details(page, name);
      await expect(page.getByRole("tabpanel", { name })).toBeVisible();
      expect(await overflow(page), name).toBe(0);
      expect(await findings(page, "#details"), name).toEqual([]);
    }
    expect(await hidden(page, "[id^=node-], #play, #details-key")).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(page.locator("#details")).toHaveCount(0);
  });
}

test("the tab key follows the eye: title, stage, what is told, playback", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?scenario=like-cassandra");
  await expect(page.locator("#skip")).toBeVisible();
  await page.locator("#details-key").focus();
  const places = ["title"];
  for (let press = 0; press < 40 && places.at(-1) !== "playback"; press += 1) {
    await page.keyboard.press("Tab");
    const place = await page.evaluate(() => {
      const parts = { ".title": "title", ".ground": "stage", "#story": "story", ".playback": "playback" };
      return Object.entries(parts).find(([part]) => document.activeElement.closest(part))?.[1] ?? document.activeElement.outerHTML.slice(0, 80);
    });
    if (places.at(-1) !== place) places.push(place);
  }
  expect(places).toEqual(["title", "stage", "story", "playback"]);
});

test("a lesson goes on where it was when the screen is turned, and its answers and Next stay in reach", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?lesson=zombie-leader&step=3");
  const choice = page.locator(".choice").first();
  await expect(choice).toBeVisible();
  expect(await hidden(page, ".choice, #next, #play")).toEqual([]);
  const heading = await page.getByRole("heading", { level: 1 }).textContent();
  await choice.focus();
  for (const [width, height] of [[844, 390], [1440, 900], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await expect(choice).toBeFocused();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(heading);
    await expect(page.locator("#next")).toBeInViewport({ ratio: 1 });
  }
});

test("a menu comes from below and leaves all servers in sight", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await at(page, "explore", 1);
  await node(page, "n1").click();
  const menu = await page.getByRole("menu").boundingBox();
  expect(Math.round(menu.y + menu.height)).toBe(844);
  expect(await hidden(page, "[id^=node-]")).toEqual([]);
  await page.getByRole("menuitem", { name: "Close" }).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(node(page, "n1")).toBeFocused();
});

test("with the settings open, a bet keeps its question and its answers, and the thin cable leads back in time", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?scenario=minority-cut");
  await page.locator("#skip").click();
  await fastForward(page, () => expect(page.locator(".bet").first()).toBeVisible({ timeout: 60_000 }));
  await details(page, "All settings");
  expect(await hidden(page, ".matters, .bet, .cable")).toEqual([]);
  const [answer, cable] = [await page.locator(".bet").last().boundingBox(), await page.locator(".cable").boundingBox()];
  expect(answer.y + answer.height).toBeLessThanOrEqual(cable.y);
  await page.locator(".cable").click({ position: { x: 20, y: 12 } });
  await expect(page.locator("#skip")).toBeVisible();
});
