// The release page has the code of everything but the playground in a second module. The test page has one module, so these are `@rare`.
import { open } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const SECOND_MODULE = /netsplit-other-pages-\w+\.wasm$/;

test("the playground doesn't fetch the second module, and a lesson does", { tag: "@rare" }, async ({ page }) => {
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

test.describe(() => {
  test.use({ allowed: ["netsplit-other-pages-"] });
  test("a second module that cannot be loaded is reported", { tag: "@rare" }, async ({ page }) => {
    await page.route(SECOND_MODULE, (route) => route.fulfill({ status: 404 }));
    await page.goto("./?lesson=the-cut");
    await expect(page.locator("#trouble")).toContainText("Part of its program could not be loaded");
  });
});
