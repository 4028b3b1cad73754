// The databases that people know: the question after the first story, the page of all of them, one under a cut, and two side by side.
import { fastForward } from "./clock.mjs";
import { open, skipQuestion } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const told = (page) => page.locator("#story .happened");

/** Opens a database under its cut, bets on nothing, and waits for what came of it. */
async function cut(page, query) {
  await open(page, query);
  await fastForward(page, () => page.locator("#just-go-on").click({ timeout: 30_000 }));
}

test("a database is found by what people call it, and says who was told ok and why it is gone", async ({ page }) => {
  await cut(page, "?system=pg");
  await expect(page).toHaveTitle(/^PostgreSQL with Patroni in a partition/);
  await expect(page.locator(".protocol-menu")).toContainText("Patroni promotes a standby");
  await fastForward(page, () => expect(told(page)).toHaveText("Alice's write was acknowledged, but it was lost.", { timeout: 40_000 }));
  await expect(page.locator("#story .matters")).toContainText("n1 acknowledged prices that no standby had");
  await expect(page.getByRole("link", { name: "Try synchronous_mode = on" })).toBeVisible();
  await expect(page.getByRole("link", { name: "All databases" })).toBeVisible();
});

test("the setting that matters runs beside it, with what it saves and costs", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?system=redis&beside=redis-min-replicas");
  await expect(page.locator(".stages .label")).toHaveText([/^min-replicas-to-write = 0/, /^min-replicas-to-write = 1/]);
  await fastForward(page, () => expect(page.locator(".remedy.over")).toContainText("With no replica in reach, all writes fail.", { timeout: 60_000 }));
  const lost = "acknowledged, later lost";
  const outcomes = page.locator(".ledger li").filter({ hasText: "Alice" }).locator("b");
  await expect(outcomes).toHaveText([lost, lost, lost, lost, "rejected", "rejected"]);
});

test("a setting of reads shows in a read, and has its price in milliseconds", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?system=dynamodb&beside=dynamodb-strong");
  await fastForward(page, () => expect(page.locator(".remedy.over")).toContainText(/a read takes [\d.]+ ms in this model/, { timeout: 60_000 }));
  await expect(page.locator(".ledger li:last-child b")).toHaveText([/6, stale$/, "rejected"]);
});

test("frames and lessons take a database", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?embed=1&system=redis&beside=etcd");
  await expect(page.locator(".stages .label")).toHaveText([/^Redis/, /^etcd/]);
  await expect(page.locator("#notice")).toHaveText("");
  await open(page, "?lesson=zombie-leader&step=5&system=redis");
  await page.getByRole("button", { name: "This run on Redis" }).click();
  await expect(page.locator("#node-n1")).toHaveAccessibleName(/primary/);
  await expect(page.locator("#client-c1")).toHaveAccessibleName(/acknowledged/);
  await page.getByRole("button", { name: "Back to the lesson" }).click();
  await expect(page.locator("#client-c1")).toHaveAccessibleName(/timed out/);
});

test("the list opens with a strip for each recorded database, whose switch changes the recording", async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => request.url().endsWith(".jsonl") && fetched.push(request.url()));
  await page.goto("./?page=databases");
  await expect(page.locator(".strip")).toHaveCount(6);
  const redis = page.getByRole("group", { name: "Redis" });
  const promised = await redis.locator(".strip-setting b").innerText();
  await expect(redis.locator(".strip-lost")).not.toHaveText(promised);
  await redis.getByRole("button", { name: "1" }).click();
  await expect(redis.locator(".strip-lost")).toHaveText(promised);
  await expect(redis.getByRole("img").first()).toHaveAccessibleName(/^Alice: acknowledged, lost from 0 s, rejected from/);
  expect(fetched).toEqual([]);
  await redis.getByRole("link").click();
  await expect(page).toHaveTitle(/^Redis with min-replicas-to-write, recorded/, { timeout: 30_000 });
  await expect(page.getByRole("row", { name: "Acknowledged, then lost" }).getByRole("cell").last()).toHaveText(promised.split(" ")[0]);
});

test("a database without a recording opens in the same layout, and leads on to the playground", async ({ page }) => {
  await page.goto("./?page=databases");
  await page.getByRole("table").getByRole("link", { name: "Cassandra", exact: true }).click();
  await expect(page.locator(".replay-run h2")).toHaveText(["Simulated"], { timeout: 30_000 });
  await expect(page.getByRole("button", { name: "Real recording" })).toHaveCount(0);
  await page.getByRole("slider").fill("30");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Both sides acknowledge writes.");
  await page.getByRole("link", { name: "Try the simulated cluster yourself" }).click();
  await expect(page).toHaveTitle(/^Cassandra at ONE in a partition/, { timeout: 30_000 });
});

test("the page of all databases finds yours, and shows what a cut does to it", async ({ page }) => {
  await page.goto("./?page=databases");
  const rows = page.getByRole("row");
  await expect(page.getByRole("link", { name: "Redis", exact: true }).first()).toBeVisible();
  await expect(rows.filter({ hasText: "MongoDB" })).toContainText(/PC\/EC CP for writes\s*Checked against MongoDB \d/);
  await expect(rows.filter({ hasText: "Kafka" })).toContainText("From the manual");
  await page.getByRole("button", { name: "+1 variant of MongoDB" }).click();
  await expect(rows.filter({ hasText: "MongoDB with w: 1" })).toContainText("Writes acknowledged for 10 s, then rejected");
  const classes = page.getByRole("group", { name: "PACELC class" });
  await classes.getByRole("button", { name: "PA/EC" }).click();
  await expect(rows.filter({ hasText: "MySQL" })).toContainText(/semi-synchronous.*PA\/EC not CP or AP/);
  await expect(rows.filter({ hasText: "MongoDB" })).toContainText("w: 1");
  await expect(rows.filter({ hasText: "Redis" })).toHaveCount(0);
  await classes.getByRole("button", { name: "All" }).click();
  await page.getByRole("searchbox").fill("mongo");
  await expect(page.locator("#results a").first()).toHaveAttribute("href", "?system=mongodb");
  await expect(rows).toHaveCount(0);
  await page.getByRole("searchbox").fill("nosuchthing");
  await expect(page.locator("#results")).toContainText("Nothing found");
});

test("the models are grouped by kind, and one card shows the chosen configuration", async ({ page }) => {
  await page.goto("./?page=databases");
  const card = page.getByRole("article");
  await expect(card).toContainText("Patroni promotes a standby");
  await page.getByRole("group", { name: "Coordination and messaging" }).getByRole("button", { name: "Kafka" }).click();
  await expect(card).toContainText(/in-sync replicas.*Sources.*Limits of the model.*Redpanda/s);
  await card.getByRole("button", { name: "acks=1" }).click();
  await expect(card.getByRole("link", { name: "Try it yourself" })).toHaveAttribute("href", "?system=kafka-acks-1");
});

test("a database that is not there says so, and a scenario runs on one that is", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?system=nosuchthing");
  await expect(page.getByRole("main")).toContainText("There is no database “nosuchthing”");
  await open(page, "?scenario=minority-cut&system=etcd");
  await expect(page).toHaveTitle(/on etcd/);
  await skipQuestion(page);
  await expect(page.getByRole("combobox", { name: "Protocol or database" })).toHaveValue("etcd");
});

test("questions in people's own words find what answers them", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=explore");
  await page.getByRole("searchbox").fill("is mongodb cp or ap");
  await expect(page.locator("#results a").first()).toHaveAttribute("href", "?system=mongodb");
});

test("the protocol menu leads to another database, with its own name and story", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?system=pg");
  await skipQuestion(page);
  await page.getByRole("combobox", { name: "Protocol or database" }).selectOption("ZooKeeper (Zab)");
  await expect(page).toHaveTitle(/^ZooKeeper \(Zab\) in a partition/);
});

test("ZooKeeper is listed on Zab, and its released addresses still open", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=databases");
  await expect(page.locator('a[href$="system=zookeeper-zab"]').first()).toBeVisible();
  await expect(page.locator('a[href$="system=zookeeper"]')).toHaveCount(0);
  await page.getByRole("table").getByRole("link", { name: "ZooKeeper", exact: true }).click();
  await expect(page).toHaveTitle(/^ZooKeeper \(Zab\), recorded in a partition/);
  await page.goto("./?page=recording&system=zookeeper");
  await expect(page).toHaveTitle(/^ZooKeeper, recorded in a partition/);
  await open(page, "?system=zk");
  await expect(page).toHaveTitle(/^ZooKeeper in a partition/);
});
