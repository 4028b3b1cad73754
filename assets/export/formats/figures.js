// The stage at a talk's stops, as SVG or PNG files.
import { figureOf } from "../picture/figure.js";
import { pngOf } from "../picture/paint.js";
import { svgOf } from "../picture/svg.js";
import { record, STILL_RATE } from "../recording/recorder.js";

/** The pixels of a PNG for each of the picture's. */
const PNG_SCALE = 2;

/**
 * @param {Talk} talk
 * @param {Job} job
 */
export async function stopsOf(talk, job) {
  /** @type {Picture[]} */
  const pictures = [];
  /** @type {(picture: Picture, index: number) => Promise<void>} */
  const onStop = async (picture, index) => {
    if (talk.slides[index].choices.length === 0) pictures.push(picture);
  };
  await record(talk, job, { shows: "stage", rate: STILL_RATE, onStop });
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
 * @param {Picture[]} pictures
 * @param {string} stem
 * @param {FigureOptions} options
 * @returns {Promise<SavedFile[]>}
 */
export async function figureArchive(pictures, stem, options) {
  const archive = new (await window.netsplit.loadScript("pptx")).Zip();
  for (const [index, picture] of pictures.entries()) {
    for (const { name, blob } of await figureFiles(picture, `${stem}-${index + 1}`, options)) archive.file(name, blob);
  }
  return [{ name: `${stem}.zip`, blob: await archive.generateAsync({ type: "blob", compression: "DEFLATE" }) }];
}
