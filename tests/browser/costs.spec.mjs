// The table of what requests cost: for one run, and for two beside each other.
import { findings } from "./axe.mjs";
import { at as openAt, readings } from "./desk.mjs";
import { expect, test } from "./page.mjs";

/** A run at a moment, with its readings. */
async function at(page, scenario, seconds) {
  await openAt(page, scenario, seconds);
  await readings(page);
}

const table = (page) => page.getByRole("table").filter({ has: page.getByRole("rowheader", { name: "Write" }) });

/** The texts of a line's cells, each as one line of text. */
async function cells(page, name) {
  const row = table(page).getByRole("row").filter({ has: page.getByRole("rowheader", { name, exact: true }) });
  const texts = await row.getByRole("cell").allInnerTexts();
  return texts.map((text) => text.replace(/\s+/g, " ").trim());
}

/** The first duration in a text, in milliseconds. */
function ms(text) {
  const [, number, unit] = text.match(/([\d.]+) (µs|ms|s)\b/);
  return Number(number) * { µs: 0.001, ms: 1, s: 1000 }[unit];
}

test("stale reads are told in number and in milliseconds behind", { tag: "@rare" }, async ({ page }) => {
  await at(page, "like-cassandra", 40);
  await expect(table(page)).toBeVisible();
  const [stale] = await cells(page, "Stale reads");
  expect(stale).toMatch(/^\d+ % \d+ of \d+$/);
  await expect(table(page)).toContainText(/Behind by.*\d m?s\s*worst [\d.]+ m?s/);
  const [write] = await cells(page, "Write");
  expect(write).toMatch(/^1\.\d ms (p99|max) 1\.\d ms/);
  expect(await cells(page, "Rejected")).toEqual(["none"]);
});

test("with both classes side by side, each has a column, and the better figure is marked", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 15);
  await page.getByRole("button", { name: "Compare with the other class" }).click();
  await expect(table(page).getByRole("columnheader")).toHaveCount(2);
  await expect(table(page).getByRole("columnheader").first()).toHaveText("PC/EC");
  const [strict, quick] = await cells(page, "Write");
  expect(ms(quick), "nobody waits for a majority").toBeLessThan(ms(strict));
  expect([strict.includes("✓"), quick.includes("✓")]).toEqual([false, true]);
  const [fresh, stale] = await cells(page, "Stale reads");
  expect(fresh).toMatch(/^none ✓$/);
  expect(stale).toMatch(/^\d+ % \d+ of \d+$/);
  // The clients are behind by very different times, so each has a row. Bob's first is the one under that heading.
  expect(await cells(page, "Behind by")).toEqual(["", ""]);
  expect((await cells(page, "Bob")).slice(0, 2)).toEqual(["–", expect.stringMatching(/^\d+ ms worst \d+ ms$/)]);
  expect(await findings(page, "#details")).toEqual([]);
  await page.locator("#details").getByRole("button", { name: "Close the second run" }).click();
  await expect(table(page).getByRole("columnheader")).toHaveCount(0);
});

test("people who fare differently have a line each", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 15);
  // Alice is on the side without a majority: her requests end without an answer, and Bob's do not.
  const lines = table(page).getByRole("row");
  await expect(lines.filter({ hasText: "Alice" })).not.toHaveCount(0);
  await expect(lines.filter({ hasText: "Bob" })).not.toHaveCount(0);
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`two columns fit at ${width} px`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await at(page, "like-cassandra", 40);
    await page.getByRole("button", { name: "Compare with the other class" }).click();
    await expect(table(page).getByRole("columnheader")).toHaveCount(2);
    const inside = await page.locator("#details").evaluate((panel) => panel.scrollWidth - panel.clientWidth);
    expect(inside, "nothing sticks out").toBe(0);
  });
}
