// Writes a picture as an SVG file that needs no style sheet, and that drawing programs and programs for slides can read.
import { hex } from "./colour.js";
import { rounded } from "./geometry.js";

/** Liberation Sans has Arial's widths. */
export const SANS_SERIF = "Arial, 'Liberation Sans', Helvetica, sans-serif";
export const MONOSPACE = "'Courier New', 'Liberation Mono', monospace";

/** @param {string} text */
function escaped(text) {
  return text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[\p{Cc}\ufffe\uffff]/gu, " ");
}

/** @param {Record<string, string | number | false | undefined>} values */
function attributes(values) {
  const given = Object.entries(values).filter(([, value]) => value !== false && value !== undefined);
  return given.map(([name, value]) => ` ${name}="${escaped(String(value))}"`).join("");
}

/** @param {Matrix} matrix */
function transform(matrix) {
  return `matrix(${matrix.map((number, at) => (at < 4 ? Number(number.toFixed(4)) : rounded(number))).join(" ")})`;
}

/** @param {Mark} mark */
function appearance({ matrix, fill, stroke }) {
  return attributes({
    transform: transform(matrix),
    fill: fill ? hex(fill) : "none",
    "fill-opacity": fill !== null && fill[3] < 1 && rounded(fill[3]),
    ...(stroke && {
      stroke: hex(stroke.colour),
      "stroke-opacity": stroke.colour[3] < 1 && rounded(stroke.colour[3]),
      "stroke-width": rounded(stroke.width),
      "stroke-dasharray": stroke.dash.length > 0 && stroke.dash.map(rounded).join(" "),
      "stroke-dashoffset": stroke.dashOffset !== 0 && rounded(stroke.dashOffset),
      "stroke-linecap": stroke.cap !== "butt" && stroke.cap,
      "stroke-linejoin": stroke.join !== "miter" && stroke.join,
    }),
  });
}

/** @param {Shape | Word} mark */
function element(mark) {
  if ("path" in mark) return `<path${attributes({ d: mark.path })}${appearance(mark)}/>`;
  const font = attributes({
    "font-family": mark.isMonospace ? MONOSPACE : SANS_SERIF,
    "font-size": rounded(mark.size),
    "font-weight": mark.isBold && "bold",
    "font-style": mark.isItalic && "italic",
    "text-anchor": "middle",
  });
  return `<text${font}${appearance(mark)}>${escaped(mark.text)}</text>`;
}

/** @param {Picture} picture */
export function svgOf({ width, height, background, marks }) {
  /** @type {Map<string, number>} */
  const clipIds = new Map();
  /** @param {Outline} clip */
  const idOf = ({ path, matrix }) => {
    const outline = `<path${attributes({ d: path, transform: transform(matrix) })}/>`;
    if (!clipIds.has(outline)) clipIds.set(outline, clipIds.size);
    return clipIds.get(outline);
  };
  const lines = [];
  let open = "";
  let close = "";
  for (const mark of marks) {
    // Neighbours with the same clips share their groups.
    const groups = mark.clips.map((clip) => `<g clip-path="url(#clip${idOf(clip)})">`).join("");
    if (groups !== open) lines.push(close + groups);
    [open, close] = [groups, "</g>".repeat(mark.clips.length)];
    lines.push(element(mark));
  }
  const clips = [...clipIds].map(([outline, id]) => `<clipPath id="clip${id}">${outline}</clipPath>`);
  return [
    `<svg${attributes({ xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}` })}>`,
    `<defs>${clips.join("")}</defs>`,
    `<rect${attributes({ width, height, fill: hex(background) })}/>`,
    ...lines,
    `${close}</svg>\n`,
  ].join("\n");
}
