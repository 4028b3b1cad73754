// Nothing overlaps, sticks out or is too small to read, in each named view and in each size.
import { findings } from "./axe.mjs";
import { faults, watchCanvases } from "./measure.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { SIZES, namesIn, show } from "./views.mjs";

/** The views that the default run measures, on a desk and on a phone: one for each kind of stage, board and panel. */
const MAIN = ["home", "split-brain", "zombie-leader", "lww-merge", "nine", "map", "lesson-predict", "siblings", "terms", "logs", "lock", "intervals", "run", "settings"];

/** Shows views in a size, and looks for what is wrong in each. */
async function lookAt(page, names, size, look) {
  expect(names).not.toEqual([]);
  const wrong = {};
  for (const name of names) {
    await show(page, name, size);
    const list = await look(page);
    if (list.length > 0) wrong[name] = list;
  }
  return wrong;
}

for (const size of SIZES) {
  for (const isMain of [true, false]) {
    const names = namesIn(size).filter((name) => MAIN.includes(name) === isMain);
    const options = rareUnless(isMain && [1280, 390].includes(size[0]), "@fonts");
    test(`nothing overlaps, sticks out or is under 12 px at ${size.join(" x ")}, ${isMain ? "main" : "other"} views`, options, async ({ page }) => {
      test.setTimeout(150_000);
      await watchCanvases(page);
      expect(await lookAt(page, names, size, faults)).toEqual({});
    });
  }
}

// The default run has its examples in `access.spec.mjs`.
for (const [colorScheme, size] of [["light", [1440, 900]], ["dark", [1440, 900]], ["light", [390, 844]], ["dark", [960, 540]]]) {
  test(`axe finds nothing in any view at ${size.join(" x ")}, ${colorScheme}`, { tag: "@rare" }, async ({ page }) => {
    test.setTimeout(240_000);
    await page.emulateMedia({ colorScheme });
    expect(await lookAt(page, namesIn(size), size, (page) => findings(page))).toEqual({});
  });
}

test("what is measured can be wrong: each kind of fault is found", { tag: "@rare" }, async ({ page }) => {
  await watchCanvases(page);
  await show(page, "split-brain", [1280, 720]);
  expect(await faults(page)).toEqual([]);
  // Callers poll, because the page may redraw an element between the change and its measurement.
  const spoilt = async (selector, change) => {
    await page.evaluate(([selector, change]) => Object.assign(document.querySelector(selector).style, change), [selector, change]);
    const list = await faults(page);
    const undone = Object.fromEntries(Object.keys(change).map((name) => [name, ""]));
    await page.evaluate(([selector, undone]) => Object.assign(document.querySelector(selector).style, undone), [selector, undone]);
    return list.join("\n");
  };
  await expect.poll(() => spoilt(".client-card .told", { fontSize: "11px" })).toContain("small: ");
  await expect.poll(() => spoilt(".ground > svg", { transform: "scale(0.6)" }), "a transform counts").toContain("small: ");
  await expect.poll(() => spoilt(".matters", { position: "relative", top: "3.5rem", zIndex: "5" }), "the sentence over a tally").toMatch(/overlap: .*side-tally/);
  await expect.poll(() => spoilt(".client-card", { transform: "translateX(150px)" }), "a card over a node").toMatch(/overlap: n1 \(disc\) and Alice/);
  await expect.poll(() => spoilt(".side-tally", { marginTop: "130px" }), "a tally over a card").toMatch(/overlap: .*\(face\).*side-tally/);
  await expect.poll(() => spoilt(".pin.role", { marginTop: "3px" }), "a role deep in its disc").toMatch(/overlap: .*\(disc\).*\(pin\)/);
  await expect.poll(() => spoilt(".node .value", { fontSize: "160px" }), "a value out of its disc").toMatch(/sticks out: "/);
  await expect.poll(() => spoilt(".rivalry-stamp .strong", { fontSize: "60px" }), "words out of their card").toMatch(/sticks out: ".*of its card/);
  await expect.poll(() => spoilt("h1", { overflow: "hidden", width: "120px", whiteSpace: "nowrap", textOverflow: "clip" }), "a text cut off").toMatch(/cut off: /);
  await expect.poll(() => spoilt("body", { minWidth: "1400px" }), "wider than the window").toContain("sticks out: the page");
  const canvas = await page.evaluate(() => {
    const pen = document.querySelector("canvas.messages").getContext("2d");
    pen.font = "5px sans-serif";
    pen.fillText("too small", 0, 0);
  });
  expect(canvas).toBeUndefined();
  expect(await faults(page)).toEqual([expect.stringContaining('"too small" on a canvas')]);
});
