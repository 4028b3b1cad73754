// The CP | AP | PACELC switch, the Setup tab and the scoreboard, by their visible labels.
import { findings } from "./axe.mjs";
import { at, choose, clock, details, mend, node, part, playTo } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const panel = (page) => page.getByRole("region", { name: "Playground" });
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });
const mode = (page, name) => page.getByRole("group", { name: "Trade-off" }).getByRole("button", { name: new RegExp(`^${name}`) });
const selected = (page) => page.getByRole("group", { name: "Trade-off" }).getByRole("button", { pressed: true });
const menu = (page) => page.getByRole("combobox", { name: "Protocol or database" });
const score = (page) => page.getByRole("region", { name: "Scoreboard" });

test("the switch follows the settings, and undo takes a change back", async ({ page }) => {
  await at(page, "playground", 3);
  await expect(selected(page)).toHaveText(/^CP/);
  await mode(page, "AP").click();
  await expect(menu(page)).toHaveValue("Leaderless");
  await button(page, "Raise R").focus();
  for (const sum of ["2 + 1", "3 + 1", "4 + 1", "5 + 1"]) {
    await page.keyboard.press("Enter");
    await expect(panel(page), "the button keeps the focus").toContainText(sum);
  }
  await expect(button(page, "Raise R")).toBeDisabled();
  await expect(selected(page)).toHaveCount(0);
  await expect(panel(page)).toContainText("Neither CP nor AP. R + W > N makes quorums overlap");
  expect(await findings(page, ".side-panel")).toEqual([]);
  await page.keyboard.press("Control+z");
  await expect(panel(page)).toContainText("R + W ≤ N 4 + 1 ≤ 5");
  await mode(page, "PACELC").click();
  await panel(page).getByRole("button", { name: /^PC\/EL/ }).click();
  await expect(panel(page)).toContainText("with local reads");
  await expect(page.locator(".stages")).toContainText("Tokyo");
  await mode(page, "CP").click();
  await expect(panel(page)).toContainText("CheckQuorum");
  await expect(page.locator(".stages")).not.toContainText("Tokyo");
});

test("nodes and clients are added, and a database shows its name and setup", async ({ page }) => {
  await at(page, "playground", 3);
  await button(page, "More nodes").click();
  await expect(page.locator("#node-n6")).toBeVisible();
  await details(page, "All settings");
  await button(page, "Add client").click();
  await details(page, "Setup");
  await expect(page.getByRole("group", { name: /^Carol/ })).toBeVisible();
  await menu(page).selectOption("MongoDB");
  await expect(page.locator(".protocol-menu")).toContainText(/MongoDB.*majority/s);
  await expect(panel(page)).toContainText("CP for writes.");
  await details(page, "All settings");
  await page.locator("#set-nodes").fill("1");
  await page.keyboard.press("Enter");
  await expect(page.locator("#node-n2")).toHaveCount(0);
  await expect(selected(page)).toHaveCount(0);
});

test("a lost write on the scoreboard leads to its moment, and the remedies prevent it", { tag: "@rare" }, async ({ page }) => {
  await at(page, "playground", 1.5);
  await menu(page).selectOption("Primary/backup");
  await expect(panel(page)).toContainText("Failover without fencing");
  await part(page, ["n1", "n2", "Alice"]);
  await playTo(page, 5);
  await expect(score(page)).toContainText(/writes at risk.*Not linearizable/);
  await mend(page);
  await playTo(page, 7);
  await score(page).getByRole("button", { name: /Lost\swrites/ }).click();
  expect(await clock(page)).toBeLessThan(6.5);
  await details(page, "Setup");
  await button(page, "Replay with fencing").click();
  await expect(page.getByRole("switch", { name: /^Fence the old primary/ })).toBeChecked();
  await page.getByRole("switch", { name: /^Synchronous replication/ }).check();
  await playTo(page, 8);
  await expect(score(page)).toContainText(/0\s*Lost\swrites/);
});

test("the verdict explains its term, and the read that it leads to says what is wrong", async ({ page }) => {
  await at(page, "show-crdt-merge", 3.7);
  await score(page).getByRole("button", { name: "Not linearizable" }).click();
  await expect(score(page).getByText(/One wrong answer is enough/)).toBeVisible();
  await expect(page.getByRole("tabpanel")).toContainText("This read is stale");
});

test("each bad figure leads to the request that made it so", { tag: "@rare" }, async ({ page }) => {
  for (const [scenario, seconds, figure, from, until, request] of [
    ["show-zombie-leader", 3.2, /Requests\sanswered/, 2.1, 3.2, /Alice.*8/s],
    ["show-split-brain", 3.3, /Stale\sreads/, 2.85, 2.9, /Bob.*read/is],
    ["show-split-brain", 3.3, /Not linearizable/, 2.85, 2.9, /Bob.*read/is],
    ["show-lww-merge", 3.29, /Lost\swrites/, 2.7, 3.28, /Alice.*5/s],
  ]) {
    await at(page, scenario, seconds);
    await score(page).getByRole("button", { name: figure }).click();
    await expect(page.getByRole("tabpanel")).toContainText(request);
    const time = await clock(page);
    expect(time > from && time < until, `${figure} leads to ${time} s`).toBe(true);
    await expect(score(page).getByRole("button", { name: figure }), "it has just happened").toBeVisible();
  }
});

test("where followers reject a read, Setup offers to forward it", { tag: "@rare" }, async ({ page }) => {
  await at(page, "own-cluster", 1.2);
  for (const name of ["Alice", "Bob"]) await page.getByRole("group", { name, exact: true }).getByLabel("Auto").uncheck();
  await expect(button(page, "Forward them")).toBeInViewport({ ratio: 1 });
  await button(page, "Forward them").click();
  await expect(button(page, "Forward them")).toHaveCount(0);
  await choose(page, node(page, "n1"), "Read");
  await playTo(page, 1.5);
  await expect(page.locator("#client-c1")).toHaveAccessibleName("Alice, Read, got 0");
});
