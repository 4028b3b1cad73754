// The user as the network: held messages by mouse, touch and keyboard, in Paxos and in the playground.
import { findings } from "./axe.mjs";
import { open } from "./desk.mjs";
import { next, settled } from "./lesson.mjs";
import { expect, overflow, test } from "./page.mjs";

const headline = (page) => page.getByRole("heading", { level: 1 });
const waiting = (page, from, to) => page.getByRole("button", { name: new RegExp(`waiting from ${from} to ${to}$`) });

/** Delivers the oldest message on each of these links, such as "n5 n2". */
async function deliver(page, links, press = "click") {
  for (const link of links) {
    await waiting(page, ...link.split(" ")).first()[press]();
    // A label that stands for several messages opens their list.
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const listed = page.getByRole("button", { name: "Deliver", exact: true });
    if (await listed.count()) await listed.first()[press]();
  }
}

test("a proposer adopts the value that a promise reports, and proposes its own if none does", async ({ page }) => {
  await page.goto("./?lesson=paxos&step=adopt");
  await settled(page);
  await deliver(page, ["n5 n1", "n5 n3", "n1 n5", "n3 n5"]);
  await expect(headline(page)).toHaveText("Proposer 2 proposed Y in ballot 2.");
  await expect(next(page)).toHaveAttribute("aria-disabled", "true");
  await page.getByRole("button", { name: "Undo" }).click();
  await deliver(page, ["n5 n2", "n2 n5"]);
  await expect(headline(page)).toHaveText("Proposer 2 wanted Y, but must propose X.");
  await expect(page.locator(".reached")).toBeVisible();
});

test("one click delivers a message", async ({ page }) => {
  await page.goto("./?lesson=paxos");
  await settled(page);
  await waiting(page, "n4", "n1").click();
  await expect(waiting(page, "n1", "n4")).toHaveText("promise 1");
});

test("the keyboard drops one message and delivers others, and the focus follows the replies", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=paxos");
  await settled(page);
  await waiting(page, "n4", "n3").press("Delete");
  await expect(page.getByRole("button", { name: "Deliver", exact: true })).toBeFocused();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(waiting(page, "n4", "n3")).toHaveCount(0);
  for (const [from, to] of [["n4", "n2"], ["n2", "n4"], ["n4", "n1"], ["n1", "n4"]]) {
    await expect(waiting(page, from, to)).toBeFocused();
    await page.keyboard.press("Enter");
  }
  await expect(page.locator(".reached")).toBeVisible();
});

test.describe(() => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test("a finger breaks agreement once promises are ignored", { tag: "@rare" }, async ({ page }) => {
    await page.goto("./?lesson=paxos&step=break");
    await settled(page);
    await deliver(page, ["n5 n2", "n5 n3", "n2 n5", "n3 n5", "n4 n1", "n4 n2", "n5 n2", "n5 n3"], "tap");
    await expect(headline(page)).toHaveText("Both X and Y have been chosen.");
    expect(await overflow(page)).toBe(0);
  });
});

test("a learner who has dropped too many messages is told so", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?lesson=paxos");
  await settled(page);
  for (const to of ["n1", "n2", "n3"]) {
    await waiting(page, "n4", to).click(to === "n1" ? { delay: 1_500 } : { button: "right" });
    await page.getByRole("button", { name: "Drop", exact: true }).click();
    await expect(headline(page)).toHaveText("A message was lost.");
  }
  await expect(page.getByText("No messages are left to deliver.")).toBeVisible();
});

test("a link of the playground holds its messages, and a share link brings them back", async ({ page }) => {
  await open(page);
  await page.locator("#link-n1-n2").press("Enter");
  await page.getByRole("menuitem", { name: "Hold messages" }).click();
  await expect(waiting(page, "n1", "n2").first()).toBeVisible();
  await page.getByRole("button", { name: "Share" }).click();
  const names = () => page.locator(".held .label").evaluateAll((all) => all.map((label) => label.ariaLabel));
  const [address, before] = [await page.getByRole("dialog").getByRole("textbox").first().inputValue(), await names()];
  await page.goto("about:blank");
  await page.goto(address);
  await expect.poll(names).toEqual(before);
  await page.getByRole("button", { name: "Stop holding" }).click();
  await expect(page.locator(".held")).toHaveCount(0);
});
