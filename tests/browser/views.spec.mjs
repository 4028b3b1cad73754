// Nothing overlaps, sticks out or is too small to read, in each named view and in each size.
import { findings } from "./axe.mjs";
import { faults, watchCanvases } from "./measure.mjs";
import { expect, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";
import { SIZES, namesIn, show } from "./views.mjs";

/** The views that the default run measures, on a desk and on a phone: one for each kind of stage, board and panel. */
const MAIN = ["home", "zombie", "map", "lesson-predict", "siblings", "terms", "logs", "lock", "intervals", "run", "settings"];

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
    const options = rareUnless(isMain && [1440, 390].includes(size[0]), "@fonts");
    test(`nothing overlaps, sticks out or is under 12 px at ${size.join(" x ")}, ${isMain ? "main" : "other"} views`, options, async ({ page }) => {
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

test("what is measured can be wrong: each kind of fault is found", async ({ page }) => {
  await watchCanvases(page);
  await show(page, "zombie", [1440, 900]);
  expect(await faults(page)).toEqual([]);
  const spoilt = async (selector, change) => {
    await page.evaluate(([selector, change]) => Object.assign(document.querySelector(selector).style, change), [selector, change]);
    const list = await faults(page);
    const undone = Object.fromEntries(Object.keys(change).map((name) => [name, ""]));
    await page.evaluate(([selector, undone]) => Object.assign(document.querySelector(selector).style, undone), [selector, undone]);
    return list.join("\n");
  };
  expect(await spoilt(".node .name", { fontSize: "11px" })).toContain("small: ");
  expect(await spoilt(".ground svg", { transform: "scale(0.6)" }), "a transform counts").toContain("small: ");
  expect(await spoilt(".telling", { position: "relative", bottom: "5.5rem" }), "the sentence over a server").toMatch(/overlap: .*"Alice has asked/);
  expect(await spoilt(".client .card", { transform: "translate(300px, 80px)" }), "a person over a server").toMatch(/overlap: /);
  expect(await spoilt(".node .name", { transform: "translate(0, -80px)" }), "a name over a value").toMatch(/overlap: "/);
  expect(await spoilt(".client .told", { fontSize: "60px" }), "words out of their card").toMatch(/sticks out: "/);
  expect(await spoilt(".title h1", { overflow: "hidden", width: "120px", whiteSpace: "nowrap" }), "a text cut off").toMatch(/cut off: /);
  expect(await spoilt(".so-far", { marginRight: "-80px" }), "wider than the window").toContain("sticks out: the page");
  const canvas = await page.evaluate(() => {
    const pen = document.querySelector("canvas").getContext("2d");
    pen.font = "5px sans-serif";
    pen.fillText("too small", 0, 0);
  });
  expect(canvas).toBeUndefined();
  expect(await faults(page)).toEqual([expect.stringContaining('"too small" on a canvas')]);
});
