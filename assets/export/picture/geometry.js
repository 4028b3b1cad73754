// Path data and transforms.

/**
 * @param {DOMMatrixReadOnly} matrix
 * @returns {Matrix}
 */
export function plain({ a, b, c, d, e, f }) {
  return [a, b, c, d, e, f];
}

/** @param {number} number */
export function rounded(number) {
  return Math.round(number * 100) / 100;
}

/**
 * A box with round corners. The radii go clockwise from the top left.
 * @param {Box} box
 * @param {number[]} radii
 */
export function roundedBox({ x, y, width, height }, radii = [0, 0, 0, 0]) {
  const [a, b, c, d] = radii.map((radius) => rounded(Math.max(0, Math.min(radius, width / 2, height / 2))));
  const [left, top, right, bottom] = [x, y, x + width, y + height];
  /** @type {(x: number, y: number) => string} */
  const point = (x, y) => `${rounded(x)} ${rounded(y)}`;
  /** @type {(radius: number, x: number, y: number) => string} */
  const corner = (radius, x, y) => (radius > 0 ? `A${radius} ${radius} 0 0 1 ${point(x, y)}` : "");
  return [
    `M${point(left + a, top)}`,
    `L${point(right - b, top)}${corner(b, right, top + b)}`,
    `L${point(right, bottom - c)}${corner(c, right - c, bottom)}`,
    `L${point(left + d, bottom)}${corner(d, left, bottom - d)}`,
    `L${point(left, top + a)}${corner(a, left + a, top)}Z`,
  ].join("");
}

/**
 * @param {Box} box
 * @param {number} margin
 * @returns {Box}
 */
export function grown({ x, y, width, height }, margin) {
  return { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
}

/** @param {number[][]} points */
export function polyline(points) {
  return `M${points.map(([x, y]) => `${rounded(x)} ${rounded(y)}`).join("L")}`;
}

/**
 * A length in pixels or per cent, as browsers compute it.
 * @param {string} css
 * @param {number} whole
 */
export function lengthOf(css, whole = 0) {
  return (Number.parseFloat(css) || 0) * (css.endsWith("%") ? whole / 100 : 1);
}

/**
 * The items of a CSS list, whose own brackets may hold commas too.
 * @param {string} list
 */
export function itemsOf(list) {
  return list.split(/,(?![^(]*\))/).map((item) => item.trim());
}

/**
 * A solid line.
 * @param {Colour | null} colour
 * @param {number} width
 * @returns {Stroke | null}
 */
export function line(colour, width) {
  return colour && width > 0 ? { colour, width, dash: [], dashOffset: 0, cap: "butt", join: "miter" } : null;
}
