// A smoke run in stock Firefox, by `cargo xtask test --all`: what could differ there is looked at once, and everything else is
// left to Chromium.
import { click, clock, expect, label, shared, speeds, test, text, waitUntilShown } from "./firefox.mjs";
import { deck, host } from "./host.mjs";
import { nativeHash } from "./native.mjs";
import { unsteered } from "./record.mjs";

const press = async (page, name) => click(page, `.panel-above button[aria-label="${name}"]`);
const playing = (page) => label(page, "#play");

/** Opens a run and waits until everything on the stage has its place. */
async function opened(visit, address) {
  const page = await visit(address);
  await expect.poll(() => page.evaluate(() => document.querySelector("#node-n1")?.getAttribute("transform") ?? "")).toMatch(/[1-9]/);
  return page;
}

/** Plays ten times as fast as the simulated clock until it is past a time, then stands still. */
async function playTo(page, seconds) {
  await speeds(page);
  await page.evaluate(() => {
    const slider = document.querySelector(".panel-above input");
    slider.value = "10";
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await speeds(page, false);
  await click(page, "#play");
  await expect.poll(() => clock(page), { intervals: [50], timeout: 20_000 }).toBeGreaterThanOrEqual(seconds);
  await click(page, "#play");
  await expect.poll(() => playing(page)).toBe("Play");
}

test("Firefox: boots, the stage moves, and it can be paused", { tag: "@rare" }, async ({ visit }) => {
  const page = await opened(visit, "./");
  expect(await text(page, "h1")).toBe("Pull the cable and see what your database does.");
  // The first screen has no clock to read, but Alice writes the number on its nodes.
  const held = () => text(page, '[data-node="n1"] .value');
  const before = await held();
  await expect.poll(held).not.toBe(before);
  expect(await playing(page)).toBe("Pause");
  await click(page, "#play");
  await expect.poll(() => playing(page)).toBe("Play");
  const still = await held();
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  expect(await held()).toBe(still);
});

test("Firefox: a link is cut by a click, and each part of the details opens", { tag: "@rare" }, async ({ visit }) => {
  const page = await opened(visit, "./?scenario=explore");
  expect(await label(page, "#link-n1-n2")).toBe("Link n1–n2, up. Cut");
  const at = await page.evaluate(() => {
    const wire = document.querySelector("#link-n1-n2 .hit");
    // A link is two halves that each start at a node, so half its length may be the start of the second.
    const { x, y } = wire.getPointAtLength(wire.getTotalLength() * 0.45).matrixTransform(wire.getScreenCTM());
    return { x, y };
  });
  await page.mouse.click(at.x, at.y);
  await expect.poll(() => label(page, "#link-n1-n2")).toBe("Link n1–n2, cut. Heal");
  const seen = new Set();
  for (const name of ["inspect", "log", "settings", "setup"]) {
    await click(page, `#tab-${name}`);
    await waitUntilShown(page, `#panel[aria-labelledby="tab-${name}"]`);
    // Some parts arrive with a later module.
    await expect.poll(() => text(page, "#panel")).not.toMatch(/^(Loading…)?$/);
    seen.add(await text(page, "#panel"));
  }
  expect(seen.size, "each part says something of its own").toBe(4);
});

test("Firefox: back and forward give the same hash, and so do a link and the native command line", { tag: "@rare" }, async ({ visit }) => {
  // At a moment, since a story plays and rests by itself.
  const page = await opened(visit, "./?scenario=zombie-leader&start=100");
  await playTo(page, 2);
  const address = await shared(page);
  const { scenario, seed, time, hash } = unsteered(address);
  expect(await nativeHash(scenario, seed, `${time}us`), "the native run up to the same time").toBe(hash);

  const other = await opened(visit, address);
  expect(unsteered(await shared(other)).hash, "the run in the link").toBe(hash);
  expect(await text(other, "#notice")).toBe("");

  await page.bringToFront();
  await speeds(page);
  for (let steps = 0; steps < 6; steps += 1) await press(page, "Step back");
  expect(unsteered(await shared(page)).hash, "a run that ends sooner").not.toBe(hash);
  await speeds(page);
  for (let steps = 0; steps < 6; steps += 1) await press(page, "Step");
  const again = unsteered(await shared(page));
  expect(again.hash, "back and forward again").toBe(hash);
});

test("Firefox: the first steps of a lesson are done by keys alone", { tag: "@rare" }, async ({ visit }) => {
  const page = await opened(visit, "./?lesson=zombie-leader");
  const ready = async (words) => expect.poll(() => text(page, "#next"), { timeout: 20_000 }).toMatch(words);
  await ready(/^Play$/);
  await pressOn(page, "#next");
  await ready(/^Skip to the end$/);
  await pressOn(page, "#next");
  await ready(/^Next/);
  await pressOn(page, "#next");
  await expect.poll(() => text(page, "#step-line")).toContain("Step 2 of");
  await expect.poll(() => page.evaluate(() => document.activeElement.id)).toBe("step-title");
  await expect.poll(() => text(page, "#why-not")).toContain("Reach the goal first");
  await pressOn(page, "#show-me");
  await expect.poll(() => text(page, "#next"), { timeout: 20_000 }).toMatch(/^(Skip|Next)/);
  if ((await text(page, "#next")) === "Skip to the end") await pressOn(page, "#next");
  await ready(/^Next/);
});

/** Goes to a control with the tab key and presses Enter there. */
async function pressOn(page, selector) {
  const isThere = () => page.evaluate((selector) => document.activeElement?.matches(selector), selector);
  for (let presses = 0; presses < 80; presses += 1) {
    if (await isThere()) return page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
  }
  throw new Error(`the tab key does not reach ${selector}`);
}

test("Firefox: a remote goes through the scenes of a deck", { tag: "@rare" }, async ({ visit }) => {
  const site = await host(deck());
  const page = await visit(site.url);
  const slide = () => page.evaluate(() => Reveal.getIndices().h);
  for (let presses = 0; presses < 40 && (await slide()) < 4; presses++) {
    await page.keyboard.press("PageDown");
    await new Promise((resolve) => setTimeout(resolve, 800));
  }
  expect(await slide()).toBe(4);
  await site.stop();
});
