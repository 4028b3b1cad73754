// Challenges, and the playground's search for failures.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { netsplit } from "./environment.mjs";
import { article } from "./host.mjs";
import { expect, overflow, test } from "./page.mjs";
import { sweep } from "./tags.mjs";

const SEARCH = { timeout: 90_000 };
const headline = (page) => page.getByRole("heading", { level: 1 });
const moves = (page) => page.locator(".moves li:not(.is-next) b");
const button = (page, name) => page.getByRole("button", { name, exact: true });

test.use({ contextOptions: { reducedMotion: "reduce" } });

/** Chooses an entry of a node's or a client's menu. */
async function choose(page, id, entry, press = "click") {
  await page.locator(`#${id}`)[press]();
  await page.getByRole("menuitem", { name: entry, exact: true })[press]();
}

async function solveRedis(page, press = "click") {
  await choose(page, "node-n1", "Isolate n1", press);
  await page.locator("#wait")[press]();
  await button(page, "Write")[press]();
  await button(page, "Heal all")[press]();
  await expect(headline(page)).toHaveText("Solved in 3 moves. That’s par.");
}

test("a challenge keeps an unfinished attempt, takes moves back, and counts as solved in the list", async ({ page }) => {
  await page.goto("./?page=challenges");
  await expect(page.locator(".total")).toContainText("0 of 20 solved");
  await page.getByRole("link", { name: /^Start/ }).click();
  await choose(page, "node-n2", "Crash");
  await page.reload();
  await expect(moves(page)).toHaveText(["Crash n2"]);
  await page.locator("#undo-move").click();
  await expect(moves(page)).toHaveCount(0);
  await solveRedis(page);
  await expect(page.locator(".ending")).toContainText("not the real product");
  expect(await findings(page)).toEqual([]);
  await page.goto("./?page=challenges");
  await expect(page.locator(".total")).toContainText("1 of 20 solved, 1 at par");
  expect(await findings(page)).toEqual([]);
});

test("somebody else's solution plays but doesn't count, and a broken link says what is wrong", async ({ page }) => {
  await page.goto("./?challenge=redis&version=1&moves=isolate-n1,wait,write-n1,heal,wait");
  await expect(button(page, "Try it yourself")).toBeVisible();
  await page.goto("./?challenge=redis&version=1&moves=heal");
  await expect(page.getByText(/Its attempt can’t be shown.*no partition to heal/i)).toBeVisible();
  await page.goto("./?page=challenges");
  await expect(page.locator(".total")).toContainText("0 of 20 solved");
});

test("a drag across a node's links isolates it, even during a partition, and across a single link is refused", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=redis");
  const centre = async (node) => {
    const box = await page.locator(`#node-${node} .hit`).boundingBox();
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  };
  const drag = async (from, to) => {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move(...to, { steps: 12 });
    await page.mouse.up();
  };
  const [n1, n2, n3] = [await centre("n1"), await centre("n2"), await centre("n3")];
  const x = (n1.x + n2.x) / 2;
  await drag([x, n2.y - 40], [x, n1.y]);
  await expect(page.getByText(/exactly two sides/)).toBeVisible();
  await drag([x, n2.y - 40], [x, n3.y + 40]);
  await expect(moves(page)).toHaveText(["Isolate n1"]);
  await choose(page, "node-n3", "Isolate n3");
  await expect(page.locator(".moves")).toContainText("The earlier partition ends.");
  await drag([x, n2.y - 40], [x, n3.y + 40]);
  await expect(moves(page)).toHaveText(["Isolate n1", "Isolate n3", "Isolate n1"]);
});

test("the partition dialog has two sides and no clients, and the panel says why a write isn't lost yet", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=redis");
  await button(page, "Partition…").click();
  await expect(page.getByRole("dialog").getByRole("radio")).toHaveCount(6);
  await button(page, "Partition the network").click();
  await page.locator("#wait").click();
  await button(page, "Write").click();
  await expect(page.locator(".is-next")).toContainText("doesn’t count as lost");
});

test("a client's form shows the node of its latest request, wherever that was made", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=cassandra-one&version=1&moves=write-n2");
  await expect(page.getByLabel("Write at")).toHaveValue("2");
  await page.getByLabel("Read at").selectOption("2");
  await choose(page, "node-n3", "Alice writes here");
  await expect(page.getByLabel("Write at")).toHaveValue("3");
  await expect(page.getByLabel("Read at")).toHaveValue("2");
  await choose(page, "node-n1", "Bob reads here");
  await expect(page.getByLabel("Read at")).toHaveValue("1");
});

test("a lock holder is paused from her menu", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=unfenced-lock");
  await choose(page, "client-c1", "Pause");
  await page.locator("#wait").click();
  await expect(page.getByText("Alice and Bob both believe that they hold the lock.").first()).toBeVisible();
  await choose(page, "client-c1", "Resume");
  await expect(headline(page)).toHaveText("Solved in 2 moves. That’s par.");
});

test("a defence must stop the search and keep the majority available", async ({ page }) => {
  test.slow();
  await page.goto("./?challenge=defend-quorums");
  const run = async (r, w) => {
    await page.getByLabel("A read waits for").selectOption(r);
    await page.getByLabel("A write waits for").selectOption(w);
    await page.locator("#run-search").click();
  };
  await run("1", "2");
  await expect(headline(page)).toHaveText("It serves a stale read in 3 moves.", SEARCH);
  await run("1", "3");
  await expect(headline(page)).toHaveText("One isolated node blocks all writes.", SEARCH);
  await run("2", "2");
  await expect(headline(page)).toContainText("That’s par.", SEARCH);
  await expect(page.getByRole("heading", { name: /^The attack now fails/ })).toBeVisible();
  await expect(moves(page).first()).toHaveText(/^Isolate/);
  await expect(page.getByLabel("Hinted handoff")).toHaveCount(1);
});

test("a defence that is won at the first try replays the attack on the original settings", { tag: "@rare" }, async ({ page }) => {
  test.slow();
  await page.goto("./?challenge=defend-postgresql&version=1&changes=wait_for_replica_count=1");
  await expect(page.getByRole("heading", { name: "The attack now fails: Alice’s write is never acknowledged." })).toBeVisible(SEARCH);
  await expect(page.locator(".stepping")).toContainText("Move 3 of 3");
});

test("a length that no search has proven is called the best known", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=challenges");
  await expect(page.locator(".card", { hasText: "leases in memory" })).toContainText("Best known: 6 moves");
  await page.goto("./?challenge=raft-lease-restart");
  await expect(page.locator(".tally")).toContainText("best known 6");
});

test("a defence explains each option, and names the longer attacks that it has survived", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=defend-leases");
  await page.getByText("What these settings do").click();
  await expect(page.locator("dd", { hasText: /^read-index: / }).first()).toBeVisible();
  await page.locator(".offers label", { hasText: "read-index" }).locator("select").selectOption("read_index");
  await page.locator("#run-search").click();
  await expect(page.getByText(/up to 3 moves, or in 2 known longer attacks/)).toBeVisible(SEARCH);
});

test("a challenge is handed in as homework, and graded", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?challenge=redis&homework=1");
  await page.locator("#name").fill("Zoë Müller");
  await page.keyboard.press("Enter");
  await solveRedis(page);
  await button(page, "Hand in").last().click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-homework").click()]);
  const [file, grades] = ["homework.txt", "grades.csv"].map((name) => test.info().outputPath(name));
  await download.saveAs(file);
  expect(spawnSync(netsplit(), ["grade", file, "--out", grades]).status).toBe(0);
  expect(readFileSync(grades, "utf8").split("\r\n")[1]).toMatch(/^Zoë Müller,,,2,1,1,/);
});

for (const mode of ["lesson", "present"]) {
  test(`a challenge is played in a frame, with mode=${mode}`, { tag: "@rare" }, async ({ page }) => {
    const site = await article(page, `challenge=cassandra-one&mode=${mode}&motion=reduce`);
    await choose(site.frame, "node-n1", "Isolate n1");
    await site.frame.locator("#wait").click();
    await choose(site.frame, "node-n1", "Alice writes here");
    await choose(site.frame, "node-n2", "Bob reads here");
    await expect(site.frame.getByText("Solved in 3 moves. That’s par.").first()).toBeVisible();
    await site.stop();
  });
}

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("a challenge opens with its description, and is solved by tapping", { tag: "@rare" }, async ({ page }) => {
    await page.goto("./?challenge=redis");
    await expect(page.locator("#step-title")).toBeInViewport();
    await solveRedis(page, "tap");
    expect(await overflow(page)).toBe(0);
  });
});

test("Failures plays what it finds, and searches again with the setting that prevents it", async ({ page }) => {
  test.slow();
  await page.goto("./");
  await page.getByLabel("Protocol or database").selectOption({ label: "MySQL, semi-synchronous" });
  await page.locator("#tab-failures").click();
  await button(page, "Search for a lost write").click();
  await expect(headline(page)).toHaveText("MySQL loses an acknowledged write in 3 moves.", SEARCH);
  await expect(page.locator(".failures")).toContainText("not the real product");
  await expect(page.locator(".rivalry-stamp")).toHaveText(/Lost write\s*only n1 had it/);
  await expect(page.locator(".node-tag")).toHaveText(["was 1", /3\s*Healed/]);
  await expect(page.locator(".scoreboard")).toContainText("Write lost");
  await expect(page.locator(".remedy")).toContainText("Never fall back to asynchronous", SEARCH);
  expect(await findings(page)).toEqual([]);
  await button(page, "Change it and search again").click();
  await expect(page.locator(".failures")).toContainText(/With “Never fall back to asynchronous”: No lost write in [\d,]+ sequences of up to 3 moves/, SEARCH);
  await page.getByRole("button", { name: /^Keep searching/ }).click();
  await button(page, "Stop").click();
  await expect(page.locator(".failures")).toContainText("The search of 4 moves is unfinished.");
});

const FAILING = ["mysql", "redis", "postgresql", "mongodb-w1", "kafka-acks-1", "cassandra-quorum", "cassandra", "dynamo", "etcd-serializable", "spanner"];
const inSweep = sweep(FAILING, ["mysql"]);
for (const system of FAILING) {
  test(`the links of \`netsplit find --system ${system}\` show their failures`, inSweep(system), async ({ page }) => {
    test.slow();
    const { searches } = JSON.parse(spawnSync(netsplit(), ["find", "--system", system, "--json"]).stdout);
    const found = searches.filter((it) => it.failure);
    expect(found.length).toBeGreaterThan(0);
    for (const { goal, failure } of found) {
      await page.goto("about:blank");
      await page.goto(`./${failure.link}`);
      await expect(page.locator(".scoreboard")).toContainText(goal === "lost_write" ? /1\s*Lost\s+write/ : /1\s*Stale\s+read/);
    }
  });
}
