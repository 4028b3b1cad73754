// Time: back and forward is exact, the past opens branches, a link brings the very same run, a twin shares the clock.
import { fastForward } from "./clock.mjs";
import { at, choose, clock, details, link, node, open, part, play, playTo, press, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

test("a step back and a step on give the same hash", async ({ page }) => {
  await at(page, "explore", 2.5);
  await press(page, "Step");
  const before = await shared(page);
  for (let steps = 0; steps < 8; steps += 1) await press(page, "Step back");
  expect(await shared(page)).not.toBe(before);
  for (let steps = 0; steps < 8; steps += 1) await press(page, "Step");
  expect(hash(await shared(page))).toBe(hash(before));
});

test("acting in the past opens a branch; undo goes back to before", async ({ page }) => {
  await at(page, "explore", 2);
  const before = await shared(page);
  await part(page, ["n1", "n2", "Alice"]);
  await playTo(page, 3.0, 3);
  await expect(page.locator(".link.cut")).toHaveCount(6);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page.locator(".link.cut")).toHaveCount(0);
  expect(hash(await shared(page))).toBe(hash(before));
});

test("a shared link opens the same run at the same moment in another browser", async ({ page, browser }) => {
  await at(page, "explore", 2);
  await part(page, ["n4", "n5", "Bob"]);
  await playTo(page, 3.2, 3);
  const address = await shared(page);
  const elsewhere = await browser.newContext();
  const other = await elsewhere.newPage();
  await other.goto(address);
  await expect(node(other, "n1")).toBeVisible();
  await expect(other.locator(".link.cut")).toHaveCount(6);
  expect(await clock(other)).toBe(await clock(page));
  expect(hash(await shared(other))).toBe(hash(address));
  await expect(other.locator("#notice")).toHaveText("");
  await elsewhere.close();
});

test("a link that was opened in a hidden tab is ready when somebody comes", { tag: "@rare" }, async ({ page, context }) => {
  await at(page, "explore", 2);
  const address = await shared(page);
  const other = await context.newPage();
  // No tab of a test is ever hidden, so this one keeps time as hidden ones do: no frames, and timers once a minute. Its clock
  // lets every stretch of work end soon, as on a slow machine.
  await other.addInitScript(() => {
    const wait = window.setTimeout;
    window.setTimeout = (then, after = 0, ...rest) => wait(then, Math.max(after, 60_000), ...rest);
    window.requestAnimationFrame = () => 0;
    let now = 0;
    performance.now = () => (now += 20);
  });
  await other.goto(address);
  await expect(node(other, "n1")).toHaveAttribute("aria-label", await node(page, "n1").getAttribute("aria-label"));
  expect(await clock(other)).toBe(await clock(page));
});

test("a twin runs beside on the same clock and says where the two part", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 2);
  await part(page, ["n4", "n5", "Bob"]);
  await twin(page, "Without the last intervention");
  await playTo(page, 3.5, 3);
  await expect(page.locator("#twin-link-n1-n4")).toHaveAttribute("aria-label", /up/);
  await expect(link(page, "n1", "n4")).toHaveAttribute("aria-label", /cut/);
  await expect(page.locator(".parting")).toContainText("They diverge at");
  await page.getByRole("button", { name: "Close the second run" }).click();
  await expect(page.locator("#twin-node-n1")).toHaveCount(0);
});

/** Opens a twin of the run: what is different is named on its button. */
async function twin(page, name) {
  await details(page, "All settings");
  await page.getByRole("button", { name: "Second run", exact: true }).click();
  await page.getByRole("button", { name, exact: true }).click();
  await expect(page.locator("#twin-node-n1")).toBeVisible();
}

const isDown = (locator) => expect(locator).toHaveAttribute("aria-label", /down/);
const isUp = (locator) => expect(locator).not.toHaveAttribute("aria-label", /down/);

test("what is done to one of two runs happens in both, and so do undo and redo", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 2);
  await twin(page, "With check-quorum");
  const both = (name) => [node(page, name), page.locator(`#twin-node-${name}`)];
  await choose(page, node(page, "n3"), "Crash");
  for (const third of both("n3")) await isDown(third);
  await choose(page, page.locator("#twin-node-n4"), "Crash");
  for (const fourth of both("n4")) await isDown(fourth);
  const undo = () => page.getByRole("button", { name: "Undo", exact: true }).click();
  await undo();
  for (const fourth of both("n4")) await isUp(fourth);
  for (const third of both("n3")) await isDown(third);
  await press(page, "Redo");
  for (const fourth of both("n4")) await isDown(fourth);
  // In one alone, if that is wanted; undo then knows in which.
  await page.getByLabel("Do the same in both runs").uncheck();
  await choose(page, page.locator("#twin-node-n5"), "Crash");
  await isDown(page.locator("#twin-node-n5"));
  await isUp(node(page, "n5"));
  await undo();
  await isUp(page.locator("#twin-node-n5"));
  for (const fourth of both("n4")) await isDown(fourth);
});

test("two runs stop where they part, and go on from there", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 2);
  await twin(page, "With check-quorum");
  await expect(page.locator(".stages .parting")).toContainText("They diverge at");
  await page.getByRole("slider", { name: "Moment of the run" }).focus();
  await page.keyboard.press("Home");
  await expect(page.locator(".stages .parting")).toContainText("So far both runs are identical");
  await play(page);
  await fastForward(page, () => expect(page.locator(".stages .parting")).toContainText("They diverge at", { timeout: 40_000 }));
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
  await expect(page.locator(".parts-here").first()).toBeVisible();
  const parted = await clock(page);
  await playTo(page, parted + 0.2, 3);
  await expect(page.locator(".stages .parting")).toContainText("They diverge at");
});

test("a hidden tab stands still and does not leap", async ({ page }) => {
  await open(page, "?scenario=explore");
  await play(page);
  await page.evaluate(() => {
    window.kept = window.requestAnimationFrame;
    window.waiting = [];
    window.requestAnimationFrame = (frame) => window.waiting.push(frame);
  });
  await expect.poll(() => page.evaluate(() => window.waiting.length)).toBeGreaterThan(0);
  const before = await clock(page);
  await page.waitForTimeout(2_000);
  expect(await clock(page)).toBe(before);
  // Three frames, however long they take, and it is paused in the page itself: nothing is left to a machine's speed.
  await page.evaluate(async () => {
    window.requestAnimationFrame = window.kept;
    window.waiting.forEach((frame) => requestAnimationFrame(frame));
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    document.getElementById("play").click();
  });
  expect((await clock(page)) - before).toBeLessThan(1.6);
});

/** The part of a link that holds the run. */
function hash(address) {
  return new URL(address).hash;
}
