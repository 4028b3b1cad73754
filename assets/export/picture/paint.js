// Paints a picture on a canvas.
import { MONOSPACE, SANS_SERIF } from "./svg.js";

/** @param {Colour} colour */
const css = ([red, green, blue, alpha]) => `rgb(${red} ${green} ${blue} / ${alpha})`;

/**
 * The context of a new canvas. It stays in main memory, since every frame is read back.
 * @param {number} width
 * @param {number} height
 */
export function newCanvas(width, height) {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  if (!pen) throw new Error("this browser has no canvas");
  return pen;
}

/**
 * Fills a canvas with a picture.
 * @param {CanvasRenderingContext2D} pen
 * @param {Picture} picture
 */
export function paint(pen, { width, background, marks }) {
  const scale = pen.canvas.width / width;
  /** @param {Matrix} matrix */
  const place = (matrix) => pen.setTransform(.../** @type {Matrix} */ (matrix.map((number) => number * scale)));
  pen.resetTransform();
  pen.fillStyle = css(background);
  pen.fillRect(0, 0, pen.canvas.width, pen.canvas.height);
  pen.textAlign = "center";
  let clipped = "";
  pen.save();
  for (const mark of marks) {
    const clips = mark.clips.map(({ path, matrix }) => path + matrix).join();
    if (clips !== clipped) {
      pen.restore();
      pen.save();
      for (const { path, matrix } of mark.clips) {
        place(matrix);
        pen.clip(new Path2D(path));
      }
      clipped = clips;
    }
    place(mark.matrix);
    paintMark(pen, mark);
  }
  pen.restore();
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Shape | Word} mark
 */
function paintMark(pen, mark) {
  const { fill, stroke } = mark;
  if (fill) pen.fillStyle = css(fill);
  if (stroke) {
    const { colour, width: lineWidth, cap: lineCap, join: lineJoin, dashOffset: lineDashOffset } = stroke;
    Object.assign(pen, { strokeStyle: css(colour), lineWidth, lineCap, lineJoin, lineDashOffset });
    pen.setLineDash(stroke.dash);
  }
  if ("path" in mark) {
    const path = new Path2D(mark.path);
    if (fill) pen.fill(path);
    if (stroke) pen.stroke(path);
    return;
  }
  pen.font = `${mark.isItalic ? "italic " : ""}${mark.isBold ? "bold " : ""}${mark.size}px ${mark.isMonospace ? MONOSPACE : SANS_SERIF}`;
  if (fill) pen.fillText(mark.text, 0, 0);
  if (stroke) pen.strokeText(mark.text, 0, 0);
}

/**
 * @param {Picture} picture
 * @param {number} scale
 * @returns {Promise<Blob>}
 */
export function pngOf(picture, scale) {
  const pen = newCanvas(Math.round(picture.width * scale), Math.round(picture.height * scale));
  paint(pen, picture);
  return new Promise((resolve, reject) => {
    pen.canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("this browser doesn’t hand out pictures"))));
  });
}
