// The stage at a talk's stops, as SVG or PNG files.
import { figureOf } from "../picture/figure.js";
import { pngOf } from "../picture/paint.js";
import { svgOf } from "../picture/svg.js";
import { record, STILL_RATE } from "../recording/recorder.js";

/** The pixels of a PNG for each of the picture's. */
const PNG_SCALE = 2;

/**
 * The stage with which the slide at an address opens, if that is all it shows.
 * @param {string} address
 * @param {Job} job
 */
export async function firstStopOf(address, job) {
  return (await stopsOf(address, job))[0];
}

/**
 * The stage after each press, except where a question is asked.
 * @param {string} address
 * @param {Job} job
 */
async function stopsOf(address, job) {
  /** @type {Picture[]} */
  const pictures = [];
  /** @type {(picture: Picture, slide: Slide) => Promise<void>} */
  const onStop = async (picture, slide) => {
    if (slide.choices.length === 0) pictures.push(picture);
  };
  await record(address, job, { shows: "stage", rate: STILL_RATE, onStop });
  return pictures;
}

/**
 * A figure, and its solution if it has blanks.
 * @param {Picture} picture
 * @param {string} stem
 * @param {FigureOptions} options
 * @returns {Promise<SavedFile[]>}
 */
export function figureFiles(picture, stem, { isBlackAndWhite, blanks, format }) {
  const figures = [{ name: stem, figure: figureOf(picture, isBlackAndWhite, blanks) }];
  if (blanks.length > 0) figures.push({ name: `${stem}-solution`, figure: figureOf(picture, true, []) });
  return Promise.all(
    figures.map(async ({ name, figure }) => {
      const blob = format === "png" ? await pngOf(figure, PNG_SCALE) : new Blob([svgOf(figure)], { type: "image/svg+xml" });
      return { name: `${name}.${format}`, blob };
    }),
  );
}

/**
 * The figures of all stops in one archive.
 * @param {string} address
 * @param {string} stem
 * @param {FigureOptions} options
 * @param {Job} job
 */
export async function figureArchive(address, stem, options, job) {
  const archive = new (await window.netsplit.loadScript("pptx")).Zip();
  for (const [index, picture] of (await stopsOf(address, job)).entries()) {
    for (const { name, blob } of await figureFiles(picture, `${stem}-${index + 1}`, options)) archive.file(name, blob);
  }
  return archive.generateAsync({ type: "blob", compression: "DEFLATE" });
}
