// Space-time diagrams by mouse, touch and keyboard. What they show for any run is checked natively.
import { findings } from "./axe.mjs";
import { shared } from "./desk.mjs";
import { settled } from "./lesson.mjs";
import { expect, overflow, test } from "./page.mjs";

const headline = (page) => page.getByRole("heading", { level: 1 });
const sheet = (page) => page.getByRole("application", { name: "Space-time diagram" });
const label = (page, text) => sheet(page).getByText(text, { exact: true });

/** The point on a node's line at a time, in seconds of the 8 that the axis has. */
async function point(page, node, seconds) {
  const box = await sheet(page).locator(".process").nth(node - 1).boundingBox();
  const [x, y] = box.width > box.height ? [seconds / 8, 0.5] : [0.5, seconds / 8];
  return [box.x + box.width * x, box.y + box.height * y];
}

async function drag(page, from, to, beforeRelease = async () => {}) {
  await page.mouse.move(...(await point(page, ...from)));
  await page.mouse.down();
  await page.mouse.move(...(await point(page, ...to)), { steps: 4 });
  await beforeRelease();
  await page.mouse.up();
}

async function openStep(page, lesson, step) {
  await page.goto(`./?lesson=${lesson}&step=${step}`);
  await settled(page);
  await expect(sheet(page).locator(".event").first()).toBeVisible();
}

test("a dragged message shows its timestamps before it is sent, and reaches the goal", async ({ page }) => {
  await openStep(page, "logical-clocks", "connect");
  await expect(headline(page)).toHaveText("4 events are concurrent with e.");
  await page.mouse.click(...(await point(page, 1, 1.7)));
  await expect(headline(page)).toHaveText("x happened before e.");
  await drag(page, [3, 6.9], [1, 7.6], async () => {
    await expect(label(page, "[6,4,5]")).toBeVisible();
    await expect(page.locator(".reached")).toBeHidden();
  });
  await expect(page.locator(".reached")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(label(page, "[6,4,5]")).toBeHidden();
  expect(await findings(page)).toEqual([]);
});

test("the switch replays the user's edits in another order", async ({ page }) => {
  await page.goto("./?scenario=broadcast");
  // The cluster's timeline has the same name, until the diagram's code has arrived.
  await expect(sheet(page)).toBeVisible();
  await page.getByRole("slider", { name: "Moment of the run" }).fill("8000");
  await expect(headline(page)).toHaveText("m2 reaches n3 first, but has to wait for m1.");
  await page.getByRole("button", { name: "FIFO" }).click();
  await expect(headline(page)).toHaveText("n3 delivers m2 before m1.");
  await drag(page, [2, 1.6], [2, 5]);
  await page.getByRole("button", { name: "Causal" }).click();
  await expect(page.getByRole("button", { name: "Causal" })).toHaveAttribute("aria-pressed", "true");
  await expect(headline(page)).toHaveText("n1 and n2 deliver in opposite orders.");
});

test("the keyboard loses a general's last message", { tag: "@rare" }, async ({ page }) => {
  await openStep(page, "two-generals", "adversary");
  await sheet(page).focus();
  for (const key of ["ArrowRight", "ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  await expect(page.locator("#spoken")).toContainText("n1 receives ack 3.");
  await page.keyboard.press("Delete");
  await expect(headline(page)).toHaveText("n2 attacks alone.");
  await expect(page.locator(".reached")).toBeVisible();
});

test("on a phone, time runs downwards and two taps send money", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openStep(page, "snapshots", "overtake");
  const [early, late] = [await point(page, 1, 1), await point(page, 1, 7)];
  expect(late[1] - early[1]).toBeGreaterThan(100);
  await page.mouse.click(...(await point(page, 1, 3.9)));
  await page.mouse.click(...(await point(page, 2, 4.5)));
  await expect(page.locator("#stage-summary")).toContainText("n1 sends $20 to n2");
  expect(await overflow(page)).toBe(0);
});

test("an exercise is drawn on empty lines, with names and a cut, and its link opens the same", async ({ page }) => {
  await page.goto("./?scenario=causality");
  await page.getByRole("button", { name: "New diagram" }).click();
  await expect(headline(page)).toHaveText("Draw your own diagram.");
  await expect(sheet(page).locator(".event")).toHaveCount(0);
  await page.getByRole("button", { name: "More nodes" }).click();
  await expect(sheet(page).locator(".process")).toHaveCount(4);
  await drag(page, [1, 2], [4, 3]);
  await page.mouse.click(...(await point(page, 4, 3)));
  await page.getByRole("textbox", { name: "Name" }).fill("e41");
  await page.mouse.click(...(await point(page, 1, 2)));
  await expect(page.getByRole("textbox", { name: "Name" })).toHaveValue("");
  await page.getByRole("button", { name: "Name all events" }).click();
  await expect(headline(page)).toHaveText("a happened before e41.");
  await page.getByRole("button", { name: "Draw a cut" }).click();
  await expect(headline(page)).toHaveText("This cut is consistent.");
  await drag(page, [1, 4.05], [1, 1]);
  await expect(headline(page)).toHaveText("This cut is inconsistent.");
  await expect(label(page, "sent after the cut")).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.goto(await shared(page));
  await page.reload();
  await expect(headline(page)).toHaveText("This cut is inconsistent.");
  await expect(label(page, "e41")).toBeVisible();
});

test("a snapshot takes the user's balances, channels and amounts", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=snapshot");
  await page.getByRole("button", { name: "New diagram" }).click();
  await expect(headline(page)).toHaveText("Draw your own diagram.");
  await page.getByRole("textbox", { name: "Opening balance of n1" }).fill("7");
  await page.getByRole("checkbox", { name: "Channel from n1 to n3" }).check();
  await expect(label(page, "$7")).toBeVisible();
  await drag(page, [1, 1], [3, 2]);
  await page.mouse.click(...(await point(page, 1, 1)));
  await page.getByRole("textbox", { name: "Amount" }).fill("3");
  await page.keyboard.press("Enter");
  await expect(page.locator("#stage-summary")).toContainText("n1 sends $3 to n3, and has $4 left");
  await page.getByRole("button", { name: "New snapshot" }).click();
  await expect(headline(page)).toHaveText("The snapshot finds all $207.");
  await page.getByRole("checkbox", { name: "Channel from n1 to n2" }).uncheck();
  await page.getByRole("checkbox", { name: "Channel from n3 to n2" }).uncheck();
  await expect(headline(page)).toHaveText("No marker can reach n2.");
  expect(await findings(page)).toEqual([]);
});
