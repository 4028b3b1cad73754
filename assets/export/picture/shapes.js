// SVG shapes, as paths with the styles that the page's sheets give them.
import { colourOf } from "./colour.js";
import { lengthOf, plain, polyline, roundedBox } from "./geometry.js";

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 */
function pathOf(element, style) {
  /** @param {string} name */
  const length = (name) => {
    const animated = /** @type {Record<string, SVGAnimatedLength>} */ (/** @type {unknown} */ (element))[name];
    const css = style.getPropertyValue(name);
    // A style sheet may set the geometry too.
    return css.endsWith("px") ? lengthOf(css) : animated.baseVal.value;
  };
  if (element instanceof SVGCircleElement) {
    const [x, y, radius] = ["cx", "cy", "r"].map(length);
    // It starts where a circle does, so that dashes fall in the same places.
    return `M${x + radius} ${y}A${radius} ${radius} 0 0 1 ${x - radius} ${y}A${radius} ${radius} 0 0 1 ${x + radius} ${y}Z`;
  }
  if (element instanceof SVGRectElement) {
    const [x, y, width, height, radius] = ["x", "y", "width", "height", "rx"].map(length);
    return roundedBox({ x, y, width, height }, [radius, radius, radius, radius]);
  }
  if (element instanceof SVGLineElement) return polyline([["x1", "y1"].map(length), ["x2", "y2"].map(length)]);
  if (element instanceof SVGPolylineElement) return `M${element.getAttribute("points")}`;
  if (element instanceof SVGPolygonElement) return `M${element.getAttribute("points")}Z`;
  return element.getAttribute("d") ?? "";
}

/**
 * From an SVG element's coordinates to the window's.
 * @param {SVGGraphicsElement} element
 */
export function screenMatrix(element) {
  return DOMMatrix.fromMatrix(element.getScreenCTM() ?? undefined);
}

/**
 * @param {SVGGraphicsElement} element
 * @param {CSSStyleDeclaration} style
 * @param {DOMMatrix} origin
 * @returns {Outline[]}
 */
export function referencedClipOf(element, style, origin) {
  const clip = document.getElementById(/#([^")]+)/.exec(style.clipPath)?.[1] ?? "");
  if (!clip) return [];
  const path = [...clip.children].map((shape) => pathOf(shape, getComputedStyle(shape))).join("");
  return [{ path, matrix: plain(origin.multiply(screenMatrix(element))) }];
}

/**
 * @param {Element} element
 * @param {string} path
 * @param {(name: string) => string} value
 * @param {DOMMatrix} matrix
 * @param {Inherited} inherited
 * @returns {Shape[]}
 */
function styled(element, path, value, matrix, { opacity, clips, parts }) {
  const fill = element instanceof SVGLineElement ? null : colourOf(value("fill"), opacity * Number(value("fill-opacity")));
  const colour = colourOf(value("stroke"), opacity * Number(value("stroke-opacity")));
  const scale = value("vector-effect") === "non-scaling-stroke" ? 1 / Math.hypot(matrix.a, matrix.b) : 1;
  const ownLength = Number(element.getAttribute("pathLength"));
  const dashScale = ownLength && element instanceof SVGGeometryElement ? element.getTotalLength() / ownLength : scale;
  /** @param {string} css */
  const pixels = (css) => lengthOf(css.replace("calc(", ""));
  const dash = value("stroke-dasharray") === "none" ? [] : value("stroke-dasharray").split(",").map((it) => pixels(it) * dashScale);
  const [cap, join] = /** @type {[CanvasLineCap, CanvasLineJoin]} */ ([value("stroke-linecap"), value("stroke-linejoin")]);
  const width = pixels(value("stroke-width")) * scale;
  const stroke = colour && width > 0 ? { colour, width, dash, dashOffset: pixels(value("stroke-dashoffset")) * dashScale, cap, join } : null;
  if (!path || !(fill || stroke)) return [];
  const shape = { path, matrix: plain(matrix), fill, stroke, clips, parts };
  return fill && stroke && value("paint-order").startsWith("stroke") ? [{ ...shape, fill: null }, { ...shape, stroke: null }] : [shape];
}

/**
 * @param {SVGGeometryElement} element
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 */
export function shapeOf(element, style, inherited) {
  const matrix = inherited.origin.multiply(screenMatrix(element));
  return styled(element, pathOf(element, style), (name) => style.getPropertyValue(name), matrix, inherited);
}

/**
 * An icon. Its shapes have no computed style where they are used, so they take that of the `use` element.
 * @param {SVGUseElement} element
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 */
export function iconOf(element, style, inherited) {
  const symbol = document.querySelector(element.href.baseVal);
  if (!(symbol instanceof SVGSymbolElement) || !element.ownerSVGElement) return [];
  const { viewBox, clientWidth } = element.ownerSVGElement;
  const width = element.hasAttribute("width") ? element.width.baseVal.value : viewBox.baseVal?.width || clientWidth;
  const placed = inherited.origin.multiply(screenMatrix(element)).translate(element.x.baseVal.value, element.y.baseVal.value);
  const matrix = placed.scale(width / symbol.viewBox.baseVal.width);
  return [...symbol.children].flatMap((shape) => {
    /** @param {string} name */
    const value = (name) => (shape.getAttribute(name) ?? style.getPropertyValue(name)).replace(/currentcolor/i, style.color);
    return styled(shape, pathOf(shape, getComputedStyle(shape)), value, matrix, inherited);
  });
}
