// Quorums, split brain, zombie leaders and merges, each made by hand from the bare address and found drawn and named.
import { at, mend, open, part, play } from "./desk.mjs";
import { expect, test } from "./page.mjs";

const SLOW = { timeout: 30_000 };
const card = (page, name) => page.getByRole("group", { name, exact: true });
const drawn = (page, selector) => page.locator(`.mechanisms ${selector}`);
const spoken = (page) => drawn(page, "> .unseen");

/** Opens the playground, and stops its automatic traffic once a value has been written. */
async function quietPlayground(page) {
  await open(page);
  await expect(page.locator("#client-c1")).toHaveAccessibleName(/acknowledged/, SLOW);
  await expect(drawn(page, "> *")).toHaveCount(0);
  for (const name of ["Alice", "Bob"]) await card(page, name).getByLabel("Auto").uncheck();
}

async function send(page, name, value) {
  await card(page, name).getByLabel("Value").fill(String(value));
  await card(page, name).getByRole("button", { name: /^(Write|Add)$/ }).click();
}

async function cutOffAlice(page) {
  // An automatic add that is still on its way would count towards one side.
  const values = async () => new Set(await page.locator("[data-node] .value").allTextContents()).size;
  for (const client of ["c1", "c2"]) await expect(page.locator(`#client-${client}`)).not.toHaveAccessibleName(/waiting/, SLOW);
  await expect.poll(values, SLOW).toBe(1);
  await part(page, ["n1", "n2", "Alice"]);
  await play(page);
}

/** Lets both clients change the value on their own side of a partition, and heals it. */
async function diverge(page) {
  await cutOffAlice(page);
  await send(page, "Alice", 50);
  await expect(page.locator("#client-c1")).toHaveAccessibleName(/ 50, acknowledged/, SLOW);
  await send(page, "Bob", 30);
  await expect(page.locator("#client-c2")).toHaveAccessibleName(/ 30, acknowledged/, SLOW);
  await expect(drawn(page, ".merge-card")).toHaveCount(0);
  // The run is playing. Pressing Play after this could resume it from its pause at the merge, which removes the card.
  await mend(page);
}

test("screen readers hear the count of a write that is made by hand", async ({ page }) => {
  await quietPlayground(page);
  await send(page, "Alice", 99);
  await expect(spoken(page)).toContainText(/Tally at n1.*Committed at 3 of 5.*\+99 is acknowledged/, SLOW);
});

test("a leader that is cut off becomes a zombie, which is no split brain", async ({ page }) => {
  await quietPlayground(page);
  await cutOffAlice(page);
  await send(page, "Alice", 99);
  await expect(drawn(page, ".side-tally .strong")).toHaveText(["3 of 5: quorum", "2 of 5: no quorum"]);
  await expect(page.locator(".ground").getByText("Zombie leader")).toBeVisible(SLOW);
  await expect(drawn(page, ".rivalry-stamp, .node-log")).toHaveCount(0);
  // The run is playing, and pauses by itself at the step-down. Pressing Play could skip that.
  await mend(page);
  await expect(drawn(page, ".step-down-logs .struck")).toHaveText(["+99"], SLOW);
  await expect(page.locator(".ground").getByText("Zombie leader")).toHaveCount(0);
});

test("split brain is stamped once two primaries have both acknowledged a write", { tag: "@rare" }, async ({ page }) => {
  await quietPlayground(page);
  await page.getByLabel("Protocol or database").selectOption({ label: "Primary/backup" });
  await page.getByLabel("Fence the old primary").uncheck();
  await cutOffAlice(page);
  await send(page, "Alice", 99);
  await expect(drawn(page, ".side-tally").filter({ hasText: "so writes can be lost" })).toBeVisible(SLOW);
  await expect(drawn(page, ".side-note").filter({ hasText: "n1 doesn’t know it was replaced" })).toBeVisible(SLOW);
  await expect(drawn(page, ".rivalry-stamp")).toHaveCount(0);
  await send(page, "Bob", 77);
  await expect(drawn(page, ".rivalry-stamp")).toHaveText(/^Split brain/, SLOW);
  await expect(drawn(page, ".side-tally").filter({ hasText: "Needs no quorum" })).toHaveCount(2);
});

test("last writer wins compares two timestamps and strikes out the earlier version", { tag: "@rare" }, async ({ page }) => {
  await quietPlayground(page);
  await page.getByRole("button", { name: /^AP/ }).click();
  await page.getByRole("button", { name: "LWW", exact: true }).click();
  await diverge(page);
  const merge = drawn(page, ".merge-card");
  await expect(merge).toContainText("compares the timestamps", SLOW);
  await expect(merge.locator(".version.loser")).toContainText(/Alice.*Discarded/, SLOW);
  const [alice, bob] = await merge.locator(".timestamp").allTextContents();
  expect(alice).toMatch(/^12:\d\d:\d\d\.\d{3}$/);
  expect(alice < bob, `${alice} is before ${bob}`).toBe(true);
  await expect(page.locator("#play"), "the run pauses after the working").toHaveAttribute("aria-label", "Play", SLOW);
  await expect(drawn(page, ".side-tally")).toHaveCount(0);
  await send(page, "Bob", 1);
  await expect(merge).toHaveCount(0);
});

test("a counter merges by the maximum of each replica's count", { tag: "@rare" }, async ({ page }) => {
  await quietPlayground(page);
  await page.getByRole("button", { name: /^AP/ }).click();
  await page.getByRole("button", { name: "CRDT", exact: true }).click();
  await diverge(page);
  const merge = drawn(page, ".merge-card");
  await expect(merge).toContainText("takes each column’s maximum", SLOW);
  const [, before, total] = (await spoken(page).textContent()).match(/(\d+) \+ 50 \+ 30 = (\d+)/);
  await expect(merge.locator(".sum:not(.returned)")).toHaveText(total);
  expect(Number(total)).toBe(Number(before) + 80);
  await expect(page.locator("#node-n2")).toHaveAccessibleName(new RegExp(`= ${total}`), SLOW);
  const [seenByAlice, seenByBob] = [...(await spoken(page).textContent()).matchAll(/n4 counts (\d+)/g)].map((it) => Number(it[1]));
  expect(seenByBob - seenByAlice).toBe(30);
});

test("an open prediction hides the counts, and a phone gets a smaller card", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=lww-concurrent");
  await expect(page.locator("button.bet").first()).toBeVisible(SLOW);
  await expect(drawn(page, ".side-tally").filter({ hasText: /quorum|needs/ })).toHaveCount(0);
  await page.setViewportSize({ width: 390, height: 700 });
  await at(page, "show-lww-merge", 3.29);
  await expect(drawn(page, ".merge-card.brief .loser")).toHaveText("9 at 12:00:01.910");
});

test("on a tall phone, a merge card takes the timeline's place until the keyboard needs that", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await at(page, "show-lww-merge-2", 1);
  await play(page);
  const card = drawn(page, ".merge-card.below:not(.working)");
  await expect(card.locator(".fate")).toHaveText(["Discarded", "Later, wins"], SLOW);
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play", SLOW);
  const [place, stage, button] = [await card.boundingBox(), await page.locator(".stage").boundingBox(), await page.locator("#play").boundingBox()];
  expect(place.y).toBeGreaterThanOrEqual(stage.y + stage.height);
  expect(place.x).toBeGreaterThanOrEqual(button.x + button.width);
  await expect(page.locator(".cable")).toHaveCSS("opacity", "0");
  await page.keyboard.press("Tab");
  await page.locator(".cable").focus();
  await expect(page.locator(".cable")).toHaveCSS("opacity", "1");
  await expect(card).toBeHidden();
});

test("a merge card shows its working before a node changes, and stands still while the run is paused", async ({ page }) => {
  await at(page, "show-lww-merge-2", 1);
  await page.evaluate(() => {
    // Pauses in the first frame of the working.
    const observer = new MutationObserver(() => {
      if (!document.querySelector(".merge-card.working")) return;
      observer.disconnect();
      document.querySelector("#play").click();
    });
    observer.observe(document.querySelector(".mechanisms"), { childList: true, subtree: true, attributes: true });
  });
  await play(page);
  const card = drawn(page, ".merge-card.working");
  await expect(card).toHaveCount(1, SLOW);
  const values = () => page.locator("[data-node] .value").allTextContents();
  expect(new Set(await values()).size).toBe(2);
  await expect(card.locator(".fate").first()).toHaveCSS("opacity", "0");
  expect(await card.evaluate((it) => it.getAnimations({ subtree: true }).length)).toBe(0);
  await play(page);
  await expect(drawn(page, ".merge-card:not(.working) .fate").first()).toHaveCSS("opacity", "1", SLOW);
  await expect.poll(async () => new Set(await values()).size, SLOW).toBe(1);
});

test("the stage is painted again when the browser restores its canvas", async ({ page }) => {
  await at(page, "show-lww-merge-2", 1);
  const canvas = page.locator("canvas.messages").first();
  await expect.poll(() => canvas.evaluate((it) => it.getContext("2d").textAlign)).toBe("center");
  await canvas.evaluate((it) => {
    it.getContext("2d").reset();
    it.dispatchEvent(new Event("contextrestored"));
  });
  await expect.poll(() => canvas.evaluate((it) => it.getContext("2d").textAlign)).toBe("center");
});
