// The page "Scenarios": chosen runs with pictures of their own, a search through all, and the way into each.
import { findings } from "./axe.mjs";
import { expect, overflow, test } from "./page.mjs";

const card = (page, title) => page.locator(".gallery li.card").filter({ has: page.getByRole("link", { name: title }) });

test("a card comes with a picture of its run and leads there", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?page=explore");
  const run = card(page, "LWW loses a concurrent write");
  await expect(run.locator("svg")).toHaveCount(0);
  await run.scrollIntoViewIfNeeded();
  // Both sides of the partition have acknowledged a write.
  await expect(run.locator(".thumbnail text")).toHaveText(["b", "b", "a"], { timeout: 20_000 });
  await expect(run.locator(".thumbnail .piece")).toHaveCount(2);
  await run.click({ position: { x: 20, y: 20 } });
  await expect(page).toHaveURL(/\?scenario=lww-concurrent$/);
  await expect(page.locator("#node-n1")).toBeVisible();
});

test("the head links to a cluster of your own", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=explore");
  await page.getByRole("link", { name: "A cluster of your own" }).click();
  await expect(page).toHaveURL(/\?scenario=own-cluster$/);
});

test("a subject unfolds the rest of its scenarios, and each is on the page once", async ({ page }) => {
  await page.goto("./?page=explore");
  const button = page.getByRole("button", { name: "Clocks and locks" });
  await button.click();
  const subject = page.locator("section").filter({ has: page.getByRole("heading", { name: "Clocks and locks" }) });
  await expect(subject.locator("h2")).toBeInViewport();
  await expect(subject.getByRole("link")).toHaveCount(3);
  await subject.locator("summary").click();
  await expect(subject.getByRole("link")).toHaveCount(Number(await button.locator("span").textContent()));
  await expect(subject.locator("li", { hasText: "Each waits until its timestamp" })).toContainText("Compare: Clock error exceeds");
  const addresses = await page.locator("section a").evaluateAll((all) => all.map((it) => it.href));
  expect(new Set(addresses).size).toBe(addresses.length);
});

test("a scenario that only serves a test isn't listed, but the search finds it", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=explore");
  const link = page.locator('a[href="?scenario=broken-forgotten-vote"]');
  await expect(page.locator("#group-0")).toBeVisible();
  await expect(link).toHaveCount(0);
  await page.getByRole("searchbox").fill("unpersisted vote");
  await link.click();
  await expect(page).toHaveTitle(/^An unpersisted vote/);
});

test("a search lists hits of every kind, admits when there are none, and leads back", async ({ page }) => {
  await page.goto("./?page=explore");
  const field = page.getByRole("searchbox");
  const status = page.locator("#results [aria-live]");
  const groups = page.locator("#group-0");
  await expect(groups).toBeVisible();
  await field.focus();
  await page.keyboard.type("PARTITIONS");
  await expect(status).toHaveText(/^\d+ results$/);
  await expect(groups).toBeHidden();
  for (const kind of ["Lesson", "Scenario", "Database", "Interview", "Glossary"]) {
    await expect(page.locator(".hit-kind", { hasText: kind }).first()).toBeVisible();
  }
  await field.fill("<i>zebra</i>");
  await expect(status).toHaveText("Nothing found for “<i>zebra</i>”. Try other words, or fewer.");
  await expect(page.locator("#results a")).toHaveCount(0);
  await page.getByRole("button", { name: "Clear the search" }).click();
  await expect(groups).toBeVisible();
  await expect(field).toBeFocused();
  await expect(field).toHaveValue("");
  await expect(status).toHaveText("");
});

for (const [width, colorScheme] of [[1280, "light"], [390, "dark"], [320, "light"]]) {
  test(`nothing sticks out and axe finds nothing at ${width} px, ${colorScheme}`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ colorScheme });
    await page.goto("./?page=explore");
    await expect(page.locator(".thumbnail svg").first()).toBeVisible({ timeout: 20_000 });
    await page.locator("#group-0 summary").click();
    expect(await overflow(page)).toBe(0);
    expect(await findings(page)).toEqual([]);
    await page.getByRole("searchbox").fill("clock");
    await expect(page.locator("#results a").first()).toBeVisible();
    expect(await overflow(page)).toBe(0);
    expect(await findings(page)).toEqual([]);
  });
}

test("a search that couldn't be loaded says so, and tries again with the next key", { tag: "@rare" }, async ({ page }) => {
  await page.route("**/systems/systems.bin", (route) => route.fulfill({ body: "no list" }));
  await page.goto("./?page=explore");
  await page.getByRole("searchbox").fill("postgre");
  await expect(page.locator("#results")).toContainText("The search isn’t available");
  await page.unroute("**/systems/systems.bin");
  await page.getByRole("searchbox").fill("postgres");
  await expect(page.locator("#results a").first()).toHaveAttribute("href", "?system=postgresql");
});

test("without the list it says so and offers a run of one's own", { tag: "@rare" }, async ({ page }) => {
  await page.route("**/scenarios/index.bin", (route) => route.fulfill({ body: "no list" }));
  await page.goto("./?page=explore");
  await expect(page.getByRole("alert")).toContainText("The list of scenarios couldn’t be loaded");
  await expect(page.getByRole("link", { name: "open a cluster of your own" })).toHaveAttribute("href", "?scenario=own-cluster");
});
