// A run that goes on for too long stops with a notice, before the page is too large for a phone.
import { noteMemories } from "./bench/machine.mjs";
import { at } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const memoryBytes = (page) => page.evaluate(() => Math.max(...window.benchMemories.map(({ buffer }) => buffer.byteLength)));

const PLACES = {
  "an embed": "embed=1&mode=explore&",
  "a slide": "embed=1&mode=present&",
};

for (const [place, query] of Object.entries(PLACES)) {
  test(`${place} stops at the memory limit and says so`, { tag: "@rare" }, async ({ page }) => {
    await page.addInitScript(noteMemories);
    await page.goto(`./?${query}scenario=explore&autoplay=1&speed=100`);
    const notice = page.locator("#notice p");
    await expect(notice).toHaveText(/^The run stopped after \d+ min .* memory limit\.$/, { timeout: 150_000 });
    await expect(notice).toBeInViewport();
    expect(await memoryBytes(page), "half of 300 MB, since a second run can be shown beside it").toBeLessThan(150e6);
    await page.getByRole("button", { name: "Dismiss" }).click();
    await expect(notice).toHaveCount(0);
  });
}

for (const scenario of ["explore", "cart-and-ledger"]) {
  test(`the playground stops ${scenario} within 300 MB`, { tag: "@rare" }, async ({ page }) => {
    await page.addInitScript(noteMemories);
    await at(page, scenario, 1);
    await page.locator('[aria-label$=", speed"]').click();
    await page.locator(".panel-above input").press("End");
    await page.locator("#play").click();
    await expect(page.locator("#notice p")).toHaveText(/memory limit\.$/, { timeout: 150_000 });
    expect(await memoryBytes(page)).toBeLessThan(300e6);
  });
}
