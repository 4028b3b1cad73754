// What the stage paints on its canvas, as paths and words.
import { colourOf } from "./colour.js";
import { lengthOf, plain, polyline, rounded } from "./geometry.js";

const TURN = 2 * Math.PI;
/** Far beyond any stage. */
const EVERYWHERE = polyline([[-9999, -9999], [9999, -9999], [9999, 9999], [-9999, 9999]]);

/** Stands in for a canvas's 2D context, as far as the stage's painter uses one. */
class RecordingPen {
  /** @type {(Shape | Word)[]} */
  marks = [];
  /** @type {object[]} */
  #saved = [];
  #path = "";
  #inherited;
  strokeStyle = "";
  fillStyle = "";
  font = "";
  globalAlpha = 1;
  lineWidth = 1;
  /** @type {CanvasLineCap} */
  lineCap = "butt";
  /** @type {CanvasLineJoin} */
  lineJoin = "miter";
  /** @type {number[]} */
  dash = [];

  /**
   * @param {DOMMatrix} matrix
   * @param {Inherited} inherited
   */
  constructor(matrix, inherited) {
    this.matrix = matrix;
    this.#inherited = inherited;
  }

  save() {
    this.#saved.push({ ...this });
  }

  restore() {
    Object.assign(this, this.#saved.pop());
  }

  /** @type {(x: number, y: number) => void} */
  translate = (x, y) => {
    this.matrix = this.matrix.translate(x, y);
  };

  /** @type {(x: number, y: number) => void} */
  scale = (x, y) => {
    this.matrix = this.matrix.scale(x, y);
  };

  /** @param {number} angle */
  rotate(angle) {
    this.matrix = this.matrix.rotate((angle * 360) / TURN);
  }

  /** @param {number[]} dash */
  setLineDash(dash) {
    this.dash = dash;
  }

  beginPath() {
    this.#path = "";
  }

  closePath() {
    this.#path += "Z";
  }

  /**
   * @param {number} x
   * @param {number} y
   */
  lineTo(x, y) {
    this.#path += `${this.#path ? "L" : "M"}${rounded(x)} ${rounded(y)}`;
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {number} radius
   * @param {number} from
   * @param {number} to
   */
  arc(x, y, radius, from, to) {
    const sweep = to >= from ? Math.min(to - from, TURN) : TURN - ((from - to) % TURN);
    this.lineTo(x + radius * Math.cos(from), y + radius * Math.sin(from));
    // An SVG arc can't be a whole circle, and half of one is sensitive to rounding.
    for (const share of [0.25, 0.5, 0.75, 1]) {
      const angle = from + share * sweep;
      this.#path += `A${rounded(radius)} ${rounded(radius)} 0 0 1 ${rounded(x + radius * Math.cos(angle))} ${rounded(y + radius * Math.sin(angle))}`;
    }
  }

  /** @param {string} css */
  #colour(css) {
    return colourOf(css, this.globalAlpha * this.#inherited.opacity);
  }

  /** @returns {Mark} */
  #mark() {
    return { matrix: plain(this.matrix), fill: null, stroke: null, clips: this.#inherited.clips, parts: this.#inherited.parts };
  }

  fill() {
    const fill = this.#colour(this.fillStyle);
    if (fill) this.marks.push({ ...this.#mark(), path: this.#path, fill });
  }

  stroke() {
    const { lineWidth: width, dash, lineCap: cap, lineJoin: join } = this;
    const colour = this.#colour(this.strokeStyle);
    if (colour) this.marks.push({ ...this.#mark(), path: this.#path, stroke: { colour, width, dash, dashOffset: 0, cap, join } });
  }

  /**
   * @param {string} text
   * @param {number} x
   * @param {number} y
   */
  fillText(text, x, y) {
    const font = { size: lengthOf(/[\d.]+px/.exec(this.font)?.[0] ?? ""), isBold: this.font.includes("bold"), isItalic: false, isMonospace: false };
    this.marks.push({ ...this.#mark(), ...font, text, matrix: plain(this.matrix.translate(x, y)), fill: this.#colour(this.fillStyle) });
  }

  /**
   * Cuts a hole into what has been painted so far. The hole runs anticlockwise, against the outline around it.
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   */
  clearRect(x, y, width, height) {
    const hole = polyline([[x, y], [x, y + height], [x + width, y + height], [x + width, y]]);
    const clip = { path: `${EVERYWHERE}Z${hole}Z`, matrix: plain(this.matrix) };
    for (const mark of this.marks) mark.clips = [...mark.clips, clip];
  }
}

/**
 * Has the stage paint its canvas once more, with a pen that records.
 * @param {HTMLCanvasElement} canvas
 * @param {import("./boxes.js").PlacedBox} placed
 * @param {Inherited} inherited
 */
export function paintingOf(canvas, { box, matrix }, inherited) {
  const pen = new RecordingPen(matrix.translate(box.x, box.y), inherited);
  const wasIgnored = canvas.dispatchEvent(new CustomEvent("repaint", { detail: pen, cancelable: true }));
  if (wasIgnored) inherited.skipped.add("a canvas");
  return pen.marks;
}
