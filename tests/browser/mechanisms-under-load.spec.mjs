// The pictures of a transfer, a hash ring, a fan-out and a cache: their own controls, and their playback.
import { findings } from "./axe.mjs";
import { idle, SLOW } from "./load-lessons.mjs";
import { expect, test } from "./page.mjs";

const headline = (page) => page.getByRole("heading", { level: 1 });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const stage = (page) => page.locator(".load-stage");
const time = (page) => page.getByRole("slider", { name: "Time in seconds" });

async function open(page, scenario, start) {
  await page.goto(`./?page=load&scenario=${scenario}&start=${start}`);
  await idle(page);
}

test("the switch on the stage places the keys on the ring or by hash mod N", async ({ page }) => {
  await open(page, "hash-ring", 15_000);
  await expect(headline(page)).toHaveText("A fourth shard moved 15 of 60 keys.", SLOW);
  await button(page, "Hash mod N").press("Enter");
  await expect(headline(page)).toHaveText("A fourth shard moved 43 of 60 keys.", SLOW);
  await expect(button(page, "Hash mod N")).toHaveAttribute("aria-pressed", "true");
  await expect(button(page, "Hash mod N")).toBeFocused();
  await expect(page.getByRole("row", { name: /^mod N/ })).toContainText("43 (72%)");
  expect(await findings(page)).toEqual([]);
});

test("a lock outlasts a leader that is crashed on the stage", { tag: "@rare" }, async ({ page }) => {
  await open(page, "one-transfer", 12_000);
  await button(page, "Crash n1 in shard 2").click();
  await time(page).fill("18");
  await expect(stage(page)).toContainText("2 of 3 nodes", SLOW);
  await expect(headline(page)).toHaveText("Both shards voted yes. Neither can decide.");
  await expect(button(page, "Restart n1 in shard 2")).toBeVisible();
  await expect(button(page, "Restart the coordinator")).toBeVisible();
});

test("another call can be shown, and hedging can be switched off between two samples", { tag: "@rare" }, async ({ page }) => {
  await open(page, "fan-out", 3_050);
  await button(page, "Show another call").click();
  await expect(time(page)).toHaveValue("6");
  await expect(page.locator(".load-timeline")).toContainText("Without hedging", SLOW);
  await open(page, "fan-out", 3_050);
  await page.getByRole("slider", { name: "Hedge after" }).fill("0");
  await expect(page.locator(".load-timeline")).toContainText("All calls", SLOW);
  await expect(time(page)).toHaveValue("3.1");
});

test("an expiry is replayed in slow motion", { tag: "@rare" }, async ({ page }) => {
  await open(page, "request-coalescing", 7_000);
  await button(page, "Replay the expiry").click();
  await expect(stage(page)).toContainText("Slow motion");
  await expect(stage(page)).toContainText(/\d+ readers wait at the cache/);
  await expect(page.getByRole("row", { name: /^Queries/ })).toContainText(/\d{3}\s*1$/);
});

test("a learner adds a shard to a lesson's ring once its run has ended", async ({ page }) => {
  await page.goto("./?lesson=hot-keys&step=ring");
  await idle(page);
  await expect(button(page, "Add a shard")).toHaveCount(0);
  await time(page).fill("10");
  await button(page, "Add a shard").click();
  await expect(headline(page)).toContainText("A fifth shard move", SLOW);
});

test("a lesson outlines the picture that shows its result", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=two-phase-commit&step=one-transfer");
  await idle(page);
  await expect(stage(page)).toHaveCSS("outline-style", "none");
  await time(page).fill("5");
  await expect(stage(page)).toHaveCSS("outline-style", "solid", SLOW);
});

test("a lesson's step shows the ring's switch, but only a free step offers faults", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=hot-keys&step=ring");
  await idle(page);
  await expect(button(page, "Hash mod N")).toBeDisabled();
  await page.goto("./?lesson=read-skew&step=snapshot");
  await idle(page);
  await expect(button(page, "Crash n1 in shard 1")).toHaveCount(0);
  await page.getByRole("textbox").fill("Snapshots");
  await page.locator("#compare").click();
  await page.getByRole("button", { name: /^Next/ }).click();
  await expect(button(page, "Crash n1 in shard 1")).toBeEnabled(SLOW);
});
