// Text, word by word, where the browser has put it. Programs for slides run the words of a longer text together.
import { colourOf } from "./colour.js";
import { lengthOf, line, plain, polyline, roundedBox } from "./geometry.js";
import { isNodeState, partsOfWord } from "./parts.js";
import { SANS_SERIF } from "./svg.js";

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
const range = document.createRange();
/** @type {Map<string, TextMetrics>} */
const measured = new Map();

/**
 * @param {string} text
 * @param {CSSStyleDeclaration} style
 */
function measure(text, style, family = style.fontFamily) {
  const font = `${style.fontStyle} ${style.fontWeight} 100px ${family}`;
  let metrics = measured.get(font + text);
  if (!metrics) {
    ruler.font = font;
    metrics = ruler.measureText(text);
    measured.set(font + text, metrics);
  }
  const scale = lengthOf(style.fontSize) / 100;
  // How far the baseline is below the middle of the text's box.
  const drop = (scale * (metrics.fontBoundingBoxAscent - metrics.fontBoundingBoxDescent)) / 2;
  return { width: scale * metrics.width, drop };
}

/**
 * The words of a text node with their boxes. A word that is broken over two lines comes letter by letter.
 * @param {Text} node
 * @returns {[string, DOMRect][]}
 */
function placedWords(node) {
  /** @type {(start: number, text: string) => DOMRect[]} */
  const boxesOf = (start, text) => {
    range.setStart(node, start);
    range.setEnd(node, start + text.length);
    return [...range.getClientRects()].filter((box) => box.width > 0);
  };
  return [...node.data.matchAll(/\S+/g)].flatMap(({ 0: word, index: start }) => {
    const boxes = boxesOf(start, word);
    const pieces = boxes.length > 1 ? [...word.matchAll(/\P{M}\p{M}*/gu)].map((it) => ({ text: it[0], at: it.index })) : [{ text: word, at: 0 }];
    return pieces.flatMap(({ text, at }) => {
      const [box] = boxes.length > 1 ? boxesOf(start + at, text) : boxes;
      return box ? [/** @type {[string, DOMRect]} */ ([text, box])] : [];
    });
  });
}

/**
 * Sets each line again with Arial's widths. In the places that a wider or narrower font gave them, the words would gape or collide.
 * @param {[string, DOMRect][]} words
 * @param {CSSStyleDeclaration} style
 * @param {string} alignment
 * @param {number} scale
 * @returns {[string, DOMRect][]}
 */
function setInArial(words, style, alignment, scale) {
  /** @param {string} text */
  const widthOf = (text) => measure(text, style, SANS_SERIF).width * scale;
  const shareLeftOver = { center: 0.5, middle: 0.5, end: 1, right: 1 }[alignment] ?? 0;
  return words.map(([text, box], at) => {
    const line = words.filter(([, other]) => Math.abs(other.y - box.y) < 1);
    const [first, last] = [line[0][1], line[line.length - 1][1]];
    const texts = line.map(([word]) => word);
    const start = first.left + shareLeftOver * (last.right - first.left - widthOf(texts.join(" ")));
    const end = start + widthOf(texts.slice(0, line.indexOf(words[at]) + 1).join(" "));
    return [text, new DOMRect(end - widthOf(text), box.y, widthOf(text), box.height)];
  });
}

/**
 * @param {Text} node
 * @param {Element} parent
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 * @returns {(Word | Shape)[]}
 */
export function wordsOf(node, parent, style, inherited) {
  let placed = placedWords(node);
  const isWhole = placed.length === node.data.match(/\S+/g)?.length;
  if (isWhole && inherited.linear.b === 0 && !/^Arial|monospace/.test(style.fontFamily)) {
    placed = setInArial(placed, style, parent instanceof SVGElement ? style.textAnchor : style.textAlign, inherited.linear.a);
  }
  const words = placed.map(([text, box]) => word(text, box, parent, style, inherited));
  if (parent instanceof SVGElement) {
    // An outline sets the text off from what is behind it, so all outlines come before any letter.
    const stroke = line(colourOf(style.stroke, inherited.opacity), lengthOf(style.strokeWidth));
    const outlines = stroke ? words.map((it) => ({ ...it, fill: null, stroke: { ...stroke, join: /** @type {const} */ ("round") } })) : [];
    return [...outlines, ...words, ...words.flatMap((it) => strikeThrough(it, parent, style))];
  }
  return [...words, ...words.flatMap((it) => strikeThrough(it, parent, style))];
}

/**
 * The text of an inline `::after`, which ends where its element does.
 * @param {string} text
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 */
export function trailingText(text, element, style, inherited) {
  range.selectNodeContents(element);
  const before = [...range.getClientRects()].at(-1) ?? element.getBoundingClientRect();
  const width = measure(text, style, SANS_SERIF).width * inherited.linear.a;
  return word(text, new DOMRect(before.right, before.top, width, before.height), element, style, inherited);
}

/**
 * @param {string} text
 * @param {DOMRect} box
 * @param {Element} parent
 * @param {CSSStyleDeclaration} style
 * @param {Inherited} inherited
 * @returns {Word}
 */
function word(text, box, parent, style, { origin, linear, opacity, clips, parts }) {
  const [size, { width, drop }] = [lengthOf(style.fontSize), measure(text, style)];
  // The middle of a box stays its middle however the text is turned.
  const matrix = origin.translate(box.x + box.width / 2, box.y + box.height / 2).multiply(linear).translate(0, drop);
  const own = partsOfWord(text, parent, parts);
  const slotWidth = Math.max(width + 4, 1.25 * size);
  const slot = { path: roundedBox({ x: -slotWidth / 2, y: -0.86 * size, width: slotWidth, height: 0.92 * size }, [2, 2, 2, 2]), matrix: plain(matrix) };
  return {
    text: style.textTransform === "uppercase" ? text.toUpperCase() : text,
    size,
    isBold: Number(style.fontWeight) >= 600,
    isItalic: style.fontStyle !== "normal",
    isMonospace: style.fontFamily.includes("monospace"),
    matrix: plain(matrix),
    fill: parent instanceof SVGElement ? colourOf(style.fill, opacity * Number(style.fillOpacity)) : colourOf(style.color, opacity),
    stroke: null,
    clips,
    parts: own,
    slot: own.includes("outcome") || isNodeState(parent) ? lineSlot(parent, origin) : slot,
  };
}

/**
 * The rest of a card's line, so that the size of a blank gives nothing away.
 * @param {Element} element
 * @param {DOMMatrix} origin
 * @returns {Outline}
 */
function lineSlot(element, origin) {
  const start = element.closest(".told, p") ?? element;
  const { x, y, height } = start.getBoundingClientRect();
  const { right } = (start.closest("p") ?? start).getBoundingClientRect();
  return { path: roundedBox({ x, y: y + 1, width: right - x, height: height - 2 }, [4, 4, 4, 4]), matrix: plain(origin) };
}

/**
 * @param {Word} word
 * @param {Element} parent
 * @param {CSSStyleDeclaration} style
 * @returns {Shape[]}
 */
function strikeThrough({ text, size, matrix, fill, clips, parts }, parent, style) {
  // A decoration reaches an element's descendants without being inherited.
  const styles = [style, getComputedStyle(parent.parentElement ?? parent)];
  const struck = styles.find((it) => it.textDecorationLine.includes("line-through"));
  if (!struck) return [];
  const colour = parent instanceof SVGElement ? fill : colourOf(struck.textDecorationColor, fill?.[3] ?? 1);
  const stroke = line(colour, lengthOf(struck.textDecorationThickness, size) || size / 12);
  const [half, y] = [measure(text, style).width / 2 + 0.1 * size, -0.3 * size];
  return [{ path: polyline([[-half, y], [half, y]]), matrix, fill: null, stroke, clips, parts }];
}
