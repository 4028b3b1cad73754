// Sizes, themes, frames, and what a machine can say about accessibility.
import { findings } from "./axe.mjs";
import { expect, overflow, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

async function withResults(page, seeds) {
  await page.goto(`./?page=runs&seed=${seeds}&run=1`);
  await expect(page.locator("#state")).toHaveText(/done\.$/);
}

for (const [width, height] of [[390, 844], [320, 256]]) {
  test(`nothing sticks out at ${width} x ${height}`, rareUnless(width === 320), async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const seeds of ["1", "0-5"]) {
      await withResults(page, seeds);
      expect(await overflow(page)).toBe(0);
    }
  });
}

for (const colorScheme of ["light", "dark"]) {
  test(`axe finds nothing in ${colorScheme}`, rareUnless(colorScheme === "light"), async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    for (const seeds of ["1", "0-5"]) {
      await withResults(page, seeds);
      expect(await findings(page)).toEqual([]);
    }
  });
}

test("controls are at least 44 px high", async ({ page }) => {
  await page.goto("./?page=runs");
  await expect(page.getByLabel("Scenario", { exact: true })).toBeVisible();
  for (const control of await page.locator("button:visible, select:visible, input:visible").all()) {
    expect((await control.boundingBox()).height).toBeGreaterThanOrEqual(44);
  }
});

test("starts in a frame of no size and works once it is shown", async ({ page, embed }) => {
  const frame = await embed("hidden", "?seed=1&run=1");
  await expect(frame.locator("#run")).toBeAttached();
  await page.locator("iframe").evaluate((frame) => frame.removeAttribute("hidden"));
  await expect(frame.locator("#trace-hash")).toBeVisible();
});

test("a stage that starts in a frame of no size has its places once it is shown", { tag: "@rare" }, async ({ page, embed }) => {
  const frame = await embed("hidden", "?scenario=explore");
  await expect(frame.locator("#node-n1")).toBeAttached();
  await page.locator("iframe").evaluate((frame) => frame.removeAttribute("hidden"));
  // In so small a frame the whole page scrolls.
  await frame.locator(".window").scrollIntoViewIfNeeded();
  const nodes = ["n1", "n2", "n3", "n4", "n5"].map((name) => frame.locator(`#node-${name} .disc`));
  for (const node of nodes) await expect(node).toBeInViewport({ ratio: 1 });
  const places = await Promise.all(nodes.map((node) => node.boundingBox()));
  for (const [at, one] of places.entries()) {
    for (const other of places.slice(at + 1)) {
      const apart = Math.hypot(one.x - other.x, one.y - other.y);
      expect(apart, "no node covers another").toBeGreaterThanOrEqual(one.width);
    }
  }
});

test("works in a sandboxed frame, where its own origin is a foreign one", async ({ embed }) => {
  const frame = await embed('sandbox="allow-scripts"', "?seed=1&run=1");
  await expect(frame.locator("#trace-hash")).toBeVisible();
});

test("every page has the same header, with its section marked", async ({ page }) => {
  const pages = { "": "Playground", "?page=lessons": "Lessons", "?page=databases": "Databases", "?page=explore": "Lessons", "?page=challenges": "Challenges", "?page=histories": "Histories", "?page=interview": "Interview" };
  const places = new Set();
  for (const [query, name] of Object.entries(pages)) {
    await page.goto(`./${query}`);
    await expect(page.locator("header.top [aria-current=page]")).toHaveText(name);
    places.add(await page.locator("header.top a").evaluateAll((all) => JSON.stringify(all.map((it) => it.getBoundingClientRect().x))));
    await expect(page.locator("#share")).toBeVisible();
  }
  expect([...places]).toHaveLength(1);
});

for (const [list, words] of [["explore", "leader"], ["lessons", "quorum"], ["databases", "replica"]]) {
  test(`Back finds the search and the scroll position of ?page=${list} as they were`, rareUnless(list === "explore"), async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 600 });
    await page.goto(`./?page=${list}`);
    await page.locator("#search").fill(words);
    await expect(page.locator("#results a").first()).toBeVisible();
    const run = page.locator("main a:is([href^='?scenario='], [href^='?lesson='], [href^='?system=']):visible").last();
    await run.scrollIntoViewIfNeeded();
    const top = await page.evaluate(() => scrollY);
    expect(top).toBeGreaterThan(100);
    await run.dispatchEvent("click");
    // It may be a run under load, whose page has another frame.
    await expect(page).toHaveURL(/\?(scenario|lesson|system)=/);
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await page.goBack();
    await expect(page.locator("#search")).toHaveValue(words);
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(top);
  });
}

test.describe("an address that leads nowhere", () => {
  test.use({ allowed: ["404"] });
  for (const query of ["page", "scenario", "lesson"]) {
    test(`says so for an unknown ${query}`, rareUnless(query !== "lesson"), async ({ page }) => {
      await page.goto(`./?${query}=nope`);
      await expect(page.getByRole("heading", { level: 1, name: /not found/i })).toBeVisible();
      await expect(page.locator(".not-found")).not.toContainText(/404|\.bin/);
      await expect(page.getByRole("link", { name: "Open the playground" })).toBeVisible();
    });
  }
});
