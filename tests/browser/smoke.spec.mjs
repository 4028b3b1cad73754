// A smoke run in stock Firefox and WebKit, by `cargo xtask test --all`. It checks once what could differ between engines, and
// leaves everything else to Chromium.
import { test as firefox } from "./firefox.mjs";
import { deck, host } from "./host.mjs";
import { nativeHash } from "./native.mjs";
import { expect } from "./page.mjs";
import { unsteered } from "./record.mjs";
import { click, clock, label, shared, speeds, text, waitUntilShown } from "./stock.mjs";
import { baselineShifts, erodedTexts } from "./svg-text.mjs";
import { test as webkit } from "./webkit.mjs";

/** @typedef {import("./stock.mjs").Page} Page */

/** Each kind of text with a halo: where it is, a paused run that shows it, and its selector. */
const HALOS = [
  ["on the timeline", "./?scenario=lww-concurrent&start=2000", ".cable .words text"],
  ["on a node's rim", "./?scenario=siblings-concurrent&start=2400", ".rim"],
  ["in a chart under load", "./?page=load&scenario=fan-out&start=3050", "text.halo"],
];

/** @param {Page} page */
const playButton = (page) => label(page, "#play");

/**
 * Opens a run and waits until everything on the stage has its place.
 * @param {import("./stock.mjs").Visit} visit
 * @param {string} address
 */
async function opened(visit, address) {
  const page = await visit(address);
  await expect.poll(() => page.evaluate(() => document.querySelector("#node-n1")?.getAttribute("transform") ?? "")).toMatch(/[1-9]/);
  return page;
}

/**
 * Plays at ten times the speed until the simulated clock is past a time, then pauses.
 * @param {Page} page
 * @param {number} seconds
 */
async function playTo(page, seconds) {
  await speeds(page);
  await page.evaluate(() => {
    const slider = document.querySelector(".panel-above input");
    slider.value = "10";
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await speeds(page, false);
  await click(page, "#play");
  await expect.poll(() => clock(page), { intervals: [50] }).toBeGreaterThanOrEqual(seconds);
  await click(page, "#play");
  await expect.poll(() => playButton(page)).toBe("Play");
}

/**
 * Takes six steps, and returns the trace hash that a share link then has.
 * @param {Page} page
 * @param {"Step" | "Step back"} button
 */
async function hashAfterSteps(page, button) {
  await speeds(page);
  for (let steps = 0; steps < 6; steps += 1) await click(page, `.panel-above button[aria-label="${button}"]`);
  return unsteered(await shared(page)).hash;
}

/**
 * Goes to a control with the tab key and presses Enter there.
 * @param {Page} page
 * @param {string} selector
 */
async function pressOn(page, selector) {
  const isThere = () => page.evaluate((selector) => document.activeElement?.matches(selector), selector);
  for (let presses = 0; presses < 80; presses += 1) {
    if (await isThere()) return page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
  }
  throw new Error(`the tab key does not reach ${selector}`);
}

for (const [engine, test] of Object.entries({ Firefox: firefox, WebKit: webkit })) {
  test.describe(engine, { tag: "@rare" }, () => {
    test("the page boots, the stage moves, and it can be paused", async ({ visit }) => {
      const page = await opened(visit, "./");
      expect(await text(page, "h1")).toBe("Pull the cable and see what your database does.");
      // The first screen has no clock to read, but Alice writes the number on its nodes.
      const held = () => text(page, '[data-node="n1"] .value');
      const before = await held();
      await expect.poll(held).not.toBe(before);
      expect(await playButton(page)).toBe("Pause");
      await click(page, "#play");
      await expect.poll(() => playButton(page)).toBe("Play");
      const still = await held();
      await new Promise((resolve) => setTimeout(resolve, 3_000));
      expect(await held()).toBe(still);
    });

    test("a link is cut by a click, and each tab of the side panel opens", async ({ visit }) => {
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
        // Some tabs arrive with a later module.
        await expect.poll(() => text(page, "#panel")).not.toMatch(/^(Loading…)?$/);
        seen.add(await text(page, "#panel"));
      }
      expect(seen.size, "each tab has its own content").toBe(4);
    });

    test("a link gives the same run here, natively and in Chromium, and so does stepping back and forward", async ({ visit, page: chromium }) => {
      // It starts at a moment, because a story plays and pauses by itself.
      const page = await opened(visit, "./?scenario=zombie-leader&start=100");
      await playTo(page, 2);
      const address = await shared(page);
      const { scenario, seed, time, hash } = unsteered(address);
      expect(await nativeHash(scenario, seed, `${time}us`), "the native run up to the same time").toBe(hash);

      const visitInChromium = (address) => chromium.goto(address).then(() => chromium);
      for (const [name, visitThere] of Object.entries({ [engine]: visit, Chromium: visitInChromium })) {
        const other = await opened(visitThere, address);
        expect(unsteered(await shared(other)).hash, `the link's run in ${name}`).toBe(hash);
        expect(await text(other, "#notice"), `the notice in ${name}`).toBe("");
      }

      await page.bringToFront();
      expect(await hashAfterSteps(page, "Step back"), "a run that ends sooner").not.toBe(hash);
      expect(await hashAfterSteps(page, "Step"), "back and forward again").toBe(hash);
    });

    test("the first steps of a lesson are done by keys alone", async ({ visit }) => {
      const page = await opened(visit, "./?lesson=zombie-leader");
      const ready = (words) => expect.poll(() => text(page, "#next")).toMatch(words);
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
      await ready(/^(Skip|Next)/);
      if ((await text(page, "#next")) === "Skip to the end") await pressOn(page, "#next");
      await ready(/^Next/);
    });

    test("the parts of a diagram's label have one baseline", async ({ visit }) => {
      const page = await visit("./?lesson=logical-clocks&step=connect");
      await expect.poll(() => text(page, ".drawn .lead")).toMatch(/^Causal past: /);
      expect(await baselineShifts(page, ".drawn .lead")).toEqual([0, 0, 0]);
    });

    test("a lost write is struck out on its client's card", async ({ visit }) => {
      const page = await visit("./?scenario=lww-concurrent&start=2000");
      await waitUntilShown(page, ".is-broken .told");
      expect(await page.evaluate(() => getComputedStyle(document.querySelector(".is-broken .told")).textDecorationLine)).toBe("line-through");
    });

    for (const [where, address, selector] of HALOS) {
      test(`halos leave the letters whole ${where}`, async ({ visit }) => {
        const page = await visit(address);
        await waitUntilShown(page, selector);
        // The texts may still be moving to their places.
        await expect(async () => expect(await erodedTexts(page, selector)).toEqual([])).toPass({ timeout: 20_000 });
      });
    }

    test("a remote goes through the scenes of a deck", async ({ visit }) => {
      const site = await host(deck());
      try {
        const page = await visit(site.url);
        const slide = () => page.evaluate(() => window.Reveal.getIndices().h);
        for (let presses = 0; presses < 40 && (await slide()) < 4; presses++) {
          await page.keyboard.press("PageDown");
          await new Promise((resolve) => setTimeout(resolve, 800));
        }
        expect(await slide()).toBe(4);
      } finally {
        await site.stop();
      }
    });
  });
}
