// The timeline below the stage, which is a slider over the run, and the lanes in the Log tab, which are the same slider with messages.
import { at, details, node, play, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

/** The lanes' slider if they are open, and otherwise the timeline. */
const slider = (page) => page.getByRole("slider", { name: /^Moment (of the run|in the message diagram)$/ }).last();

const now = async (page) => Number(await slider(page).getAttribute("aria-valuenow"));
/** Opens the lanes in the Log tab. */
async function lanes(page) {
  await details(page, "Overview");
  await slider(page).scrollIntoViewIfNeeded();
}

const end = async (page) => Number(await slider(page).getAttribute("aria-valuemax"));

test("the timeline splits at a partition and joins when it heals, and shows each request's outcome", async ({ page }) => {
  await at(page, "lww-concurrent", 2);
  const cable = page.locator(".cable");
  await expect(cable.locator(".strand:is(.first, .second)")).toHaveCount(2);
  await expect(cable.locator(".torn")).toHaveCount(1);
  await expect(cable.locator(".note")).toHaveText(["Healed", "Partition"]);
  await expect(cable.locator(".answer")).toHaveText(["write a ok lost", "write b ok"]);
  await expect(cable.locator(".answer.broken")).toHaveText("write a ok lost");
  // Back before the partition heals, nobody knows that yet.
  await at(page, "lww-concurrent", 1);
  await expect(cable.locator(".answer")).toHaveText(["write a ok", "write b ok"]);
});

test("the keyboard goes from moment to moment, to turning points and to both ends", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 1.5);
  await slider(page).focus();
  await page.keyboard.press("Home");
  expect(await now(page)).toBe(0);
  await expect(slider(page)).toHaveAttribute("aria-valuetext", "0.000 s, nobody leads");
  await page.keyboard.press("Shift+ArrowRight");
  const first = await now(page);
  expect(first).toBeGreaterThan(0);
  await page.keyboard.press("End");
  expect(await now(page)).toBe(await end(page));
  await expect(slider(page)).toHaveAttribute("aria-valuetext", /n4 leads term 3, n1 still claims term 2$/);
  const times = [await now(page)];
  for (let press = 0; press < 12; press += 1) {
    await page.keyboard.press("ArrowLeft");
    times.push(await now(page));
  }
  expect(times).toEqual([...times].sort((one, other) => other - one));
  expect(new Set(times).size).toBeGreaterThan(6);
  const before = await now(page);
  await page.keyboard.press("PageUp");
  expect(await now(page)).toBeGreaterThan(before);
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  expect(await now(page)).toBeLessThanOrEqual(first);
});

for (const [name, open] of [["the timeline", () => {}], ["the lanes", lanes]]) {
  test(`a press and a drag on ${name} go to the moment under the pointer, never beyond what was run`, async ({ page }) => {
    await at(page, "zombie-leader", 1.5);
    await open(page);
    const last = await end(page);
    const box = await slider(page).boundingBox();
    // On the lanes this is the time axis. Higher up, a press on a request or a message selects it.
    const y = box.y + box.height - 12;
    await page.mouse.move(box.x + 0.3 * box.width, y);
    await page.mouse.down();
    const pressed = await now(page);
    expect(pressed).toBeLessThan(last);
    await page.mouse.move(box.x + 0.4 * box.width, y, { steps: 4 });
    expect(await now(page)).toBeGreaterThan(pressed);
    await page.mouse.move(box.x + box.width - 3, y);
    await page.mouse.up();
    expect(await now(page)).toBe(last);
    expect(await end(page)).toBe(last);
  });
}

test("going back and forward gives the same picture and the same hash", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 1.5);
  const picture = () => page.locator(".cable .layers").innerHTML();
  await slider(page).focus();
  await page.keyboard.press("ArrowLeft");
  const before = await picture();
  for (const key of ["ArrowLeft", "ArrowLeft", "ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  expect(await picture()).toBe(before);
  // The link holds the moment and the hash of all that had happened by then.
  const link = await shared(page);
  await slider(page).focus();
  for (const key of ["Home", "End", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
  expect(await shared(page)).not.toBe(link);
  await slider(page).focus();
  await page.keyboard.press("ArrowRight");
  expect(await shared(page)).toBe(link);
});

/** The first place on the lanes, from the left, where a message lights up. */
async function findMessage(page) {
  const box = await slider(page).boundingBox();
  for (let x = box.x + 50; x < box.x + box.width - 20; x += 7) {
    for (const lane of [0.35, 0.5, 0.65]) {
      const place = { x, y: box.y + lane * (box.height - 20) };
      await page.mouse.move(place.x, place.y);
      if (await page.locator(".lanes .message.marked").getAttribute("d")) return place;
    }
  }
  throw new Error("no message was found");
}

test("a message lights up under the pointer, and a press lays it open", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 1.5);
  await lanes(page);
  const place = await findMessage(page);
  await page.mouse.click(place.x, place.y);
  await expect(page.getByRole("tabpanel", { name: "Inspect" })).toBeVisible();
  await expect(page.locator("#inspected")).toContainText(/vote|append|entr|heartbeat/i);
});

test("the wheel enlarges the lanes with Ctrl alone", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 1.5);
  await lanes(page);
  const picture = () => page.locator(".lanes svg").first().innerHTML();
  const box = await slider(page).boundingBox();
  await page.mouse.move(box.x + 100, box.y + 4);
  const before = await picture();
  await page.mouse.wheel(0, 5);
  expect(await picture()).toBe(before);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -400);
  await page.keyboard.up("Control");
  await expect.poll(picture).not.toBe(before);
});

/** Counts, from now on, whatever is drawn on a canvas or changed in the page. */
async function countChanges(page) {
  await page.evaluate(() => {
    window.changes = 0;
    const own = CanvasRenderingContext2D.prototype.clearRect;
    CanvasRenderingContext2D.prototype.clearRect = function (...args) {
      window.changes += 1;
      return own.apply(this, args);
    };
    const all = { subtree: true, childList: true, attributes: true, characterData: true };
    new MutationObserver((list) => (window.changes += list.length)).observe(document.body, all);
  });
}

/** How many there are in so many frames. */
async function changesIn(page, frames) {
  return page.evaluate(async (frames) => {
    const before = window.changes;
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
    return window.changes - before;
  }, frames);
}

test("nothing is drawn while the run stands, nor by a frame that was asked for before", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 1.5);
  await expect(node(page, "n1")).toBeVisible();
  await page.mouse.move(5, 5);
  await countChanges(page);
  await play(page);
  await expect.poll(() => changesIn(page, 15), "it counts while the run plays").toBeGreaterThan(0);
  // The next frame comes late, as on a slow machine: after the run was paused.
  await page.evaluate(() => {
    window.kept = window.requestAnimationFrame;
    window.waiting = [];
    window.requestAnimationFrame = (frame) => window.waiting.push(frame);
  });
  await expect.poll(() => page.evaluate(() => window.waiting.length)).toBeGreaterThan(0);
  await page.locator("#play").click();
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  await page.evaluate(() => {
    window.requestAnimationFrame = window.kept;
    window.waiting.forEach((frame) => requestAnimationFrame(frame));
  });
  // However slow the machine is, what was still to be drawn is drawn soon, and then nothing ever again.
  await expect.poll(() => changesIn(page, 15)).toBe(0);
  expect(await changesIn(page, 60)).toBe(0);
});
