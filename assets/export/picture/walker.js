// Turns what the page shows of an element into a picture, by walking the DOM in the order in which the browser paints it.
import { clipPathOf, decorationsOf, overflowClipOf, ownTransform, placeBox, placePseudoBox, withoutShift } from "./boxes.js";
import { colourOf, WHITE } from "./colour.js";
import { LEFT_OUT, partsOf } from "./parts.js";
import { paintingOf } from "./pen.js";
import { iconOf, referencedClipOf, screenMatrix, shapeOf } from "./shapes.js";
import { trailingText, wordsOf } from "./words.js";

/**
 * A stacking context: the marks of its normal flow, and its positioned descendants with their `z-index`.
 * @typedef {{ flow: (Shape | Word)[], layers: { z: number, marks: (Shape | Word)[] }[] }} Stack
 */

/** What SVG only refers to. */
const DEFINITIONS = "defs, clipPath, symbol, title, desc";

/**
 * @param {HTMLElement} root
 * @returns {Picture}
 */
export function pictureOf(root) {
  const bounds = root.getBoundingClientRect();
  let linear = new DOMMatrix();
  for (let above = root.parentElement; above; above = above.parentElement) {
    linear = withoutShift(ownTransform(getComputedStyle(above))).multiply(linear);
  }
  /** @type {Stack} */
  const stack = { flow: [], layers: [] };
  /** @type {Set<string>} */
  const skipped = new Set();
  visit(root, { origin: new DOMMatrix().translate(-bounds.x, -bounds.y), linear, opacity: 1, clips: [], parts: [], shown: "visible", skipped }, stack, true);
  const background = colourOf(getComputedStyle(root).getPropertyValue("--paper")) ?? WHITE;
  return { width: Math.round(bounds.width), height: Math.round(bounds.height), background, marks: flatten(stack), skipped: [...skipped] };
}

/** @param {Stack} stack */
function flatten({ flow, layers }) {
  const sorted = layers.toSorted((one, other) => one.z - other.z);
  /** @param {boolean} isBehind */
  const marksOf = (isBehind) => sorted.filter(({ z }) => z < 0 === isBehind).flatMap(({ marks }) => marks);
  return [...marksOf(true), ...flow, ...marksOf(false)];
}

/**
 * @param {Element} element
 * @param {Inherited} above
 * @param {Stack} stack
 * @param {boolean} isRoot A small frame hides a whole stage under load behind its chart, which mustn't empty the picture.
 */
function visit(element, above, stack, isRoot = false) {
  if (element.matches(LEFT_OUT) || element.matches(DEFINITIONS)) return;
  const style = getComputedStyle(element);
  const opacity = above.opacity * Number(style.opacity);
  if (style.display === "none" || opacity === 0) return;
  const inherited = { ...above, opacity, parts: partsOf(element, above.parts), shown: isRoot ? style.visibility : above.shown };
  if (element instanceof HTMLElement) inherited.linear = above.linear.multiply(withoutShift(ownTransform(style)));
  const draw = element instanceof HTMLElement ? drawHtml : drawSvg;
  const isInSvg = element instanceof SVGElement && element.ownerSVGElement;
  const isContext = style.zIndex !== "auto" || style.opacity !== "1" || style.transform !== "none" || style.isolation === "isolate";
  if (isInSvg || !(isContext || style.position !== "static")) return draw(element, style, inherited, stack);
  // Unless it is a stacking context, its positioned descendants take their places in the one around it.
  /** @type {Stack} */
  const own = { flow: [], layers: isContext ? [] : stack.layers };
  const layer = { z: Number(style.zIndex) || 0, marks: own.flow };
  stack.layers.push(layer);
  draw(element, style, inherited, own);
  if (isContext) layer.marks = flatten(own);
}

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 * @param {Stack} stack
 */
function drawChildren(element, style, inherited, stack) {
  for (const child of element.childNodes) {
    if (child instanceof Element) visit(child, inherited, stack);
    if (child instanceof Text && style.visibility === inherited.shown) stack.flow.push(...wordsOf(child, element, style, inherited));
  }
}

/**
 * @param {Element} node
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} above
 * @param {Stack} stack
 */
function drawSvg(node, style, above, stack) {
  const element = /** @type {SVGGraphicsElement} */ (node);
  const clips = [...above.clips, ...referencedClipOf(element, style, above.origin)];
  const inherited = { ...above, clips, linear: element instanceof SVGTextElement ? withoutShift(screenMatrix(element)) : above.linear };
  if (style.visibility === inherited.shown) {
    if (element instanceof SVGGeometryElement) stack.flow.push(...shapeOf(element, style, inherited));
    if (element instanceof SVGUseElement) stack.flow.push(...iconOf(element, style, inherited));
    if (element.matches("image, ellipse, foreignObject")) inherited.skipped.add(element.tagName);
  }
  drawChildren(element, style, inherited, stack);
}

/**
 * @param {Element} node
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} above
 * @param {Stack} stack
 */
function drawHtml(node, style, above, stack) {
  const element = /** @type {HTMLElement} */ (node);
  const placed = placeBox(element, above);
  const outer = { ...above, clips: [...above.clips, ...clipPathOf(style, placed)] };
  const inner = { ...outer, clips: [...outer.clips, ...overflowClipOf(style, placed)] };
  if (style.visibility !== outer.shown) return drawChildren(element, style, inner, stack);
  stack.flow.push(...decorationsOf(style, placed, outer));
  if (element instanceof HTMLCanvasElement) stack.flow.push(...paintingOf(element, placed, inner));
  /** @param {"::before" | "::after"} name */
  const drawPseudo = (name) => {
    const own = getComputedStyle(element, name);
    if (own.content === "none" || own.display === "none") return;
    const inherited = { ...inner, opacity: inner.opacity * Number(own.opacity) };
    const text = contentText(own.content, element);
    if (own.position === "absolute" && style.position !== "static" && !text) {
      const box = placePseudoBox(own, placed, style);
      const marks = decorationsOf(own, box, { ...inherited, clips: [...inherited.clips, ...clipPathOf(own, box)] });
      stack.layers.push({ z: Number(own.zIndex) || 0, marks });
    } else if (name === "::after" && text) {
      stack.flow.push(trailingText(text, element, own, inherited));
    } else {
      inherited.skipped.add(`${element.localName}.${element.className}${name}`);
    }
  };
  drawPseudo("::before");
  drawChildren(element, style, inner, stack);
  drawPseudo("::after");
}

/**
 * The text that a `content` property stands for.
 * @param {string} content
 * @param {Element} element
 */
function contentText(content, element) {
  const pieces = [...content.matchAll(/"([^"]*)"|attr\(([^)]+)\)/g)];
  return pieces.map(([, text, attribute]) => text ?? element.getAttribute(attribute) ?? "").join("");
}
