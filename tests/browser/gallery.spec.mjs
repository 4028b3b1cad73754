// The page "Scenarios": chosen runs with pictures of their own, a search through all, and the way into each.
import { findings } from "./axe.mjs";
import { expect, overflow, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

const card = (page, title) => page.locator(".gallery li.card").filter({ has: page.getByRole("link", { name: title }) });

test("a card comes with a picture of its run and leads there", async ({ page }) => {
  await page.goto("./?page=explore");
  const run = card(page, "Two sides write, and one write is lost");
  await expect(run.locator("svg")).toHaveCount(0);
  await run.scrollIntoViewIfNeeded();
  // One copy of three writes is left on all, and somebody was told otherwise.
  await expect(run.locator(".dot text:not(.name)")).toHaveText(["b", "b", "b"], { timeout: 20_000 });
  await expect(run.locator(".person.wrong")).toContainText("Alice");
  await run.click({ position: { x: 20, y: 20 } });
  await expect(page).toHaveURL(/\?scenario=lww-concurrent$/);
  await expect(page.locator("#node-n1")).toBeVisible();
});

test("the first card opens a free run", async ({ page }) => {
  await page.goto("./?page=explore");
  await expect(page.locator(".start svg")).toBeVisible({ timeout: 20_000 });
  await page.getByRole("link", { name: "Start breaking things" }).click();
  await expect(page).toHaveURL(/\?scenario=own-cluster$/);
});

test("a search finds runs that are not in the gallery, says how many, and leads back", async ({ page }) => {
  await page.goto("./?page=explore");
  const field = page.getByRole("searchbox");
  const status = page.getByRole("search").getByRole("status");
  const groups = page.getByRole("heading", { name: "Distance and waiting" });
  await expect(groups).toBeVisible();
  await field.focus();
  await page.keyboard.type("DELETED value");
  await expect(status).toHaveText(/^\d+ runs? found\.$/);
  await expect(groups).toBeHidden();
  await expect(page.getByRole("search").getByRole("link").first()).toBeVisible();
  await field.fill("<b>zebra</b>");
  await expect(status).toHaveText("Nothing found for “<b>zebra</b>”.");
  await expect(page.getByRole("search").getByRole("link")).toHaveCount(0);
  await page.getByRole("button", { name: "Back to the chosen runs" }).click();
  await expect(groups).toBeVisible();
  await expect(field).toBeFocused();
  await expect(field).toHaveValue("");
  await expect(status).toHaveText("");
});

for (const [width, colorScheme] of [[1280, "light"], [390, "dark"], [320, "light"]]) {
  test(`nothing sticks out and axe finds nothing at ${width} px, ${colorScheme}`, rareUnless(width === 390), async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ colorScheme });
    await page.goto("./?page=explore");
    await expect(page.locator(".sketch svg").first()).toBeVisible({ timeout: 20_000 });
    expect(await overflow(page)).toBe(0);
    expect(await findings(page)).toEqual([]);
    await page.getByRole("searchbox").fill("clock");
    await expect(page.getByRole("search").getByRole("link").first()).toBeVisible();
    expect(await overflow(page)).toBe(0);
    expect(await findings(page)).toEqual([]);
  });
}

test("without the list it says so and offers a run of one's own", async ({ page }) => {
  await page.route("**/scenarios/index.bin", (route) => route.fulfill({ body: "no list" }));
  await page.goto("./?page=explore");
  await expect(page.getByRole("alert")).toContainText("The list of scenarios couldn’t be loaded");
  await expect(page.getByRole("link", { name: "open a cluster of your own" })).toHaveAttribute("href", "?scenario=own-cluster");
});
