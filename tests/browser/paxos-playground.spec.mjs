// Paxos and the diagrams, chosen in the playground's protocol menu.
import { at, details, open } from "./desk.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

const menu = (page) => page.getByRole("combobox", { name: "Protocol or database" });
const headline = (page) => page.getByRole("heading", { level: 1 });

/** Opens the playground with a cluster of the user's own, and then chooses a protocol. */
async function choose(page, protocol) {
  await open(page);
  await page.getByRole("button", { name: "More nodes" }).click();
  await expect(page.locator("#node-n6")).toBeVisible();
  await menu(page).selectOption(protocol);
  await expect(page.locator("#node-n6")).toHaveCount(0);
}

const WAYS_BACK = {
  "the menu": (page) => menu(page).selectOption("Raft"),
  "another protocol": (page) => menu(page).selectOption("Leaderless"),
  Undo: (page) => page.getByRole("button", { name: "Undo" }).click(),
  Back: (page) => page.goBack(),
};

for (const protocol of ["Paxos", "Logical clocks"]) {
  for (const [way, goBack] of Object.entries(WAYS_BACK)) {
    test(`${protocol} stays in the playground, and ${way} returns to the cluster`, rareUnless(protocol === "Paxos" && way === "the menu"), async ({ page }) => {
      await choose(page, protocol);
      await expect(page.locator("nav [aria-current]")).toHaveText("Playground");
      await expect(page.getByRole("button", { name: "Reset" })).toBeVisible();
      await expect(menu(page)).toHaveValue(protocol);
      await goBack(page);
      await expect(page.locator("#node-n6")).toBeVisible();
      await expect(menu(page)).toHaveValue(way === "another protocol" ? "Leaderless" : "Raft");
    });
  }
}

test("the scoreboard of Paxos counts chosen values", { tag: "@rare" }, async ({ page }) => {
  await choose(page, "Paxos");
  const score = page.getByRole("region", { name: "Scoreboard" });
  await expect(score).toContainText(/Agreement holds.*2\s+Ballots.*0\s+Values\s+chosen/s);
  await page.getByRole("button", { name: "Stop holding" }).click();
  await expect(score).toContainText(/1\s+Values\s+chosen/, { timeout: 30_000 });
});

test("a proposal shows its prepares while the run is paused", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=paxos");
  await page.locator("#node-n4").press("Enter");
  await page.getByRole("menuitem", { name: /^Propose/ }).click();
  await expect(headline(page)).toHaveText("Proposer 1 started ballot 3.");
});

test("a number of nodes that Paxos can't run on is refused beside its field", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=paxos");
  await details(page, "All settings");
  await page.locator("#set-nodes").fill("3");
  await page.keyboard.press("Enter");
  await expect(page.locator(".all-settings .wrong")).toContainText("at least one node to be a proposer");
});

test("the open menu shows all its groups, and its keys aren't the playground's", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  const option = (group, name) => menu(page).locator(`optgroup[label^="${group}"] option`, { hasText: name });
  await option("Algorithms", "Two generals").waitFor({ state: "attached" });
  await option("Coordination", "Kubernetes").waitFor({ state: "attached" });
  await menu(page).click();
  for (const it of await menu(page).locator("option").all()) await expect(it).toBeInViewport({ ratio: 0.99 });
  await expect(option("Consensus", /^Raft$/)).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Space");
  await expect(menu(page)).toHaveValue("Multi-Paxos");
});

test("a typed value is proposed to five acceptors, and a prepare can be duplicated", async ({ page }) => {
  await open(page, "?scenario=paxos");
  await details(page, "All settings");
  await page.locator("#set-nodes").fill("7");
  await page.keyboard.press("Enter");
  await expect(page.locator("#node-n7")).toBeVisible();
  await page.locator("#set-acceptors").fill("5");
  await page.keyboard.press("Enter");
  await expect(page.locator("#node-n6")).toHaveAccessibleName(/Proposer 1/i);
  await page.locator("#node-n6").press("Enter");
  await page.getByRole("textbox", { name: "Value" }).fill("Z");
  await page.getByRole("menuitem", { name: /^Propose/ }).click();
  await expect(headline(page)).toHaveText("Proposer 1 started ballot 3.");
  await expect(page.locator(".node-card").filter({ hasText: "Proposer 1" })).toContainText("Z");
  const waiting = page.getByRole("button", { name: /waiting from n7 to n1/ });
  await waiting.press("Delete");
  await page.getByRole("button", { name: "Duplicate" }).click();
  await expect(page.locator("#spoken")).toContainText("Duplicated prepare 2 from n7 to n1.");
});

test("a node starts late, and a follower's timer is fired, from their menus", async ({ page }) => {
  const choose = async (node, name) => {
    await page.locator(node).press("Enter");
    await page.getByRole("menuitem", { name, exact: true }).click();
  };
  // At a fixed moment, because the leader's next message turns n5 back into a follower.
  await at(page, "home", 1.5);
  await choose("#node-n5", "Start late");
  await expect(page.locator("#node-n5")).toHaveAccessibleName(/not started/);
  await choose("#node-n5", "Start");
  await expect(page.locator("#node-n5")).toHaveAccessibleName(/follower/);
  await choose("#node-n5", "Fire election timer");
  await expect(page.locator("#node-n5")).toHaveAccessibleName(/candidate|pre-vote|leader/);
});

test("at 0 s, the inspector starts a node late", { tag: "@rare" }, async ({ page }) => {
  await at(page, "home", 0);
  await page.locator("#node-n5").click();
  const faults = page.getByRole("group", { name: "Faults of n5" });
  await faults.getByRole("button", { name: "Start late" }).click();
  await expect(page.locator("#node-n5")).toHaveAccessibleName(/not started/);
});
