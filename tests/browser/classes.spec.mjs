// The four classes of PACELC: one sentence with a switch, another one in the settings, and what each person is told.
import { fastForward } from "./clock.mjs";
import { at, clock, details, link } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const half = (page, name) => page.locator("#panel .classes").getByRole("button", { name, exact: true });

/** Chooses words of the two sentences in the settings. */
async function choose(page, ...words) {
  await details(page, "All settings");
  for (const word of words) {
    if ((await half(page, word).getAttribute("aria-pressed")) === "true") continue;
    await half(page, word).click();
    await expect(half(page, word)).toHaveAttribute("aria-pressed", "true");
    await expect(page.locator(".classes.busy")).toHaveCount(0);
  }
}

/** What somebody was told last, as it is read out: "Alice, sets the price to 7, ok". */
async function told(page, client) {
  const words = await page.locator(`#client-${client}`).getAttribute("aria-label");
  return words.split(", ").slice(2).join(", ");
}

const ANSWERED = /^(ok|\d+)\b/;

test("the switch in the title takes the same cut again at once, and the cut-off side fares otherwise", async ({ page }) => {
  await page.goto("./?scenario=minority-cut");
  await page.locator("#skip").click();
  await fastForward(page, () => expect(page.locator("#story")).toContainText("Who still gets an answer?"));
  await expect(page.getByRole("button", { name: /^Alice, .*, …/ })).toBeVisible();
  const before = await clock(page);
  const lever = page.locator(".lever").getByRole("group", { name: "A server that is cut off" });
  await expect(lever.getByRole("button", { name: "refuses" })).toHaveAttribute("aria-pressed", "true");
  await lever.getByRole("button", { name: "answers" }).click();
  await expect(lever.getByRole("button", { name: "answers" })).toHaveAttribute("aria-pressed", "true");
  await expect.poll(() => clock(page), "it begins before the cut").toBeLessThan(before);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await expect(link(page, "n1", "n3")).toHaveAttribute("aria-label", /cut/);
  await expect(page.getByRole("button", { name: /^Alice, .*, (ok|\d+)/ })).toBeVisible();
});

test("after the switch, a story's verdict and its title no longer pass for those of the run", { tag: "@rare" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./?scenario=like-cassandra");
  await expect(page.locator("#story")).toContainText("cut off");
  await page.locator("#play").click();
  await fastForward(page, () => page.getByRole("button", { name: /Bob's/ }).click({ timeout: 60_000 }));
  await fastForward(page, () => expect(page.locator("#story")).toContainText("You were right", { timeout: 60_000 }));
  await page.locator(".lever").getByRole("button", { name: "refuses" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Like Cassandra at ONE (changed)");
  await fastForward(page, () => expect(page.getByRole("link", { name: "Another run" })).toBeVisible({ timeout: 60_000 }));
  await expect(page.locator("#story")).toContainText(/Nothing that was confirmed is lost.*Alice (got no answer|had to wait)/);
  await expect(page.locator("#story")).not.toContainText(/is gone|You were right|You said/);
  await expect(page.locator("#notice"), "nothing moves the stage").toBeEmpty();
  await details(page, "All settings");
  await expect(page.locator("#stands-for")).toContainText("PC/EC");
  await page.locator(".lever").getByRole("button", { name: "answers" }).click();
  await expect(page.locator("#stands-for")).toContainText("PA/EL");
});

test("a story that ends cut after the switch can be mended, and then says what is lost", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=minority-cut");
  await page.locator("#skip").click();
  await page.locator(".lever").getByRole("button", { name: "answers" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("(changed)");
  expect(await page.locator("#story").textContent(), "what was lost before the story is no news").not.toContain("is gone");
  await fastForward(page, () => expect(page.locator("#story")).toContainText("57 has yet to meet 64", { timeout: 60_000 }));
  await page.locator("#mend").click();
  await fastForward(page, () => expect(page.getByRole("link", { name: "Real databases" })).toBeVisible({ timeout: 60_000 }));
  await expect(page.locator("#story")).toContainText("Alice lost a change");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
});

test("a setting is a sentence that says where another value leads, and it does", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?scenario=like-cassandra");
  await details(page, "All settings");
  const writes = page.locator(".setting", { hasText: "A write waits for" });
  await expect(writes).toContainText("If set to 2 or 3, the system refuses during a cut and otherwise is fast (PC/EL).");
  await expect(writes.getByText("How many replicas")).toBeHidden();
  await page.getByRole("button", { name: "In detail: Quorums" }).click();
  await expect(writes.getByText("How many replicas")).toBeVisible();
  await writes.getByRole("textbox").fill("2");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("(changed)");
  await page.locator("#measure-class").click();
  await expect(page.locator("#measured")).toContainText("Measured: PC/EL", { timeout: 120_000 });
});

test("all four classes live the same cut, and differ in who is answered", { tag: "@rare" }, async ({ page }) => {
  // n1 and n2 are cut off with Alice since 5 s.
  await at(page, "minority-cut", 10);
  await choose(page, "refuses", "waits");
  expect(await told(page, "c1")).not.toMatch(ANSWERED);
  expect(await told(page, "c2")).toMatch(ANSWERED);
  for (const words of [["answers", "waits"], ["answers", "is fast"]]) {
    await choose(page, ...words);
    for (const client of ["c1", "c2"]) expect(await told(page, client), words.join()).toMatch(ANSWERED);
  }
  // Here the primary is on Alice's side, so Bob's writes wait, and his reads are answered.
  await choose(page, "refuses", "is fast");
  expect(await told(page, "c1")).toMatch(ANSWERED);
  await expect(page.locator(".link.cut")).not.toHaveCount(0);
});

test("two of the four stand beside each other, and the other one can be chosen", async ({ page }) => {
  await at(page, "minority-cut", 10);
  await details(page, "All settings");
  await half(page, "PC/EC · compare").click();
  const other = page.getByLabel("Class of the run on the right");
  await expect(other).toHaveValue("PA/EL");
  await other.selectOption("PC/EL");
  await expect(other).toHaveValue("PC/EL");
  await expect(page.locator(".stages.two .label").first()).toHaveText(/^PC\/EC/);
});

test("the settings say what stands for a class, and measuring agrees", async ({ page }) => {
  await at(page, "minority-cut", 1);
  await choose(page, "answers", "waits");
  await expect(page.locator("#stands-for")).toContainText("PA/EC, by leaderless replication: N = 3, R = 2, W = 2");
  await page.locator("#measure-class").click();
  await expect(page.locator("#measured")).toContainText("Measured: PA/EC", { timeout: 60_000 });
  await expect(page.locator(".class-map .here")).toHaveText(/PA\/EC/);
});

test("a refresh shows the old value, and with a session token one's own", { tag: "@rare" }, async ({ page }) => {
  await at(page, "refresh-shows-old", 2);
  expect(await told(page, "c1")).toBe("0, old");
  await at(page, "refresh-with-token", 2);
  expect(await told(page, "c1")).toBe("1");
});
