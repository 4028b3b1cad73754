// What the elements of the stage are to a figure.

/** What no picture has: controls, hints, focus rings, and text for screen readers. */
export const LEFT_OUT = [
  "input, select, textarea, .go, .segmented, label:has([role=switch])",
  ".client-card :is(form, button)",
  ".unseen, .hit, .ring, .ring-gap, .on-sheet, .menu, .fold, #handle, .gesture-hint, .suggested-stroke",
].join();

/** @type {[Part, string][]} */
const PARTS = [
  ["outcome", ".client-card .told"],
  ["value", ".node .value, .node-card .disc b"],
  ["role", ".stage-labels .role, .node .margin"],
  ["clue", "canvas, .mechanisms, .conflicts, .stage-labels .pin:not(.role), .flash, .spotlight"],
  ["clue", ".client-card mark, .node-cards .heading, .space-time :is(.region, .lead)"],
  ["selection", ".space-time .selection"],
  ["status", ".node .disc, .space-time .event:not(.picked)"],
  ["edge", "path.edge"],
  ["paper", ".sheet :is(rect, .piece, .gap), .space-time .tear:not(.edge)"],
  ["region", ".space-time :is(.region, .band)"],
];

/**
 * @param {Element} element
 * @param {Part[]} inherited
 */
export function partsOf(element, inherited) {
  return [...inherited, ...PARTS.filter(([, selector]) => element.matches(selector)).map(([part]) => part)];
}

/**
 * The parts of a word. Node names turn up in any text, and so do values: in what a read returned, and as a diagram's timestamps.
 * @param {string} word
 * @param {Element} element
 * @param {Part[]} inherited
 * @returns {Part[]}
 */
export function partsOfWord(word, element, inherited) {
  if (element.matches(".node .name") || /^n\d+\W?$/.test(word)) return [...inherited, "name"];
  const holdsValue = element.closest(".space-time") ? /\d/.test(word) : /\d/.test(element.closest(".told")?.textContent ?? "");
  return holdsValue || isNodeState(element) ? [...inherited, "value"] : inherited;
}

/**
 * Whether an element is a line of a node's card, such as what an acceptor has promised.
 * @param {Element} element
 */
export function isNodeState(element) {
  return element.closest(".node-card") !== null && !element.closest("h3, .disc, .fault");
}
