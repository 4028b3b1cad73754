// A lock on the stage: two who believe are seen at a glance, and the storage decides what comes of it.
import { at, choose, playTo } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const board = (page) => page.getByRole("group", { name: "The lock" });

test("two believe that they hold the lock, and the service means one of them", async ({ page }) => {
  await at(page, "lock-sleeper", 17);
  await expect(board(page).getByText("“The lock is mine.”")).toHaveCount(2);
  await expect(board(page).locator(".mistaken")).toContainText(/Alice paused.*33.*lease over/);
  await expect(board(page).locator(".service")).toContainText(/Bob, token 34.*its clock: 7\.\d s left/);
  await expect(page.locator("#story")).toContainText("Alice and Bob both believe that they hold the lock.");
});

test("the switch lets the storage refuse the save that it took before", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lock-sleeper", 18);
  await expect(board(page).locator(".storage")).toContainText(/does not check.*holds\s*33.*34\s*lost/);
  await expect(page.locator(".scoreboard")).toContainText(/1\s*Lost\s*write/);
  await page.getByRole("button", { name: "checks the token" }).click();
  await expect(board(page).locator(".storage")).toContainText(/checks the token.*33\s*rejected.*holds\s*34/);
  await expect(page.locator(".scoreboard")).toContainText(/0\s*Lost\s*write/);
});

test("a holder is put to sleep by hand, and keeps believing", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lock-handed-on", 2);
  await choose(page, page.locator("#client-c1"), "Pause, clock stopped");
  await expect(board(page).locator(".holder").first()).toContainText(/Alice paused.*clock stopped/);
  await playTo(page, 4);
  await choose(page, page.locator("#client-c1"), "Resume");
  await expect(board(page).locator(".holder").first()).toContainText(/The lock is mine.*own clock: [89]\.\d s left/);
});

test("who looks through Alice's eyes sees neither Bob nor the service", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lock-sleeper", 17);
  await choose(page, page.locator("#client-c1"), "See as this client");
  await expect(board(page).locator(".holder")).toHaveCount(1);
  await expect(board(page).locator(":is(.mistaken, .service, .storage)")).toHaveCount(0);
});
