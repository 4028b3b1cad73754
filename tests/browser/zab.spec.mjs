// Zab's board of phases and histories, in its lesson and in the playground.
import { findings } from "./axe.mjs";
import { open } from "./desk.mjs";
import { settled } from "./lesson.mjs";
import { expect, overflow, test } from "./page.mjs";

const board = (page) => page.getByRole("group", { name: "The phase and history of each node" });
const row = (page, node) => board(page).getByRole("group", { name: node });

test("the board shows a deposed leader's phase and zxids beside the new leader's", async ({ page }) => {
  await page.goto("./?lesson=zab&step=predict-sync");
  await settled(page);
  await expect(row(page, "n3").getByRole("img", { name: /Discovery: epoch 1.*Broadcast: leader/ })).toBeVisible();
  await expect(row(page, "n1").getByRole("img", { name: /Discovery: epoch 2.*Broadcast: follower/ })).toBeVisible();
  await expect(row(page, "n2").getByRole("img", { name: "2:1: 1, committed" })).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test.describe(() => {
  test.use({ viewport: { width: 390, height: 844 } });
  test("on a phone, the board names the phase of all five nodes", { tag: "@rare" }, async ({ page }) => {
    await open(page, "?scenario=zab");
    await expect(row(page, "n5").getByText("Broadcast", { exact: true })).toBeInViewport({ timeout: 30_000 });
    expect(await board(page).evaluate((it) => [it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight])).toEqual([0, 0]);
    expect(await overflow(page)).toBe(0);
  });
});
