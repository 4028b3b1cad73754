// Details below the stage: what happened, as a list, what is chosen, all settings, earlier tries.
import { fastForward } from "./clock.mjs";
import { at, choose, clock, details, node, press, readings, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const PARTS = ["What happened", "As a list", "Look inside", "All settings"];

const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const reading = (page, title) => page.locator(".reading").filter({ has: page.getByRole("heading", { name: title }) });
const undo = (page) => page.getByRole("button", { name: "Undo", exact: true }).click();

/** The zombie leader's run at 2.2 s, with a part of Details. */
async function zombie(page, part) {
  await at(page, "zombie-leader", 2.2);
  await details(page, part);
}

test("Details opens below the same stage, closes by its button and by Escape, and the page remembers who likes it open", async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  const stage = async () => Object.values(await page.locator(".window").boundingBox()).map(Math.round);
  const before = await stage();
  const key = page.getByRole("button", { name: "Details" });
  await key.click();
  await expect(page.getByRole("tabpanel", { name: "What happened" })).toBeFocused();
  expect(await stage(), "the stage keeps its size and place").toEqual(before);
  await page.reload();
  await expect(key).toHaveAttribute("aria-expanded", "true");
  await expect(page.getByRole("tabpanel", { name: "What happened" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator("#details")).toHaveCount(0);
  await expect(key).toBeFocused();
  await page.reload();
  await expect(key).toBeVisible();
  await expect(page.locator("#details")).toHaveCount(0);
});

test("the readings say what people were told, and lead to what they are about", async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  await readings(page);
  await expect(reading(page, "So far").locator(".headline.unknown")).toContainText(/requests? by Alice got no clear answer/);
  await expect(reading(page, "People without a clear answer")).toContainText("Alice");
  await expect(reading(page, "Promises broken")).toContainText("No confirmed write was lost");
  await reading(page, "People without a clear answer").getByRole("button").click();
  await expect(tab(page, "Look inside")).toHaveAttribute("aria-selected", "true");
  await expect(page.locator("#inspected")).toContainText("write x");
});

test("the readings are a row above the lanes, and both are in sight", async ({ page }) => {
  await zombie(page, "What happened");
  await expect(reading(page, "So far")).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("slider", { name: "Moment of the run" })).toBeInViewport({ ratio: 0.9 });
});

test("a press on a server looks inside, and the next one opens its menu", async ({ page }) => {
  await zombie(page, "As a list");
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
  await expect(page.getByRole("slider", { name: "Moment of the run" })).toBeVisible();
  const empty = page.locator(".reading:visible").filter({ hasText: /Nobody has|nobody has|^[^\n]*–$/ });
  expect(await empty.allInnerTexts()).toEqual([]);
});

test("while a confirmed write is lost, it leads, and no verdict is green", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lww-concurrent", 2);
  await details(page);
  const first = page.locator("#panel .reading:visible").first();
  await expect(first.locator(".headline.broken")).toHaveText(/^Lost: Alice's text "a", though Alice was told ok/);
  await expect(page.locator("#panel .promised:visible")).toHaveCount(0);
});

test("beside another run, each has its own headline", { tag: "@rare" }, async ({ page }) => {
  await at(page, "lww-concurrent", 2);
  await details(page);
  await page.getByRole("button", { name: "Second run" }).click();
  await page.getByRole("button", { name: "conflicting versions stay side by side" }).click();
  const leading = reading(page, "So far");
  await expect(leading.locator(".of-run")).toHaveText(["this run", "conflicting versions stay side by side"]);
  await expect(leading.locator(".headline")).toHaveText([/^Lost: /, /^(?!Lost)/]);
});

test("readings are only of what a system has", { tag: "@rare" }, async ({ page }) => {
  const own = ["Copies up to date", "Leader changes", "Entries without a majority"];
  const shown = async (scenario) => {
    await at(page, scenario, 2);
    await details(page);
    await expect(reading(page, "Promises broken")).toBeVisible();
    const titles = await page.locator(".reading:not([hidden]) h2").allTextContents();
    return own.filter((title) => titles.includes(title));
  };
  expect(await shown("zombie-leader")).toEqual(["Leader changes", "Entries without a majority"]);
  expect(await shown("broken-hint-astray")).toEqual(["Copies up to date"]);
  expect(await shown("backups-behind"), "nobody is elected, and no majority commits").toEqual([]);
});

test("the parts go by arrows, and each can be left by Tab", async ({ page }) => {
  await zombie(page, PARTS[0]);
  for (const name of [...PARTS.slice(1), PARTS[0]]) {
    await page.keyboard.press("ArrowRight");
    await expect(tab(page, name)).toBeFocused();
    await expect(page.getByRole("tabpanel", { name })).toBeVisible();
  }
  await page.keyboard.press("End");
  await expect(tab(page, "All settings")).toBeFocused();
  await page.keyboard.press("Home");
  await expect(tab(page, "What happened")).toBeFocused();
});

test("a line of the list leads to its moment and to what it is about", async ({ page }) => {
  await zombie(page, "As a list");
  await page.getByRole("button", { name: "Clients" }).click();
  const line = page.locator(".log-lines li").filter({ hasText: "Alice asks: write note" }).last();
  const time = Number.parseFloat(await line.locator(".time").textContent());
  await line.getByRole("button").click();
  expect(await clock(page)).toBe(time);
  await details(page, "Look inside");
  await expect(page.locator("#inspected")).toContainText("no answer yet");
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
  await enter(heartbeat, "20");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("(changed)");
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

test("beside a server that is laid open, a thin cable leads back in time", async ({ page }) => {
  await zombie(page);
  await choose(page, node(page, "n1"), "Look inside");
  const [panel, cable] = [page.locator("#panel"), page.getByRole("slider", { name: "Moment of the run" })];
  await expect(panel.getByText("It has not heard that")).toBeInViewport();
  await expect(panel.getByRole("table").first()).toBeInViewport();
  const before = await clock(page);
  await cable.click({ position: { x: 20, y: 12 } });
  expect(await clock(page)).toBeLessThan(before);
  await expect(panel).not.toContainText("It has not heard that");
});

test("the thin cable covers no answer of a bet", async ({ page }) => {
  await page.goto("./?scenario=minority-cut");
  await page.locator("#skip").click();
  await fastForward(page, () => expect(page.locator(".bet").first()).toBeVisible());
  await details(page, "Look inside");
  const [answer, cable] = [await page.locator(".bet").first().boundingBox(), await page.locator(".cable").boundingBox()];
  expect(answer.y + answer.height).toBeLessThanOrEqual(cable.y);
});

test("what cannot be is said beside the setting, and changes nothing", async ({ page }) => {
  await zombie(page, "All settings");
  await enter(page.getByRole("textbox", { name: "Nodes", exact: true }), "12");
  await expect(page.locator(".setting .wrong")).toContainText("is not between 1 and 9");
  await expect(page.locator("#notice")).toBeEmpty();
  await enter(page.getByLabel("Election timeout, shortest"), "900");
  await expect(page.locator(".setting .wrong")).toContainText("the shortest is longer than the longest");
});

test("who goes back and does something else keeps the earlier try, as it was left", async ({ page }) => {
  await zombie(page);
  await expect(tab(page, "Earlier tries")).toBeHidden();
  await press(page, "Step back");
  const left = await shared(page);
  await page.getByRole("button", { name: "Mend", exact: true }).click();
  expect(await shared(page), "another run").not.toBe(left);
  await tab(page, "Earlier tries").click();
  await expect(page.locator(".branch")).toHaveCount(2);
  await page.getByRole("button", { name: "Go there, to main" }).click();
  await expect(page.getByLabel("Name of this branch")).toHaveValue("main");
  expect(await shared(page), "with its moment and its hash").toBe(left);
});

test("who was told something old or lost has its colour and its words on the stage", { tag: "@rare" }, async ({ page }) => {
  await at(page, "follower-read", 2.9);
  await expect(page.locator(".client.stale")).toContainText("1, old");
  await expect(page.getByRole("button", { name: "Bob, reads the price, 1, old" })).toBeVisible();
  await at(page, "lww-concurrent", 2);
  await expect(page.locator(".client.broken")).toContainText("her a is gone");
  await expect(page.locator(".client.ok")).toContainText("Bob");
});

test("Details say at the servers where a read meets the last write", { tag: "@rare" }, async ({ page }) => {
  await at(page, "quorums-meet", 1.13);
  const meets = (server) => page.locator(`.node[data-node="${server}"] .meets`);
  await expect(meets("n3")).toBeHidden();
  await details(page, "What happened");
  await expect(meets("n3")).toBeVisible();
  await expect(meets("n3")).toHaveText(", wrote and is read");
  await expect(meets("n4")).toHaveText(", is read");
});

test("what led to a bad answer has the same numbers in the sentence, on the stage and on the lanes", async ({ page }) => {
  await at(page, "zombie-leader", 2.2);
  await details(page, "What happened");
  await expect(page.locator(".reasons li")).toHaveText(["The cable was cut", /messages to or from n1 were lost/, "Alice got no answer"]);
  for (const part of [".ground", ".lanes"]) await expect(page.locator(`${part} .reason`)).toHaveText(["3", "2", "1"]);
  await page.locator("#details-key").click();
  await expect(page.locator(".reason, .reasons")).toHaveCount(0);
});
