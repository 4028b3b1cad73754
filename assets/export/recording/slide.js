// The recorded slide's side of a recording. It runs in the slide's frame, because a page that was opened from disk can't reach into it.
import { SANS_SERIF } from "../picture/svg.js";
import { pictureOf } from "../picture/walker.js";
import { takeOverClock } from "./clock.js";

/**
 * @typedef {object} Order
 * @property {boolean} presses Whether the remote is pressed first.
 * @property {number} milliseconds How far the clock is advanced.
 * @property {"slide" | "stage" | null} shows What the picture in the reply is of.
 */

/**
 * @typedef {object} Reply
 * @property {boolean} isAtStop Whether the slide shows a caption or a question, which it doesn't while it loads or plays.
 * @property {Picture} [picture]
 * @property {string} [problem]
 */

/** Prepares the window before the page's program starts, and then takes orders from the page around it. */
export function serveSlide() {
  const advance = takeOverClock();
  const root = document.documentElement;
  // The layout must fit the font that the files name.
  root.style.setProperty("--font", SANS_SERIF);
  root.classList.add("recorded");
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = async (/** @type {MessageEvent<Order>} */ { data: { presses, milliseconds, shows } }) => {
    try {
      if (shows === "stage") root.classList.add("recorded-stage");
      if (presses) document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
      await advance(milliseconds);
      const shown = shows && document.querySelector(shows === "stage" ? ".stages" : ".talk-slide");
      port1.postMessage({
        isAtStop: document.querySelector(".talk-text h1") !== null,
        picture: shown instanceof HTMLElement ? pictureOf(shown) : undefined,
        problem: document.querySelector("#trouble:not([hidden]) #trouble-text, #unreadable")?.textContent,
      });
    } catch (error) {
      port1.postMessage({ isAtStop: false, problem: String(error) });
    }
  };
  parent.postMessage("netsplit-recording", "*", [port2]);
}
