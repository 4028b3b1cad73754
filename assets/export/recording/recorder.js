// Plays a talk in a hidden frame, one frame of video at a time.
/** @import { Order, Reply } from "./slide.js" */

/** The name by which the page knows that it is being recorded. */
const FRAME_NAME = "netsplit-recording";
/** How long the frame may take to load, in milliseconds. */
const PATIENCE = 60_000;
/** A step plays for at most six seconds, so one that takes this many never ends. */
const STEP_SECONDS_MAX = 30;
/** How long the stage takes to come to rest after a stop, in seconds. */
const SETTLING = 0.8;
/** The frames per second at which the clock is advanced when only the stops are wanted. */
export const STILL_RATE = 5;

/**
 * @typedef {object} Shooting
 * @property {"slide" | "stage"} shows
 * @property {number} rate Frames per second.
 * @property {(picture: Picture, slide: number) => Promise<void>} [onFrame] Gets the frames in which a step plays.
 * @property {(picture: Picture, slide: number) => Promise<void>} onStop
 */

/**
 * Goes through every slide of a talk.
 * @param {Talk} talk
 * @param {Job} job
 * @param {Shooting} shooting
 */
export async function record({ address, slides }, { signal, report }, { shows, rate, onFrame, onStop }) {
  const url = new URL(address);
  // A file is the same whether or not its author prefers reduced motion.
  url.searchParams.set("motion", "full");
  const frame = Object.assign(document.createElement("iframe"), { name: FRAME_NAME, src: url.href, className: "recording-frame", inert: true });
  try {
    const ask = await connect(frame, signal);
    /** @type {(presses: boolean, isShot: boolean) => Promise<Reply>} */
    const advance = (presses, isShot) => ask({ presses, milliseconds: 1000 / rate, shows: isShot ? shows : null });
    await waitForFirstSlide(ask, shows);
    for (const [index, slide] of slides.entries()) {
      const isShot = onFrame !== undefined && index > 0 && slide.choices.length === 0;
      let framesLeft = Math.ceil(SETTLING * rate);
      for (let count = 0; framesLeft > 0; count += 1) {
        if (count > STEP_SECONDS_MAX * rate) throw new Error(`“${slide.headline}” doesn’t come to its stop`);
        const { isAtStop, picture } = await advance(index > 0 && count === 0, isShot);
        if (isAtStop) framesLeft -= 1;
        if (picture) await onFrame?.(picture, index);
        // How long a step will play isn't known, so its share is approached without being reached.
        report((index + count / (count + 3 * rate)) / slides.length);
      }
      const { picture } = await advance(false, true);
      if (!picture) throw new Error("the slide has no stage");
      await onStop(picture, index);
    }
  } finally {
    frame.remove();
  }
}

/**
 * Loading takes real time, so the slide's clock stands still meanwhile.
 * @param {(order: Order) => Promise<Reply>} ask
 * @param {Order["shows"]} shows
 */
async function waitForFirstSlide(ask, shows) {
  const deadline = performance.now() + PATIENCE;
  while (!(await ask({ presses: false, milliseconds: 0, shows })).isAtStop) {
    if (performance.now() > deadline) throw new Error("the slide didn’t load. Check the connection");
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/**
 * Loads the frame, and returns the way to give it orders.
 * @param {HTMLIFrameElement} frame
 * @param {AbortSignal} signal
 */
async function connect(frame, signal) {
  /** @type {(error: unknown) => void} */
  let fail = () => {};
  signal.throwIfAborted();
  signal.addEventListener("abort", () => fail(signal.reason), { once: true });
  const listening = new AbortController();
  const timer = setTimeout(() => fail(new Error("the slide didn’t load. Check the connection")), PATIENCE);
  /** @type {Promise<MessagePort>} */
  const connected = new Promise((resolve, reject) => {
    fail = reject;
    /** @param {MessageEvent} event */
    const hear = ({ source, data, ports }) => source === frame.contentWindow && data === FRAME_NAME && resolve(ports[0]);
    addEventListener("message", hear, { signal: listening.signal });
    document.body.append(frame);
  });
  const port = await connected.finally(() => {
    clearTimeout(timer);
    listening.abort();
  });
  /** @type {(order: Order) => Promise<Reply>} */
  return (order) => {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      fail = reject;
      port.onmessage = ({ data }) => (data.problem ? reject(new Error(data.problem)) : resolve(data));
      port.postMessage(order);
    });
  };
}
