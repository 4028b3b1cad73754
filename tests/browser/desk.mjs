// The desk in words that tests share: what stands where, and what a person does.
import { allowLeaps } from "./clock.mjs";
import { expect } from "./page.mjs";

/** Opens a run and waits until it stands on the stage. */
export async function open(page, query = "") {
  await page.goto(`./${query}`);
  await expect(page.locator("#boot")).toHaveCount(0, { timeout: 30_000 });
  // Where a board has all the room, the sheet is not seen.
  await expect(page.locator(":is(#node-n1, .board):visible").first()).toBeVisible();
  // The stage has its size, and everything its place.
  await expect(page.locator("#node-n1")).not.toHaveAttribute("transform", /^translate\(0(\.0)? 0(\.0)?\)$/);
}

/** Opens a scenario at a moment, in seconds, paused. `more` are further words of the address. */
export async function at(page, scenario, seconds, more = "") {
  await open(page, `?scenario=${scenario}&start=${seconds * 1000}${more}`);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
}

/** A quiet cluster with two people who write, in the laboratory and playing. */
export async function quiet(page) {
  await at(page, "home", 1.5);
  await page.locator("#play").click();
}

/** The middle of something on the stage, in pixels of the window. */
export async function middle(locator) {
  const box = await locator.boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** A server: the button around its disc. */
export function node(page, name) {
  return page.locator(`#node-${name}`);
}

export function link(page, one, other) {
  return page.locator(`#link-${one}-${other}`);
}

/** The views within the Log tab. */
const LOG_VIEWS = ["Overview", "Events", "Branches"];

/** Opens a tab of the side panel ("Setup", "Inspect", "Log", "All settings") or a view of the log. On a phone it raises the sheet. */
export async function details(page, name = "Overview") {
  await page.locator("#tab-log").waitFor({ state: "attached" });
  const key = page.locator("#sheet-key[aria-expanded=false]");
  if (await key.isVisible()) await key.click();
  const isView = LOG_VIEWS.includes(name);
  await page.getByRole("tab", { name: isView ? "Log" : name, exact: true }).click();
  if (isView) await page.getByRole("group", { name: "Log view" }).getByRole("button", { name, exact: true }).click();
}

/** Opens the metrics in the Log tab, with their reasons. */
export async function readings(page) {
  await details(page, "Overview");
  await page.getByRole("button", { name: "In detail" }).click();
}

/** Returns to the Setup tab and lowers a phone's sheet; in a lesson, folds the tabs away. */
export async function closeDetails(page) {
  for (const key of ["#tab-setup", "#close-details", "#sheet-key[aria-expanded=true]"]) {
    if (await page.locator(key).isVisible()) await page.locator(key).click();
  }
  await expect(page.locator("#details")).toHaveCount(0);
}

/** Chooses an entry of the menu of a node, a link or a client. */
export async function choose(page, on, entry) {
  await on.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menu")).toBeVisible();
  await page.getByRole("menuitem", { name: entry, exact: true }).click();
}

/** Drags the pointer along points, in small steps as a hand does. */
export async function stroke(page, points) {
  const [first, ...rest] = points;
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const point of rest) await page.mouse.move(point.x, point.y, { steps: 12 });
  await page.mouse.up();
}

/** Where a message can be touched between two points, while the run stands: there the pointer becomes a hand. Null if there is none. */
export async function findMessage(page, from, to) {
  for (let share = 0.1; share < 0.95; share += 0.04) {
    const at = { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
    await page.mouse.move(at.x, at.y);
    // A browser tells of a pointer with the next frame.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    if (await page.locator(".ground > svg.takes").count()) return at;
  }
  return null;
}

/** The link to the run as it stands: it holds every command, the moment and the hash of all that happened. */
export async function shared(page) {
  await page.locator("#share").click();
  const address = await page.locator("#share-link").inputValue();
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  return address;
}

/** Opens or closes what stands behind the button of the speed: all speeds, the exact time, single events. The focus stays where it is. */
async function speeds(page, isOpen) {
  const key = page.locator('[aria-label$=", speed"]');
  if ((await key.getAttribute("aria-expanded")) !== String(isOpen)) await key.dispatchEvent("click");
  await expect(page.locator(".panel-above")).toHaveCount(isOpen ? 1 : 0);
}

/** Simulated seconds on the clock. */
export async function clock(page) {
  await speeds(page, true);
  const time = Number.parseFloat(await page.locator(".panel-above .time").textContent());
  await speeds(page, false);
  return time;
}

/** Presses a key that stands behind the button of the speed: "Step", "Step back", "Redo". */
export async function press(page, name) {
  await speeds(page, true);
  await page.locator(".panel-above").getByRole("button", { name, exact: true }).click();
  await speeds(page, false);
}

/** Plays at a speed by hand until the clock is past a time, then stands still. */
export async function playTo(page, seconds, notches = 0) {
  await speeds(page, true);
  await page.locator(".panel-above input").evaluate((input, value) => {
    input.value = value;
    input.dispatchEvent(new Event("input", { bubbles: true }));
  }, String(notches));
  await play(page);
  await pauseAt(page, seconds, 10 ** (notches / 10));
}

/**
 * Pauses a run that plays as soon as its clock is past a time: in the page itself, so that a slow machine runs no further.
 * If its `rate` is known, in simulated seconds per second, all but the last frames are fast-forwarded.
 */
export async function pauseAt(page, seconds, rate) {
  await speeds(page, true);
  await allowLeaps(page);
  await page.waitForFunction(
    ([seconds, rate]) => {
      const time = Number.parseFloat(document.querySelector(".panel-above .time").textContent);
      if (time < seconds) {
        // The displayed time lags by up to 150 ms, so leaps shrink towards the end and never overshoot.
        const spare = rate ? (1_000 * (seconds - time)) / rate - 150 : 0;
        if (spare > 0) window.leap(Math.min(100, spare / 3));
        return false;
      }
      const key = document.getElementById("play");
      if (key.getAttribute("aria-label") === "Pause") key.click();
      return true;
    },
    [seconds, rate],
    { polling: "raf", timeout: 40_000 },
  );
  await speeds(page, false);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
}

export async function play(page) {
  if ((await page.locator("#play").getAttribute("aria-label")) === "Play") await page.locator("#play").click();
}

export async function pause(page) {
  if ((await page.locator("#play").getAttribute("aria-label")) === "Pause") await page.locator("#play").click();
}

const FIRST_SCREEN = ["n1", "n2", "n3", "n4", "n5", "Alice", "Bob"];

/** Presses a button that acts on the whole network: "Partition…" or "Heal all". On a phone they are in the raised sheet. */
export async function tool(page, name) {
  const button = page.getByRole("button", { name, exact: true });
  const key = page.locator("#sheet-key");
  const isInSheet = !(await button.isVisible()) && (await key.isVisible());
  if (isInSheet) await key.click();
  await button.click();
  if (isInSheet) await key.dispatchEvent("click");
}

/** Partitions a run's nodes and clients, of the first screen or those named, in the dialog: those of `second` are on side 2. */
export async function part(page, second, all = FIRST_SCREEN) {
  await tool(page, "Partition…");
  const dialog = page.getByRole("dialog");
  for (const name of all) {
    const side = second.includes(name) ? "2" : "1";
    await dialog.getByRole("group", { name, exact: true }).getByLabel(side, { exact: true }).check();
  }
  await dialog.getByRole("button", { name: "Partition the network" }).click();
}

/** Goes to a story's question and plays on without an answer, which brings back the playground's panel. */
export async function skipQuestion(page) {
  const [ahead, on] = [page.locator("#to-question"), page.locator("#just-go-on")];
  await expect(ahead.or(on)).toBeVisible();
  await page.evaluate(() => document.querySelector("#to-question")?.click());
  await on.click();
}

/** Heals every link. */
export async function mend(page) {
  await tool(page, "Heal all");
}

/** Presses "Skip to the end", unless the run has just come to its end by itself. */
export async function skip(page) {
  await page.evaluate(() => {
    const key = document.querySelector("#next");
    if (key.textContent.trim() === "Skip to the end") key.click();
  });
}
