// The recorded slide's side of a recording. It runs in the slide's frame, because a page that was opened from disk can't reach into it.
import { SANS_SERIF } from "../picture/svg.js";
import { pictureOf } from "../picture/walker.js";
import { takeOverClock } from "./clock.js";

/**
 * @typedef {object} Order
 * @property {boolean} presses Whether the remote is pressed first.
 * @property {number} milliseconds How far the clock is advanced.
 * @property {"slide" | "stage"} shows What is being recorded.
 * @property {boolean} isShot Whether the reply has a picture of that.
 */

/**
 * @typedef {object} Reply
 * @property {Slide | null} slide What it says, unless it is loading.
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
  port1.onmessage = async (/** @type {MessageEvent<Order>} */ { data: { presses, milliseconds, shows, isShot } }) => {
    try {
      if (shows === "stage") root.classList.add("recorded-stage");
      if (presses) document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
      await advance(milliseconds);
      const shown = isShot && document.querySelector(shows === "stage" ? ".stages" : ".scene");
      const slide = window.netsplit.currentSlide?.() ?? null;
      port1.postMessage({
        slide,
        picture: shown instanceof HTMLElement ? pictureOf(shown) : undefined,
        problem: slide?.problem ?? document.querySelector("#trouble:not([hidden]) #trouble-text, #unreadable, #no-lesson")?.textContent,
      });
    } catch (error) {
      port1.postMessage({ slide: null, problem: String(error) });
    }
  };
  parent.postMessage("netsplit-recording", "*", [port2]);
}
