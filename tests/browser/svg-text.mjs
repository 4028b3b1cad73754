// Measurements of SVG texts, which engines lay out and paint differently.
import sharp from "sharp";

/** @typedef {import("./stock.mjs").Page} Page */

/** The share of a text's pixels that its halo may cover. Where two spans meet, every engine loses a few. */
const MAX_COVERED = 0.02;

/**
 * For each text, how many pixels lie between the baselines of its first and last letters.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<number[]>}
 */
export function baselineShifts(page, selector) {
  return page.evaluate((selector) => {
    const shift = (text) => text.getStartPositionOfChar(text.getNumberOfChars() - 1).y - text.getStartPositionOfChar(0).y;
    return [...document.querySelectorAll(selector)].map((text) => Math.abs(Math.round(shift(text))));
  }, selector);
}

/**
 * The texts whose halos cover parts of their own letters. It restyles the page, so call it last.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<string[]>}
 */
export async function erodedTexts(page, selector) {
  // Black letters alone on white look the same with a white halo as with none, unless it covers them.
  const alone = `* { visibility: hidden !important; transition: none !important; animation: none !important } html { background: white !important }
    svg, g, ${selector}, ${selector} tspan { visibility: visible !important; fill: black !important }`;
  const withHalo = await photograph(page, `${alone} ${selector} { stroke: white !important }`);
  const without = await photograph(page, `${alone} ${selector} { stroke: transparent !important }`);
  const texts = await page.evaluate(
    (selector) => [...document.querySelectorAll(selector)].map((text) => ({ words: text.textContent, box: text.getBoundingClientRect().toJSON() })),
    selector,
  );
  if (texts.length === 0) throw new Error(`no text matches ${selector}`);
  const eroded = [];
  for (const { words, box } of texts) {
    const covered = 1 - (await ink(withHalo, box)) / (await ink(without, box));
    if (!Number.isFinite(covered)) throw new Error(`"${words}" isn't painted`);
    if (Math.abs(covered) > MAX_COVERED) eroded.push(`${words}: ${Math.round(100 * covered)}% covered`);
  }
  return eroded;
}

/**
 * Takes a screenshot with additional styles. The page's policy forbids style elements, but not constructed sheets.
 * @param {Page} page
 * @param {string} styles
 */
async function photograph(page, styles) {
  await page.evaluate((styles) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    document.adoptedStyleSheets = [sheet];
  }, styles);
  return page.screenshot();
}

/**
 * The sum of the darkness of a rectangle's pixels.
 * @param {Uint8Array} png
 * @param {DOMRect} box
 */
async function ink(png, { x, y, width, height }) {
  const area = { left: Math.round(x), top: Math.round(y), width: Math.round(width), height: Math.round(height) };
  const pixels = await sharp(png).extract(area).removeAlpha().greyscale().raw().toBuffer();
  return pixels.reduce((sum, brightness) => sum + 255 - brightness, 0);
}
