// CP, AP and the four PACELC classes on scripted scenarios: the same partition, and what each client is told.
import { fastForward } from "./clock.mjs";
import { at, choose as chooseEntry, clock, details, link, node, part, pause, play, playTo, skipQuestion } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const mode = (page, name) => page.getByRole("group", { name: "Trade-off" }).getByRole("button", { name: new RegExp(`^${name}`) });

/** Chooses one of the four classes in the Setup tab. */
async function choose(page, name) {
  await mode(page, "PACELC").click();
  const cell = page.getByRole("group", { name: "PACELC class" }).getByRole("button", { name });
  await cell.click();
  await expect(cell).toHaveAttribute("aria-pressed", "true");
}

/** The outcome of a client's last request, as it is read out: "Alice, Write 7, acknowledged". */
async function told(page, client) {
  const words = await page.locator(`#client-${client}`).getAttribute("aria-label");
  return words.replace(/^.*?, (Write|Read|Add)[^,]*, /, "");
}

const ANSWERED = /^(ok|acknowledged|got)\b/;

test("AP replays the same partition at once, and the minority is answered", async ({ page }) => {
  await page.goto("./?scenario=minority-cut");
  await page.locator("#to-question").click();
  await expect(page.locator("#question")).toContainText("Who is still served?");
  await expect.poll(() => told(page, "c1")).toMatch(/^waiting/);
  await skipQuestion(page);
  await pause(page);
  const before = await clock(page);
  await expect(mode(page, "CP")).toHaveAttribute("aria-pressed", "true");
  await mode(page, "AP").click();
  await expect(mode(page, "AP")).toHaveAttribute("aria-pressed", "true");
  await expect.poll(() => clock(page), "it begins before the cut").toBeLessThan(before);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut/);
  await expect.poll(() => told(page, "c1")).toMatch(ANSWERED);
});

test("after the switch, a story's verdict and its title no longer pass for those of the run", { tag: "@rare" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./?scenario=like-cassandra");
  await expect(page.locator("#story")).toContainText("cut off");
  await page.locator("#play").click();
  await fastForward(page, () => page.getByRole("button", { name: /Bob's/ }).click({ timeout: 60_000 }));
  await fastForward(page, () => expect(page.locator("#story")).toContainText("You were right", { timeout: 60_000 }));
  await mode(page, "CP").click();
  await expect(page).toHaveTitle(/^Like Cassandra at ONE \(changed\)/);
  await fastForward(page, () => expect(page.getByRole("link", { name: "Another run" })).toBeVisible({ timeout: 60_000 }));
  await expect(page.locator("#story")).toContainText(/No acknowledged write is lost.*Alice (got no response|had to wait)/);
  await expect(page.locator("#story")).not.toContainText(/is gone|You were right|You predicted/);
  await expect(page.locator("#notice"), "nothing moves the stage").toBeEmpty();
  await details(page, "All settings");
  await expect(page.locator("#stands-for")).toContainText("PC/EC");
  await mode(page, "AP").click();
  await expect(page.locator("#stands-for")).toContainText("PA/EL");
});

test("a story that ends cut after the switch can be mended, and then says what is lost", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=minority-cut");
  await skipQuestion(page);
  await mode(page, "AP").click();
  await expect(page).toHaveTitle(/\(changed\)/);
  expect(await page.locator("#story").textContent(), "what was lost before the story is no news").not.toContain("is gone");
  await fastForward(page, () => expect(page.locator("#story")).toContainText(/\d+ has yet to meet \d+/, { timeout: 60_000 }));
  await page.locator("#mend").click();
  await fastForward(page, () => expect(page.getByRole("link", { name: "Real databases" })).toBeVisible({ timeout: 60_000 }));
  await expect(page.locator("#story")).toContainText("Alice was always answered. Bob lost a write");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
});

test("a setting is a sentence that says where another value leads, and it does", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=like-cassandra");
  await skipQuestion(page);
  await details(page, "All settings");
  const writes = page.locator(".setting", { hasText: "A write waits for" });
  await expect(writes).toContainText("If set to 2 or 3, the class becomes PC/EL.");
  await expect(writes.getByText("How many replicas")).toBeHidden();
  await page.getByRole("button", { name: "In detail: Quorums" }).click();
  await expect(writes.getByText("How many replicas")).toBeVisible();
  await writes.getByRole("textbox").fill("2");
  await page.keyboard.press("Enter");
  await expect(page).toHaveTitle(/\(changed\)/);
  await page.locator("#measure-class").click();
  await expect(page.locator("#measured")).toContainText("Measured: PC/EL", { timeout: 120_000 });
});

/** Sends a request from a client's card or `through` a node, and returns its outcome without the latency. */
async function ask(page, name, client, request, through) {
  if (through) {
    await chooseEntry(page, node(page, through), request);
    await play(page);
  } else {
    await page.getByRole("group", { name, exact: true }).getByRole("button", { name: request, exact: true }).click();
  }
  const label = new RegExp(`, ${request}[^,]*, (?!waiting)`);
  await fastForward(page, () => expect(page.locator(`#client-${client}`)).toHaveAttribute("aria-label", label, { timeout: 40_000 }));
  await pause(page);
  return (await told(page, client)).replace(/ in \d+ ms.*|, cut off.*/, "");
}

// n1 and n2 are cut off with Alice, who writes 5 at once. Later Bob writes 7, and both read. Alice reads at n2, because
// a Raft leader confirms its leadership before a read even if followers answer at once.
const UNANSWERED = expect.stringMatching(/^(timed out|rejected)$/);
for (const [name, expected] of [
  ["PC/EC", [UNANSWERED, "ok", UNANSWERED, "got 7"]],
  // Local reads don't help a write.
  ["PC/EL", [UNANSWERED, "ok", "got 0, stale", "got 7"]],
  // The old primary acknowledges writes until its lease expires.
  ["PA/EC", ["ok", "ok", UNANSWERED, "got 7"]],
  ["PA/EL", ["ok", "ok", "got 5, stale", "got 7"]],
]) {
  test(`the four classes differ in who is answered in the same partition: ${name}`, { tag: "@rare" }, async ({ page }) => {
    await at(page, "playground", 0.9);
    for (const client of ["Alice", "Bob"]) await page.getByRole("group", { name: client, exact: true }).getByLabel("Auto").uncheck();
    await choose(page, name);
    await playTo(page, 3);
    await part(page, ["n1", "n2", "Alice"]);
    const outcomes = [await ask(page, "Alice", "c1", "Write")];
    await playTo(page, 12);
    outcomes.push(await ask(page, "Bob", "c2", "Write"));
    await playTo(page, (await clock(page)) + 1);
    outcomes.push(await ask(page, "Alice", "c1", "Read", "n2"), await ask(page, "Bob", "c2", "Read"));
    expect(outcomes).toEqual(expected);
    await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut/);
  });
}

test("two of the four stand beside each other, and the other one can be chosen", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 10);
  await details(page, "All settings");
  await page.getByRole("button", { name: "Second run" }).click();
  await page.getByRole("dialog").getByRole("button", { name: /^PA\/EL/ }).click();
  const other = page.getByLabel("Class of the second run");
  await expect(other).toHaveValue("PA/EL");
  await other.selectOption("PC/EL");
  await expect(other).toHaveValue("PC/EL");
  await expect(page.locator(".stages.two .label").first()).toHaveText(/^PC\/EC/);
});

test("the settings say what stands for a class, and measuring agrees", { tag: "@rare" }, async ({ page }) => {
  await at(page, "minority-cut", 1);
  await choose(page, "PA/EC");
  await details(page, "All settings");
  await expect(page.locator("#stands-for")).toContainText("PA/EC, by a primary with backups");
  await page.locator("#measure-class").click();
  await expect(page.locator("#measured")).toContainText("Measured: PA/EC", { timeout: 60_000 });
});

test("a refresh shows the old value, and with a session token one's own", { tag: "@rare" }, async ({ page }) => {
  await at(page, "refresh-shows-old", 2);
  expect(await told(page, "c1")).toBe("got 0, stale");
  await at(page, "refresh-with-token", 2);
  expect(await told(page, "c1")).toBe("got 1");
});
