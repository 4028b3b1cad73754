// The release page has the code of everything but the playground's first screen in a second module. The test page has one module, so these are `@rare`.
import { open } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const SECOND_MODULE = /netsplit-other-pages-\w+\.wasm$/;

test("the first minute doesn't fetch the second module, and a lesson does", { tag: "@rare" }, async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => SECOND_MODULE.test(request.url()) && fetched.push(request.url()));
  await open(page);
  await page.getByRole("button", { name: "Cut it for me" }).click();
  await expect(page.locator("#handle")).toBeVisible();
  expect(fetched).toEqual([]);
  await open(page, "?lesson=the-cut");
  await expect(page.locator("#next")).toBeVisible();
  expect(fetched).toHaveLength(1);
});

test("a tab that is opened before its code has come waits for it", { tag: "@rare" }, async ({ page }) => {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route(SECOND_MODULE, (route) => released.then(() => route.continue()));
  await open(page);
  await page.getByRole("tab", { name: "Log" }).click();
  await expect(page.locator("#details")).toHaveText("Loading…");
  release();
  await expect(page.getByRole("group", { name: "Log view" })).toBeVisible();
});

test.describe(() => {
  test.use({ allowed: ["netsplit-other-pages-"] });
  test("a dialog whose code cannot be loaded says so, and opens at the next try", { tag: "@rare" }, async ({ page }) => {
    await page.route(SECOND_MODULE, (route) => route.fulfill({ status: 404 }), { times: 1 });
    await open(page);
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.locator(".loading")).toContainText("couldn’t be loaded");
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.getByRole("dialog", { name: "Share this run" })).toBeVisible();
  });

  test("a second module that cannot be loaded is reported", { tag: "@rare" }, async ({ page }) => {
    await page.route(SECOND_MODULE, (route) => route.fulfill({ status: 404 }));
    await page.goto("./?lesson=the-cut");
    await expect(page.locator("#trouble")).toContainText("Part of its program could not be loaded");
  });
});
