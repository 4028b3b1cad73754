// Teaching with a lesson: finding it, its pack, the wall with the teacher's window, and homework from its link to its marks.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import jsQR from "jsqr";
import { findings } from "./axe.mjs";
import { choose } from "./desk.mjs";
import { netsplit } from "./environment.mjs";
import { expect, overflow, test } from "./page.mjs";
import { allIds, ids, lesson } from "./lesson.mjs";
import { sweep } from "./tags.mjs";

const next = (page) => page.locator("#next");

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a lesson is found by its topic and by words", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=lessons");
  const cards = page.locator(".lessons > li");
  await expect(cards).toHaveCount(allIds.length);
  await page.getByRole("button", { name: "For teachers" }).click();
  await page.getByRole("button", { name: "Consensus and Raft", exact: true }).click();
  await expect(cards).toHaveCount(allIds.filter((id) => lesson(id).topics.includes("consensus")).length);
  await page.getByRole("searchbox").fill("Tie, election");
  await expect(page.locator("#results a[href='?lesson=first-election']")).toBeVisible();
  await page.getByRole("searchbox").fill("tombstone");
  await expect(page.locator("#results")).toContainText("Lessons on “Consensus and Raft”: Nothing found");
  await page.getByRole("button", { name: "Consensus and Raft", exact: true }).click();
  await expect(page.locator("#results a").first()).toHaveAttribute("href", "?lesson=tombstones");
  await page.getByRole("button", { name: "Clear the search" }).click();
  await page.locator("#tombstones .to-pack").click();
  await expect(page.getByRole("heading", { name: "A plan for 45 minutes" })).toBeVisible();
});

test("the plan for a term says what is missing, and leads to the packs", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=lessons");
  await expect(page.locator("#the-cut")).toBeVisible();
  await expect(page.locator("#weeks")).toBeHidden();
  await page.getByRole("button", { name: "For teachers" }).click();
  await page.getByText("A plan for thirteen weeks").click();
  await expect(page.locator("#weeks li")).toHaveCount(13);
  await expect(page.locator("#weeks li").last()).toContainText("Byzantine faults. Netsplit has nothing");
  await page.locator("#weeks").getByRole("link", { name: "Failover" }).click();
  await expect(page).toHaveURL(/page=pack&lesson=failover/);
});

const packs = sweep(ids, ["split-brain-fencing"]);
for (const id of ids) {
  test(`the pack of ${id} has a still of each run, and its answers last`, packs(id), async ({ page }) => {
    const { steps } = lesson(id);
    await page.goto(`./?page=pack&lesson=${id}`);
    const runs = steps.filter((step) => !step.cost).reduce((sum, { kind }) => sum + (kind.vary?.options.length ?? (kind.twin ? 2 : 1)), 0);
    await expect(page.locator(".still:has([id$=node-n1], .space-time .arrow)")).toHaveCount(runs, { timeout: 60_000 });
    await expect(page.locator('.cost-sheet[aria-busy="false"]')).toHaveCount(steps.filter((step) => step.cost).length, { timeout: 60_000 });
    await expect(page.locator(".notes:not(.further)")).toHaveCount(steps.filter((step) => step.notes).length);
    await expect(page.locator(".further")).toHaveCount(steps.filter((step) => step.further).length);
    await expect(page.locator("main > table tr").last()).toContainText("42 to 45");
    const asked = steps.filter(({ kind }) => kind.predict || kind.explain || kind.observe?.question).length;
    await expect(page.locator("#questions article")).toHaveCount(asked);
    await expect(page.locator("main > :last-child article")).toHaveCount(asked);
    await page.setViewportSize({ width: 320, height: 700 });
    expect(await overflow(page)).toBe(0);
    // The text of an A4 page, in CSS pixels.
    await page.setViewportSize({ width: 718, height: 1047 });
    await page.emulateMedia({ media: "print" });
    await expect(page.locator("#answers")).toHaveCSS("break-before", "page");
    expect((await page.locator("#answers").boundingBox()).height).toBeLessThan(1047);
  });
}

/** What cannot be read from the last row: texts that are too small at 1280 by 720, or cut off. */
function unreadable(page) {
  return page.evaluate(() => {
    const box = document.querySelector(".side-panel").getBoundingClientRect();
    const words = [...document.querySelectorAll(".lesson :is(h2, h3, p, label, .answer, .came)")].filter((it) => it.checkVisibility() && it.textContent.trim());
    const isBad = (it) => parseFloat(getComputedStyle(it).fontSize) < 27 || it.getBoundingClientRect().top < box.top - 2 || it.getBoundingClientRect().bottom > box.bottom + 2;
    return words.filter(isBad).map((it) => it.textContent);
  });
}

const walls = sweep(ids, ["log-replication"]);
for (const id of ids) {
  test(`${id} fits the wall at every press`, walls(id), async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`./?lesson=${id}&mode=wall`);
    const { steps } = lesson(id);
    const found = new Set();
    for (let presses = 0; !page.url().includes(`step=${steps.at(-1).id}`); presses += 1) {
      expect(presses).toBeLessThan(20 * steps.length);
      await expect(page.locator("#step-title")).toBeAttached();
      await expect(page.locator("#why-not")).not.toContainText("One moment", { timeout: 30_000 });
      for (const text of await unreadable(page)) found.add(text);
      await page.keyboard.press("PageDown");
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    }
    expect([...found]).toEqual([]);
  });
}

test("the teacher's window steers the wall, which asks first and tells when it is told to", { tag: "@rare" }, async ({ page, baseURL }) => {
  await page.goto("./?page=teacher&lesson=log-replication&step=predict-without");
  await expect(page.locator(".replies .right")).toContainText("Yes, without n5.");
  await expect(page.locator(".notes")).toContainText("five times as often");
  const [wall] = await Promise.all([page.waitForEvent("popup"), page.locator("#open-wall").click()]);
  await expect(wall.locator("#question")).toHaveText("Are Alice's writes acknowledged?");
  await expect(wall.locator(".answer.right, .notes, .recall")).toHaveCount(0);
  await expect(page.frameLocator("iframe >> nth=1").locator(".meant")).toContainText("two entries behind");
  const pixels = await wall.locator(".qr").evaluate((code) => {
    const side = 4 * code.viewBox.baseVal.width;
    const pen = new OffscreenCanvas(side, side).getContext("2d");
    pen.fillStyle = getComputedStyle(code).backgroundColor;
    pen.fillRect(0, 0, side, side);
    pen.scale(4, 4);
    pen.fillStyle = getComputedStyle(code).fill;
    pen.fill(new Path2D(code.firstElementChild.getAttribute("d")));
    return { side, data: [...pen.getImageData(0, 0, side, side).data] };
  });
  expect(jsQR(Uint8ClampedArray.from(pixels.data), pixels.side, pixels.side).data).toBe(`${baseURL}?lesson=log-replication&step=predict-without`);
  await expect(next(page)).toHaveText("Show what happens");
  await next(page).click();
  await expect(wall.locator(".meant")).toContainText("two entries behind", { timeout: 60_000 });
  await expect(page.locator("#step-line")).toHaveText("step 5 of 12");
  await page.getByRole("button", { name: /^Step 2,/ }).click();
  await expect(wall.locator("#step-title")).toHaveText("Waiting for a quorum");
  await expect(page.frameLocator("iframe >> nth=0").locator("#step-title")).toHaveText("Waiting for a quorum");
  await wall.close();
  await expect(page.locator("#open-wall")).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem("netsplit.v1.lessons"))).toBeNull();
});

/** Takes the first steps of a lesson as homework; `help` is what is pressed at its goal. Resolves to the saved file. */
async function homework(page, name, help) {
  await page.goto("./?lesson=log-replication&homework=1");
  await page.locator("#name").fill(name);
  await page.keyboard.press("Enter");
  await expect(next(page)).toHaveText("Play");
  await page.goto("./?lesson=log-replication&homework=1&step=cut-off");
  await expect(page.locator("#why-not")).toContainText("Reach the goal first");
  if (help) await page.locator(help).click();
  if (!help || help === "#hint") await choose(page, page.locator("#node-n5"), "Isolate");
  if (help !== "#skip-goal") {
    await expect(page.locator(".reached")).toBeVisible();
    await next(page).click();
  }
  // A prediction can be changed until its step is left.
  await page.locator(".question .answer").last().click();
  await page.locator(".question .answer").first().click();
  await next(page).click();
  await expect(page.locator("#step-title")).toHaveText("Writing without n5");
  await page.reload();
  await page.locator("#hand-in").click();
  await expect(page.getByRole("dialog")).toContainText(`${help === "#skip-goal" ? 3 : 2} tasks aren't done yet.`);
  const shown = await page.locator("#homework").inputValue();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-homework").click()]);
  const file = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(file);
  expect(readFileSync(file, "utf8")).toBe(shown);
  await page.locator("#other-name").dblclick();
  await expect(page.locator("#name")).toBeVisible();
  return file;
}

test("homework is done on the page, and graded by replay", { tag: "@rare" }, async ({ page, baseURL }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request));
  const files = [await homework(page, "Ada Lovelace"), await homework(page, "Ben <b>", "#hint"), await homework(page, "Cy", "#show-me")];
  files.push(await homework(page, "Di", "#skip-goal"));
  expect(asked.filter((it) => it.method() !== "GET" || !it.url().includes(baseURL.slice(0, -1)) || /Ada/i.test(it.url()))).toEqual([]);
  const { stdout, status } = spawnSync(netsplit(), ["grade", "--csv", ...files], { encoding: "utf8" });
  const rows = stdout.trim().split("\n").slice(1).map((row) => row.split(",").slice(1, 9).join());
  expect(rows).toEqual(["Ada Lovelace,1,2,1,1,0,0,0", "Ben <b>,1,2,1,0,1,0,0", "Cy,1,2,1,0,0,1,0", "Di,1,2,1,0,0,0,1"]);
  expect(stdout).not.toContain("another version");
  expect(status).toBe(0);
});

for (const [query, there] of [["?page=pack&lesson=inbox", ".still"], ["?page=teacher&lesson=inbox", ".script"], ["?lesson=inbox&homework=1", "#name"]]) {
  test(`axe finds nothing: ${query}`, { tag: "@rare" }, async ({ page }) => {
    await page.goto(`./${query}`);
    await expect(page.locator(there).first()).toBeVisible();
    expect(await findings(page)).toEqual([]);
  });
}
