// The release page has all code but that of its first screen in later modules. The test page has one module, so these are `@rare`.
import { open } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const LATER = /netsplit-later-([a-z-]+)-\w+\.wasm$/;

/** Holds back the later modules until the function that it returns is called. */
async function holdBack(page) {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route(LATER, (route) => released.then(() => route.continue()));
  return release;
}

test("the playground fetches its own later code unasked, and only a lesson that of the other pages", { tag: "@rare" }, async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => fetched.push(...(request.url().match(LATER)?.slice(1) ?? [])));
  await open(page);
  await expect.poll(() => fetched).toEqual(["shared", "playground"]);
  await open(page, "?lesson=the-cut");
  await expect(page.locator("#next")).toBeVisible();
  expect(fetched.slice(2)).toEqual(["shared", "other-pages"]);
});

test("the first partition plays and heals without later code, and a switch to AP waits for it", { tag: "@rare" }, async ({ page }) => {
  const release = await holdBack(page);
  await open(page);
  await page.getByRole("button", { name: "Cut it for me" }).click();
  await expect(page.locator("#both-answer")).toBeVisible({ timeout: 30_000 });
  await page.getByRole("button", { name: "Heal all" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("stepped down", { timeout: 30_000 });
  const available = page.getByRole("button", { name: /^AP\b/ });
  await available.click();
  await expect(page.locator(".frame > .loading")).toHaveText("Loading…");
  release();
  await expect(available).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator(".loading")).toHaveCount(0);
});

test("a tab that is opened before its code has come waits for it", { tag: "@rare" }, async ({ page }) => {
  const release = await holdBack(page);
  await open(page);
  await page.getByRole("tab", { name: "Log" }).click();
  await expect(page.locator("#details")).toHaveText("Loading…");
  release();
  await expect(page.getByRole("group", { name: "Log view" })).toBeVisible();
});

test.describe(() => {
  test.use({ allowed: ["netsplit-later-"] });
  test("a dialog whose code cannot be loaded says so, and opens at the next try", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.fulfill({ status: 404 }));
    await open(page);
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.locator(".loading")).toContainText("couldn’t be loaded");
    await page.unroute(LATER);
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.getByRole("dialog", { name: "Share this run" })).toBeVisible();
  });

  test("a module that an address needs and that cannot be loaded is reported", { tag: "@rare" }, async ({ page }) => {
    await page.route(LATER, (route) => route.fulfill({ status: 404 }));
    await page.goto("./?lesson=the-cut");
    await expect(page.locator("#trouble")).toContainText("Part of its program could not be loaded");
  });
});
