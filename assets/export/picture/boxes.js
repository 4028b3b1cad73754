// What CSS draws for an HTML element: its background, border, outline and rings. Blurred shadows are left out.
import { colourOf } from "./colour.js";
import { grown, itemsOf, lengthOf, line, plain, polyline, roundedBox } from "./geometry.js";

/**
 * An element's border box, with its middle at the origin of `matrix`.
 * @typedef {{ box: Box, matrix: DOMMatrix }} PlacedBox
 */

const SIDES = ["top", "right", "bottom", "left"];
const COLOUR = /^[a-z]+\([^)]*\)/;

/**
 * How an element's own transforms scale and turn it.
 * @param {CSSStyleDeclaration} style
 */
export function ownTransform({ transform, scale, rotate }) {
  const [x = 1, y = x] = scale === "none" ? [] : scale.split(" ").map(Number);
  return new DOMMatrix().rotate(lengthOf(rotate)).scale(x, y).multiply(new DOMMatrix(transform));
}

/** @param {DOMMatrixReadOnly} matrix */
export function withoutShift({ a, b, c, d }) {
  return new DOMMatrix([a, b, c, d, 0, 0]);
}

/**
 * @param {HTMLElement} element
 * @param {Inherited} inherited
 * @returns {PlacedBox}
 */
export function placeBox(element, { origin, linear }) {
  const bounds = element.getBoundingClientRect();
  // The offset sizes are rounded, so they are only for what is turned.
  const isUpright = linear.b === 0 && linear.a > 0 && linear.d > 0;
  const [width, height] = isUpright ? [bounds.width / linear.a, bounds.height / linear.d] : [element.offsetWidth, element.offsetHeight];
  const matrix = origin.translate(bounds.x + bounds.width / 2, bounds.y + bounds.height / 2).multiply(linear);
  return { box: { x: -width / 2, y: -height / 2, width, height }, matrix };
}

/**
 * The box of an absolutely positioned `::before` or `::after`, which can't be measured.
 * @param {CSSStyleDeclaration} style
 * @param {PlacedBox} parent
 * @param {CSSStyleDeclaration} parentStyle
 * @returns {PlacedBox}
 */
export function placePseudoBox(style, parent, parentStyle) {
  /** @param {string[]} names */
  const sum = (...names) => names.reduce((total, name) => total + lengthOf(style.getPropertyValue(name)), 0);
  const hasInnerSize = style.boxSizing === "content-box";
  const width = sum("width") + (hasInnerSize ? sum("border-left-width", "border-right-width", "padding-left", "padding-right") : 0);
  const height = sum("height") + (hasInnerSize ? sum("border-top-width", "border-bottom-width", "padding-top", "padding-bottom") : 0);
  const [pivotX, pivotY] = style.transformOrigin.split(" ").map((it) => lengthOf(it));
  const [shiftX = "0", shiftY = "0"] = style.translate.split(" ");
  const x = parent.box.x + lengthOf(parentStyle.borderLeftWidth) + sum("left", "margin-left") + lengthOf(shiftX, width);
  const y = parent.box.y + lengthOf(parentStyle.borderTopWidth) + sum("top", "margin-top") + lengthOf(shiftY, height);
  const matrix = parent.matrix.translate(x + pivotX, y + pivotY).multiply(ownTransform(style));
  return { box: { x: -width / 2, y: -height / 2, width, height }, matrix: matrix.translate(width / 2 - pivotX, height / 2 - pivotY) };
}

/**
 * @param {CSSStyleDeclaration} style
 * @param {Box} box
 * @param {number} margin
 */
function outlineOf(style, box, margin) {
  const corners = [style.borderTopLeftRadius, style.borderTopRightRadius, style.borderBottomRightRadius, style.borderBottomLeftRadius];
  const radii = corners.map((corner) => lengthOf(corner.split(" ")[0], box.width));
  return roundedBox(grown(box, margin), radii.map((radius) => (radius > 0 ? radius + margin : 0)));
}

/**
 * What `clip-path` leaves of an element.
 * @param {CSSStyleDeclaration} style
 * @param {PlacedBox} placed
 * @returns {Outline[]}
 */
export function clipPathOf(style, { box, matrix }) {
  const [, kind, inside] = /^(inset|polygon)\((.*)\)$/.exec(style.clipPath) ?? [];
  if (kind === "polygon") {
    const points = itemsOf(inside).map((point) => point.split(" "));
    return [{ path: `${polyline(points.map(([x, y]) => [box.x + lengthOf(x, box.width), box.y + lengthOf(y, box.height)]))}Z`, matrix: plain(matrix) }];
  }
  if (kind !== "inset") return [];
  const [top, right = top, bottom = top, left = right] = inside.replaceAll(/calc\(|\)/g, "").split(" ");
  const [x, y] = [lengthOf(left, box.width), lengthOf(top, box.height)];
  const [width, height] = [box.width - x - lengthOf(right, box.width), box.height - y - lengthOf(bottom, box.height)];
  return [{ path: roundedBox({ x: box.x + x, y: box.y + y, width: Math.max(width, 0), height: Math.max(height, 0) }), matrix: plain(matrix) }];
}

/**
 * What `overflow` leaves of an element's content.
 * @param {CSSStyleDeclaration} style
 * @param {PlacedBox} placed
 * @returns {Outline[]}
 */
export function overflowClipOf(style, { box, matrix }) {
  const isClipped = style.overflowX !== "visible" && style.overflowY !== "visible" && !["inline", "contents"].includes(style.display);
  return isClipped ? [{ path: outlineOf(style, box, -lengthOf(style.borderTopWidth)), matrix: plain(matrix) }] : [];
}

/**
 * @param {CSSStyleDeclaration} style
 * @param {PlacedBox} placed
 * @param {Inherited} inherited
 * @returns {Shape[]}
 */
export function decorationsOf(style, { box, matrix }, { opacity, clips, parts, skipped }) {
  if (style.display === "contents" || box.width + box.height === 0) return [];
  const base = { matrix: plain(matrix), fill: null, stroke: null, clips, parts };
  const path = outlineOf(style, box, 0);
  const bands = bandsOf(style.backgroundImage, box, skipped).map((band) => {
    return { ...base, path: band.path, fill: colourOf(band.colour, opacity), clips: [...clips, { path, matrix: base.matrix }] };
  });
  const lines = [...ringsOf(style, box), ...bordersOf(style, box)];
  if (style.outlineStyle !== "none") {
    const width = lengthOf(style.outlineWidth);
    lines.push({ path: outlineOf(style, box, lengthOf(style.outlineOffset) + width / 2), colour: style.outlineColor, width, kind: style.outlineStyle });
  }
  const strokes = lines.map(({ path, colour, width, kind }) => {
    const stroke = line(colourOf(colour, opacity), width);
    const dash = { dashed: [3 * width, 2 * width], dotted: [width, width] }[kind] ?? [];
    return { ...base, path, stroke: stroke && { ...stroke, dash } };
  });
  return [{ ...base, path, fill: colourOf(style.backgroundColor, opacity) }, ...bands, ...strokes].filter((it) => it.fill || it.stroke);
}

/** @typedef {{ path: string, colour: string, width: number, kind: string }} Line */

/**
 * @param {CSSStyleDeclaration} style
 * @param {Box} box
 * @returns {Line[]}
 */
function bordersOf(style, box) {
  const sides = SIDES.map((side) => {
    const [colour, width, kind] = ["color", "width", "style"].map((name) => style.getPropertyValue(`border-${side}-${name}`));
    return { colour, width: lengthOf(width), kind };
  });
  if (sides.every(({ colour, width }) => colour === sides[0].colour && width === sides[0].width)) {
    return [{ ...sides[0], path: outlineOf(style, box, -sides[0].width / 2) }];
  }
  return sides.map((side, at) => {
    const { x, y, width, height } = grown(box, -side.width / 2);
    const corners = [[x, y], [x + width, y], [x + width, y + height], [x, y + height]];
    return { ...side, path: polyline([corners[at], corners[(at + 1) % 4]]) };
  });
}

/**
 * Shadows that only spread.
 * @param {CSSStyleDeclaration} style
 * @param {Box} box
 * @returns {Line[]}
 */
function ringsOf(style, box) {
  return itemsOf(style.boxShadow).toReversed().flatMap((shadow) => {
    const [colour] = COLOUR.exec(shadow) ?? [];
    const [x, y, blur, spread] = shadow.replace(COLOUR, "").trim().split(" ").map((it) => lengthOf(it));
    if (!colour || x !== 0 || y !== 0 || blur !== 0) return [];
    const margin = shadow.endsWith("inset") ? -lengthOf(style.borderTopWidth) - spread / 2 : spread / 2;
    return [{ path: outlineOf(style, box, margin), colour, width: spread, kind: "solid" }];
  });
}

/**
 * The stripes of one colour in a linear gradient. The stage uses gradients only for such stripes.
 * @param {string} image
 * @param {Box} box
 * @param {Set<string>} skipped
 */
function bandsOf(image, box, skipped) {
  const [, repeats, inside] = /^(repeating-)?linear-gradient\((.*)\)$/.exec(image) ?? [];
  if (!inside || inside.includes("gradient")) {
    if (image !== "none") skipped.add(image);
    return [];
  }
  const items = itemsOf(inside);
  const direction = COLOUR.test(items[0]) ? "180deg" : (items.shift() ?? "");
  const angle = ((direction === "to right" ? 90 : lengthOf(direction)) * Math.PI) / 180;
  const [alongX, alongY] = [Math.sin(angle), -Math.cos(angle)];
  const length = Math.abs(box.width * alongX) + Math.abs(box.height * alongY);
  let reached = 0;
  const stops = items.flatMap((item) => {
    const colour = COLOUR.exec(item)?.[0] ?? "";
    return item.slice(colour.length).trim().split(" ").map((place) => {
      reached = Math.max(reached, lengthOf(place, length));
      return { colour, at: reached };
    });
  });
  const whole = repeats ? stops : [{ ...stops[0], at: 0 }, ...stops, { ...stops[stops.length - 1], at: length }];
  const across = box.width + box.height;
  /** @type {(at: number, side: number) => number[]} */
  const point = (at, side) => [(at - length / 2) * alongX - side * alongY, (at - length / 2) * alongY + side * alongX];
  const starts = repeats && reached > 0 ? Array.from({ length: Math.ceil(length / reached) }, (_, turn) => turn * reached) : [0];
  return starts.flatMap((start) =>
    whole.slice(1).flatMap(({ colour, at }, before) => {
      const [from, to] = [start + whole[before].at, start + at];
      const path = `${polyline([point(from, -across), point(to, -across), point(to, across), point(from, across)])}Z`;
      return colour === whole[before].colour && to > from ? [{ path, colour }] : [];
    }),
  );
}
