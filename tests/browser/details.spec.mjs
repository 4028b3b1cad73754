// The side panel: its tabs, the inspector, the log with its metrics and branches, and all settings.
import { at, choose, clock, details, node, mend, press, readings, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const TABS = ["Setup", "Inspect", "Log", "Failures", "All settings"];

const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const reading = (page, title) => page.locator(".reading").filter({ has: page.getByRole("heading", { name: title }) });
const undo = (page) => page.getByRole("button", { name: "Undo", exact: true }).click();

/** The zombie leader's run at 2.2 s, with a tab of the panel. */
async function zombie(page, part) {
  await at(page, "zombie-leader", 2.2);
  await details(page, part);
}

test("Log and All settings take everything below the tabs, and no tab moves the stage or overflows the panel", async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  const stage = () => page.locator(".window").boundingBox();
  const before = await stage();
  for (const name of [...TABS, "Events", "Branches"]) {
    await details(page, name);
    await expect(page.getByRole("group", { name: "Show me" }), name).toBeVisible({ visible: ["Setup", "Inspect"].includes(name) });
    expect(await stage(), name).toEqual(before);
    expect(await page.locator("#panel").evaluate((panel) => panel.scrollWidth - panel.clientWidth), name).toBe(0);
  }
});

test("a selected node shows all logs, and its buttons crash and restart it", async ({ page }) => {
  await at(page, "show-zombie-leader", 3.15);
  await node(page, "n2").click();
  const panel = page.getByRole("tabpanel", { name: "Inspect" });
  await expect(panel.locator(".log-note")).toContainText("n4’s entries overwrite them");
  await expect(panel.locator(".log-table .uncommitted b")).toHaveText(["8", "9", "8", "9"]);
  await panel.getByRole("button", { name: "Crash" }).click();
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, down/);
  await expect(panel.getByRole("button", { name: "Restart" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(node(page, "n2")).toHaveAttribute("aria-label", /^n2, follower/);
});

test("the readings say what people were told, and lead to what they are about", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  await readings(page);
  await expect(reading(page, "So far").locator(".headline.unknown")).toContainText(/requests? by Alice had an unknown outcome/);
  await expect(reading(page, "Requests with an unknown outcome")).toContainText("Alice");
  await expect(reading(page, "Losses and violations")).toContainText("No acknowledged write was lost");
  await reading(page, "Requests with an unknown outcome").getByRole("button").click();
  await expect(tab(page, "Inspect")).toHaveAttribute("aria-selected", "true");
  await expect(page.locator("#inspected")).toContainText("write x");
});

test("the message diagram is above the metrics, and its buttons zoom it", { tag: "@rare" }, async ({ page }) => {
  await zombie(page, "Overview");
  await expect(reading(page, "So far")).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("slider", { name: "Moment in the message diagram" })).toBeInViewport({ ratio: 1 });
  const band = () => page.locator(".lanes .torn").evaluate((rect) => Number(rect.getAttribute("width")));
  const whole = await band();
  await page.getByRole("button", { name: "Zoom in" }).click();
  await expect.poll(band, "the partition is drawn wider").toBeGreaterThan(whole);
  await page.getByRole("button", { name: "Zoom out" }).click();
  await expect.poll(band).toBeCloseTo(whole);
});

test("a click on a node inspects it, and the next one opens its menu", { tag: "@rare" }, async ({ page }) => {
  await zombie(page, "Overview");
  const own = node(page, "n1").locator(".disc");
  await own.click({ force: true });
  await expect(page.locator("#inspected")).toContainText("n1");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await own.click({ force: true });
  await expect(page.getByRole("menu")).toBeVisible();
});

test("no reading is there before it has a value", { tag: "@rare" }, async ({ page }) => {
  await at(page, "explore", 0.1);
  await details(page);
  await expect(page.getByRole("slider", { name: "Moment in the message diagram" })).toBeVisible();
  const empty = page.locator(".reading:visible").filter({ hasText: /has completed yet|^[^\n]*–$/ });
  expect(await empty.allInnerTexts()).toEqual([]);
});

test("while a confirmed write is lost, it leads, and no verdict is green", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lww-concurrent", 2);
  await details(page);
  const first = page.locator("#panel .reading:visible").first();
  await expect(first.locator(".headline.broken")).toHaveText(/^Lost: Alice's text "a", although it was acknowledged/);
  await expect(page.locator("#panel .promised:visible")).toHaveCount(0);
});

test("beside another run, each has its own headline", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lww-concurrent", 2);
  await details(page, "All settings");
  await page.getByRole("button", { name: "Second run" }).click();
  await page.getByRole("button", { name: "conflicting versions stay side by side" }).click();
  await details(page);
  const leading = reading(page, "So far");
  await expect(leading.locator(".of-run")).toHaveText(["Original run", "Conflicting versions stay side by side"]);
  await expect(leading.locator(".headline")).toHaveText([/^Lost: /, /^(?!Lost)/]);
});

test("readings are only of what a system has", { tag: "@rare" }, async ({ page }) => {
  const own = ["Replicas up to date", "Leader changes", "Log entries without a quorum"];
  const shown = async (scenario) => {
    await at(page, scenario, 2);
    await details(page);
    await expect(reading(page, "Losses and violations")).toBeVisible();
    const titles = await page.locator(".reading:not([hidden]) h2").allTextContents();
    return own.filter((title) => titles.includes(title));
  };
  expect(await shown("zombie-leader")).toEqual(["Leader changes", "Log entries without a quorum"]);
  expect(await shown("broken-hint-astray")).toEqual(["Replicas up to date"]);
  expect(await shown("backups-behind"), "nobody is elected, and no majority commits").toEqual([]);
});

test("the arrow keys go through the tabs", async ({ page }) => {
  await zombie(page, TABS[0]);
  for (const name of [...TABS.slice(1), TABS[0]]) {
    await page.keyboard.press("ArrowRight");
    await expect(tab(page, name)).toBeFocused();
    await expect(page.getByRole("tabpanel", { name })).toBeVisible();
  }
  await page.keyboard.press("End");
  await expect(tab(page, "All settings")).toBeFocused();
  await page.keyboard.press("Home");
  await expect(tab(page, "Setup")).toBeFocused();
});

test("a line of the list leads to its moment and to what it is about", { tag: "@rare" }, async ({ page }) => {
  await zombie(page, "Events");
  await page.getByRole("button", { name: "Clients" }).click();
  const line = page.locator(".log-lines li").filter({ hasText: "Alice asks: write note" }).last();
  const time = Number.parseFloat(await line.locator(".time").textContent());
  await line.getByRole("button").click();
  expect(await clock(page)).toBe(time);
  await details(page, "Inspect");
  await expect(page.locator("#inspected")).toContainText("no response yet");
});

async function enter(field, value) {
  await field.fill(value);
  await field.press("Enter");
}

test("a setting is another run up to the same moment, and undo and redo know it among deeds", async ({ page }) => {
  await zombie(page, "All settings");
  const time = await clock(page);
  const [heartbeat, third] = [page.getByLabel("Heartbeat every"), node(page, "n3")];
  const was = await heartbeat.inputValue();
  const before = await shared(page);
  await enter(heartbeat, "20");
  await expect.poll(() => shared(page), "the run is replaced").not.toBe(before);
  expect(await clock(page)).toBe(time);
  await choose(page, third, "Crash");
  await details(page, "All settings");
  await expect(third).toHaveAttribute("aria-label", /down/);
  await undo(page);
  await expect(third).not.toHaveAttribute("aria-label", /down/);
  await expect(heartbeat).toHaveValue("20");
  await undo(page);
  await expect(heartbeat).toHaveValue(was);
  expect(await clock(page)).toBe(time);
  await press(page, "Redo");
  await expect(heartbeat).toHaveValue("20");
  await expect(third).not.toHaveAttribute("aria-label", /down/);
  await press(page, "Redo");
  await expect(heartbeat).toHaveValue("20");
  await expect(third).toHaveAttribute("aria-label", /down/);
});

test("the inspector follows the timeline back in time", { tag: "@rare" }, async ({ page }) => {
  await zombie(page);
  await choose(page, node(page, "n1"), "Inspect");
  const [panel, cable] = [page.locator("#panel"), page.getByRole("slider", { name: "Moment of the run" })];
  await expect(panel.getByText("It has not heard that")).toBeVisible();
  await expect(panel.getByRole("table").first()).toBeInViewport();
  const before = await clock(page);
  await cable.click({ position: { x: 70, y: 50 } });
  expect(await clock(page)).toBeLessThan(before);
  await expect(panel).not.toContainText("It has not heard that");
});

test("what cannot be is said beside the setting, and changes nothing", { tag: "@rare" }, async ({ page }) => {
  await zombie(page, "All settings");
  await enter(page.getByRole("textbox", { name: "Nodes", exact: true }), "12");
  await expect(page.locator(".setting .wrong")).toContainText("is not between 1 and 9");
  await expect(page.locator("#notice")).toBeEmpty();
  await enter(page.getByLabel("Election timeout, shortest"), "900");
  await expect(page.locator(".setting .wrong")).toContainText("the minimum is greater than the maximum");
});

test("who goes back and does something else keeps the earlier try, as it was left", { tag: "@rare" }, async ({ page }) => {
  await zombie(page);
  await details(page, "Branches");
  await expect(page.locator(".branch")).toHaveCount(1);
  await press(page, "Step back");
  const left = await shared(page);
  await mend(page);
  expect(await shared(page), "another run").not.toBe(left);
  await expect(page.locator(".branch")).toHaveCount(2);
  await page.getByRole("button", { name: "Go there, to main" }).click();
  await expect(page.getByLabel("Name of this branch")).toHaveValue("main");
  expect(await shared(page), "with its moment and its hash").toBe(left);
});

test("a client's card says that its read was stale, or that its write is lost", { tag: "@rare" }, async ({ page }) => {
  const card = (name) => page.locator(".client-cards").getByRole("group", { name, exact: true });
  await at(page, "follower-read", 2.9);
  await expect(card("Bob")).toContainText("got 1, stale");
  await at(page, "lww-concurrent", 2);
  await expect(card("Alice")).toContainText(/lost/i);
  await expect(card("Bob")).not.toContainText(/lost/i);
});

test("what led to a bad answer has the same numbers in the list, on the stage and on the lanes", { tag: "@rare" }, async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  await details(page, "Overview");
  await expect(page.locator(".reasons li")).toHaveText(["The network was partitioned", /messages to or from n1 were lost/, "Alice timed out"]);
  for (const part of [".ground", ".lanes"]) await expect(page.locator(`${part} .reason`)).toHaveText(["3", "2", "1"]);
  await details(page, "Setup");
  await expect(page.locator(".reason, .reasons")).toHaveCount(0);
});
