// Every step of every lesson as it opens and once it is done, for a person to compare with its text. `cargo xtask contact-sheets` takes them.
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { out } from "./environment.mjs";
import { allIds, finishLesson, lesson, loadIds, noteRuns } from "./lesson.mjs";
import { finishLoadLesson } from "./load-lessons.mjs";
import { expect, test } from "./page.mjs";

const SIZE = process.env.NETSPLIT_PHONE ? { width: 390, height: 844 } : { width: 1280, height: 720 };
/** How many frames a sheet has across and down. More would be too small to read. */
const [COLUMNS, ROWS] = process.env.NETSPLIT_PHONE ? [5, 1] : [2, 2];
const CAPTION_HEIGHT = 32;

/** The kinds of step in which the stage doesn't change. */
const STILL = ["predict", "explain", "explore"];

/** Whether a moment shows the same stage as the one before it. */
function isRepeated(steps, moment) {
  const step = steps.find(({ id }) => moment === `step=${id} after`);
  const kind = step?.kind ?? step?.task ?? "";
  return STILL.includes(typeof kind === "string" ? kind : Object.keys(kind)[0]);
}

/** The words outside the lesson's panel, for finding those that the course hasn't introduced. */
function stageWords(page) {
  return page.evaluate(() => {
    const [texts, words] = [document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT), []];
    while (texts.nextNode()) {
      const { data, parentElement } = texts.currentNode;
      if (data.trim() && parentElement.checkVisibility() && !parentElement.closest(".lesson, .unseen, title, desc")) words.push(data.trim());
    }
    return [...new Set(words)].join(" | ");
  });
}

/** Lays frames out side by side, each under its name, and returns the picture. */
async function sheet(page, frames) {
  const figure = ({ name, png }) => `<figure><figcaption>${name.replaceAll("&", "&amp;")}</figcaption><img src="data:image/png;base64,${png.toString("base64")}"></figure>`;
  await page.setContent(`<style>
    body { display: grid; grid-template-columns: repeat(${COLUMNS}, ${SIZE.width}px); column-gap: 8px; width: max-content; margin: 0; background: #333; color: #fff }
    figure { margin: 0 } img { display: block } figcaption { overflow: hidden; font: bold 22px/${CAPTION_HEIGHT}px sans-serif; white-space: nowrap }
  </style>${frames.map(figure).join("")}`);
  return page.locator("body").screenshot();
}

test.use({ viewport: SIZE });

for (const id of allIds) {
  test(`lesson=${id}.`, async ({ page }) => {
    test.setTimeout(900_000);
    const [whole, frames, folder] = [lesson(id), [], join(out, "contact-sheets", process.env.NETSPLIT_PHONE ? `${id}-phone` : id)];
    const look = async (name) => {
      if (isRepeated(whole.steps, name)) return;
      if (name === "summary") await expect(page.locator(".thumbnail:not(:has(svg))")).toHaveCount(0, { timeout: 60_000 });
      await page.mouse.move(0, 0);
      frames.push({ name, png: await page.screenshot({ animations: "disabled" }), words: await stageWords(page) });
    };
    await page.addInitScript(noteRuns);
    await (loadIds.includes(id) ? finishLoadLesson(page, whole, look) : finishLesson(page, id, { look }));
    await rm(folder, { recursive: true, force: true });
    await mkdir(join(folder, "frames"), { recursive: true });
    for (const { name, png } of frames) await writeFile(join(folder, "frames", `${name.replace("step=", "").replace(/\W+/g, "-")}.png`), png);
    await writeFile(join(folder, "words.txt"), frames.map(({ name, words }) => `${name}: ${words}\n`).join(""));
    await page.goto("about:blank");
    for (let first = 0, number = 1; first < frames.length; first += COLUMNS * ROWS, number += 1) {
      await writeFile(join(folder, `${String(number).padStart(2, "0")}.png`), await sheet(page, frames.slice(first, first + COLUMNS * ROWS)));
    }
  });
}
