// Colours as numbers. Drawing programs know neither `color-mix()` nor the colour spaces in which browsers report its result.

/** @type {Map<string, Colour | null>} */
const known = new Map();

/** @type {Colour} */
export const BLACK = [0, 0, 0, 1];
/** @type {Colour} */
export const WHITE = [255, 255, 255, 1];

/**
 * A CSS colour at an opacity, or `null` if nothing of it would be seen.
 * @param {string} css
 * @returns {Colour | null}
 */
export function colourOf(css, opacity = 1) {
  if (!known.has(css)) known.set(css, parse(css));
  const colour = known.get(css);
  return colour && colour[3] * opacity >= 0.004 ? [colour[0], colour[1], colour[2], colour[3] * opacity] : null;
}

/**
 * @param {string} css
 * @returns {Colour | null}
 */
function parse(css) {
  if (!CSS.supports("color", css)) return null;
  // Mixing in sRGB makes the browser report any colour as `color(srgb r g b / a)`.
  const probe = document.head.appendChild(document.createElement("meta"));
  probe.style.color = `color-mix(in srgb, ${css}, ${css})`;
  const numbers = getComputedStyle(probe).color.match(/-?[\d.]+(e-?\d+)?/g) ?? [];
  probe.remove();
  const [red = 0, green = 0, blue = 0, alpha = 1] = numbers.map(Number);
  /** @param {number} share */
  const byte = (share) => Math.round(255 * Math.min(Math.max(share, 0), 1));
  return [byte(red), byte(green), byte(blue), alpha];
}

/** @param {Colour} colour */
export function hex(colour) {
  return colour.slice(0, 3).reduce((text, byte) => text + byte.toString(16).padStart(2, "0"), "#");
}

/**
 * How light a colour looks on white paper, from 0 to 1.
 * @param {Colour} colour
 */
export function lightness([red, green, blue, alpha]) {
  return (alpha * (0.299 * red + 0.587 * green + 0.114 * blue)) / 255 + 1 - alpha;
}
