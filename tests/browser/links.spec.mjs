// Share links after chats, mail programs and people had them in hand: the same run, or a message in its place.
import { readFile } from "node:fs/promises";
import { clock, node, open, playTo, shared } from "./desk.mjs";
import { expect, test } from "./page.mjs";

/** What becomes of a link on its way: each is the fragment as it then stands in the address. */
const handled = {
  "with a quotation mark behind it": (run) => `${run}"`,
  "with a typographic one around it": (run) => `“${run}”`,
  "with > behind it": (run) => `${run}>`,
  "with a bracket and a stop": (run) => `${run}).`,
  "slanted by a chat": (run) => `${run}_`,
  "wrapped by a mail program": (run) => `${run.slice(0, 40)} ${run.slice(40)}`,
  "quoted in an answer": (run) => `${run.slice(0, 40)}\n> ${run.slice(40)}`,
  "with a zero-width space behind it": (run) => `${run}\u200b`,
  "with the next words": (run) => `${run} shows it`,
  "with = as %3D": (run) => run.replace("=", "%3D"),
  "encoded whole": (run) => encodeURIComponent(run),
  "encoded twice": (run) => encodeURIComponent(encodeURIComponent(`${run}"`)),
  "begun with a capital": (run) => run.replace("s=", "S="),
};

test("a link opens its run, whatever was done to it on its way", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await playTo(page, 1.2, 3);
  const [base, run] = (await shared(page)).split("#");
  const there = await clock(page);
  for (const [how, change] of Object.entries(handled)) {
    await page.goto("about:blank");
    await page.goto(`${base}#${change(run)}`);
    await expect(node(page, "n1"), how).toBeVisible();
    await expect(page, how).toHaveTitle(/^Explore/);
    expect(await clock(page), how).toBe(there);
    await expect(page.locator("#notice"), how).toHaveText("");
  }
});

test("a link of 0.2.0 gets the scenario of that release, also when it is shared again or reloaded", async ({ page }) => {
  const table = await readFile(new URL("../links/scenarios-0.2.0.tsv", import.meta.url), "utf8");
  const rows = table.split("\n").map((line) => line.split("\t"));
  for (const [id, title] of [
    ["like-zookeeper", /^Like ZooKeeper/],
    ["seat-sold-twice", /^One seat, two owners/],
  ]) {
    const showsTheRun = async () => {
      await expect(node(page, "n1"), id).toBeVisible();
      await expect(page, id).toHaveTitle(title);
      await expect(page.locator("#notice"), id).toHaveText("");
    };
    await page.goto("about:blank");
    await page.goto(`./#${rows.find(([name]) => name === id)[2]}`);
    await showsTheRun();
    const [there, again] = [await clock(page), await shared(page)];
    await page.reload();
    await showsTheRun();
    await page.goto("about:blank");
    await page.goto(again);
    await showsTheRun();
    expect(await clock(page), id).toBe(there);
  }
});

test("a link that cannot be read says so, and nothing else opens", async ({ page }) => {
  for (const [fragment, words] of [
    ["s=1.AQUwLjEuMAAMbWlub3JpdHk", "damaged or truncated"],
    ["s%3D1.AQUwLjEuMAAMbWlub3JpdHk", "damaged or truncated"],
    ["1.AQUwLjEuMAAMbWlub3JpdHk", "damaged or truncated"],
    ["s=7.abcdef", "reload the page to update it"],
    ["s=", "not a Netsplit link"],
  ]) {
    await page.goto("about:blank");
    await page.goto(`./#${fragment}`);
    await expect(page.getByRole("alert").filter({ hasText: "This link can’t be opened" })).toContainText(words);
    await expect(node(page, "n1")).toHaveCount(0);
  }
  await page.getByRole("link", { name: "Open the playground" }).click();
  await expect(node(page, "n1")).toBeVisible();
});

test("a link that is put into the address of the open page opens", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?scenario=explore");
  await playTo(page, 1.2, 3);
  const address = await shared(page);
  const there = await clock(page);
  await page.goto("about:blank");
  await open(page, "?scenario=explore");
  expect(await clock(page)).not.toBe(there);
  await page.evaluate((address) => location.assign(address), address);
  await expect.poll(() => clock(page)).toBe(there);
});
