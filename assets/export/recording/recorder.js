// Plays a talk in a hidden frame, one frame of video at a time.
/** @import { Order, Reply } from "./slide.js" */

/** The name by which the page knows that it is being recorded. */
const FRAME_NAME = "netsplit-recording";
/** How long the frame may take to load, in milliseconds. */
const PATIENCE = 60_000;
/** A step that plays for this many seconds never ends. */
const STEP_SECONDS_MAX = 300;
/** How long the stage takes to come to rest after a stop, in seconds. */
const SETTLING = 0.8;
/** The frames per second at which the clock is advanced when only the stops are wanted. */
export const STILL_RATE = 5;

/**
 * @typedef {object} Shooting
 * @property {"slide" | "stage"} shows
 * @property {number} rate Frames per second.
 * @property {(picture: Picture, slide: Slide) => Promise<void>} [onFrame] Gets the frames in which a step plays.
 * @property {(picture: Picture, slide: Slide) => Promise<void>} onStop
 */

/**
 * Presses the remote of the slide at an address until it has nothing left to show.
 * @param {string} address
 * @param {Job} job
 * @param {Shooting} shooting
 */
export async function record(address, { signal, report }, { shows, rate, onFrame, onStop }) {
  const url = new URL(address);
  // A file is the same whether or not its author prefers reduced motion.
  url.searchParams.set("motion", "full");
  const frame = Object.assign(document.createElement("iframe"), { name: FRAME_NAME, src: url.href, className: "recording-frame", inert: true });
  try {
    const ask = await connect(frame, signal);
    /** @type {(presses: boolean, milliseconds: number, isShot: boolean) => Promise<Reply & { slide: Slide }>} */
    const advance = (presses, milliseconds, isShot) => whenLoaded(ask, { presses, milliseconds, shows, isShot });
    for (let isFirst = true, isLast = false; !isLast; isFirst = false) {
      let { slide } = await advance(!isFirst, 0, false);
      const isShot = onFrame !== undefined && slide.isPlaying;
      for (let count = 0, framesLeft = Math.ceil(SETTLING * rate); framesLeft > 0; count += 1) {
        if (count > STEP_SECONDS_MAX * rate) throw new Error(`“${slide.headline}” doesn’t come to its stop`);
        const reply = await advance(false, 1000 / rate, isShot);
        slide = reply.slide;
        if (!slide.isPlaying) framesLeft -= 1;
        if (reply.picture) await onFrame?.(reply.picture, slide);
        // How long a step will play isn't known, so its share is approached without being reached.
        report((slide.step + count / (count + 3 * rate)) / slide.stepCount);
      }
      const { picture } = await advance(false, 1000 / rate, true);
      if (!picture) throw new Error("the slide has no stage");
      await onStop(picture, slide);
      isLast = slide.isLast;
    }
  } finally {
    frame.remove();
  }
}

/**
 * Gives an order, and waits until the slide is there. Loading takes real time, so the slide's clock stands still meanwhile.
 * @param {(order: Order) => Promise<Reply>} ask
 * @param {Order} order
 */
async function whenLoaded(ask, order) {
  const deadline = performance.now() + PATIENCE;
  let reply = await ask(order);
  while (!reply.slide) {
    if (performance.now() > deadline) throw new Error("the slide didn’t load. Check the connection");
    await new Promise((resolve) => setTimeout(resolve, 20));
    reply = await ask({ ...order, presses: false, milliseconds: 0 });
  }
  return { ...reply, slide: reply.slide };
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
