// Makes a picture of the stage a figure: in black and white for print, and with blanks for an exam.
import { BLACK, lightness, WHITE } from "./colour.js";
import { line } from "./geometry.js";

/** @type {Blank[]} */
const BLANKS = ["outcome", "value", "role", "name"];
/** @type {Colour} */
const SHADE = [0, 0, 0, 0.08];
/** Fills that are darker than this carry white text. */
const DARK = 0.58;
/** Fills that are lighter than this are paper, not things. */
const PALE = 0.86;

/**
 * What can be left blank in a picture.
 * @param {Picture} picture
 */
export function blanksIn({ marks }) {
  const words = marks.filter((mark) => "text" in mark && !mark.parts.includes("clue"));
  return BLANKS.filter((blank) => words.some(({ parts }) => parts.includes(blank)));
}

/**
 * Colours would give the answers away, so a figure with blanks is black and white.
 * @param {Picture} picture
 * @param {boolean} isBlackAndWhite
 * @param {Blank[]} blanks
 * @returns {Picture}
 */
export function figureOf(picture, isBlackAndWhite, blanks) {
  const shown = picture.marks.filter(({ parts }) => !parts.includes("selection"));
  if (!isBlackAndWhite && blanks.length === 0) {
    // A figure goes on white paper, unless its text is meant for a dark page.
    return { ...picture, background: lightness(picture.background) > PALE ? WHITE : picture.background, marks: shown };
  }
  const marks = blanks.length > 0 ? withBlanks(shown, blanks) : shown;
  return { ...picture, background: WHITE, marks: marks.map(inBlackAndWhite).filter(({ fill, stroke }) => fill || stroke) };
}

/**
 * Removes the answers, so that they aren't in the file, and whatever else would tell them.
 * @param {(Shape | Word)[]} marks
 * @param {Blank[]} blanks
 * @returns {(Shape | Word)[]}
 */
function withBlanks(marks, blanks) {
  const slots = new Set();
  return marks.flatMap((mark) => {
    // A box beside a leader would show which node leads, so roles get none.
    if (mark.parts.includes("clue") || (blanks.includes("role") && mark.parts.includes("role"))) return [];
    if (!blanks.some((blank) => mark.parts.includes(blank))) {
      // A dashed outline says that a value isn't committed, or that an outcome is unknown.
      const isStatus = mark.parts.includes("status") && "path" in mark;
      return isStatus ? [{ ...mark, fill: mark.fill && WHITE, stroke: line(BLACK, 1.2) }] : [mark];
    }
    if (!("text" in mark) || !mark.slot || slots.has(mark.slot.path + mark.slot.matrix)) return [];
    slots.add(mark.slot.path + mark.slot.matrix);
    return [{ ...mark.slot, fill: WHITE, stroke: line(BLACK, 0.8), clips: mark.clips, parts: [] }];
  });
}

/**
 * @param {Shape | Word} mark
 * @returns {Shape | Word}
 */
function inBlackAndWhite(mark) {
  const { fill, stroke } = mark;
  if ("text" in mark) {
    return { ...mark, fill: fill && (lightness([fill[0], fill[1], fill[2], 1]) > PALE ? WHITE : BLACK), stroke: stroke && { ...stroke, colour: WHITE } };
  }
  if (mark.parts.includes("region")) return { ...mark, fill: fill && SHADE, stroke: stroke && { ...stroke, colour: SHADE } };
  const plain = mark.parts.includes("edge") ? BLACK : mark.parts.includes("paper") && WHITE;
  if (plain) return { ...mark, fill: fill && plain, stroke: stroke && { ...stroke, colour: plain } };
  // Among tallies, logs and messages, being filled means something.
  if (mark.parts.includes("clue")) return { ...mark, fill: fill && inGrey(fill), stroke: stroke && { ...stroke, colour: inGrey(stroke.colour) } };
  // Faint, wide strokes are halos. White ones keep lines apart, or draw on a dark fill.
  const isHalo = stroke !== null && stroke.width > 3 && lightness(stroke.colour) > 0.7 && lightness(stroke.colour) < 0.94;
  const ownStroke = stroke && !isHalo ? { ...stroke, colour: lightness(stroke.colour) > 0.94 ? WHITE : BLACK } : null;
  if (!fill || fill[3] < 0.3) return { ...mark, fill: null, stroke: ownStroke };
  if (lightness(fill) < DARK) return { ...mark, fill: BLACK, stroke: ownStroke };
  // What was told from the paper by its colour needs an outline now.
  const needsOutline = lightness(fill) < PALE && ownStroke?.colour !== BLACK;
  return { ...mark, fill: WHITE, stroke: needsOutline ? line(BLACK, 1.2) : ownStroke };
}

/**
 * A grey that is a little darker than the colour, so that it survives a printer.
 * @param {Colour} colour
 * @returns {Colour}
 */
function inGrey([red, green, blue, alpha]) {
  const level = Math.round(255 * lightness([red, green, blue, 1]) ** 1.6);
  return [level, level, level, alpha];
}
