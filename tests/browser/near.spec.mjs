// Nearer and farther: by keys, wheel and drag; what is enlarged moves, and what has the focus is seen.
import { link, middle, node, open, stroke } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const transform = (page) => page.locator(".ground").evaluate((element) => element.style.transform);
const cut = (page) => page.locator(".link.cut");

/** Whether something is wholly within the stage as it is seen. */
async function isSeen(page, locator) {
  const [box, window] = [await locator.boundingBox(), await page.locator(".window").first().boundingBox()];
  return box.x >= window.x && box.y >= window.y && box.x + box.width <= window.x + window.width && box.y + box.height <= window.y + window.height;
}

test("with Shift a drag moves what is enlarged and cuts nothing; without it, it cuts", async ({ page }) => {
  await open(page, "?scenario=explore");
  await node(page, "n1").focus();
  for (let press = 0; press < 2; press += 1) await page.keyboard.press("+");
  const before = await transform(page);
  const at = await middle(page.locator(".window"));
  await page.keyboard.down("Shift");
  await stroke(page, [at, { x: at.x + 80, y: at.y + 40 }]);
  await page.keyboard.up("Shift");
  await expect.poll(() => transform(page)).not.toBe(before);
  await expect(cut(page)).toHaveCount(0);
  await node(page, "n1").focus();
  await page.keyboard.press("0");
  const wire = await middle(link(page, "n1", "n2").locator(".wire"));
  await stroke(page, [{ x: wire.x - 30, y: wire.y - 60 }, { x: wire.x + 30, y: wire.y + 60 }]);
  await expect(cut(page)).not.toHaveCount(0);
});

test("keys make it larger, move it and show all again; what gets the focus is brought into sight", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await node(page, "n1").focus();
  for (let press = 0; press < 4; press += 1) await page.keyboard.press("+");
  await page.keyboard.press("Shift+ArrowUp");
  const up = await transform(page);
  await page.keyboard.press("Shift+ArrowDown");
  await expect.poll(() => transform(page)).not.toBe(up);
  for (const name of ["n3", "n5", "n1"]) {
    await node(page, name).focus();
    await expect.poll(() => isSeen(page, node(page, name).locator(".disc")), `${name} is seen`).toBe(true);
  }
  await page.keyboard.press("0");
  await expect.poll(() => transform(page)).toBe("none");
});

test("the wheel enlarges with Ctrl around the pointer", async ({ page }) => {
  await open(page, "?scenario=explore");
  const at = await middle(node(page, "n3"));
  await page.mouse.move(at.x, at.y);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -300);
  await page.keyboard.up("Control");
  await expect.poll(() => transform(page)).not.toBe("none");
  const now = await middle(node(page, "n3"));
  expect(Math.hypot(now.x - at.x, now.y - at.y), "it stays under the pointer").toBeLessThan(4);
});
