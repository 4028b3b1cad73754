// Replaces a window's time with one that moves only when it is told to, so that a recording doesn't depend on the machine's speed.

/** Lets everything run that is waiting for no timer. Hidden tabs delay timers, but not messages. */
export function settle() {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}

/**
 * Takes over the clock, timers, animation frames, CSS animations and observers of layout.
 * @returns {(milliseconds: number) => Promise<void>} what advances them all by one frame
 */
export function takeOverClock() {
  let now = 0;
  let lastId = 0;
  /** @type {Map<number, { at: number, run: () => void }>} */
  const pending = new Map();
  /** @type {(run: () => void, delay?: number) => number} */
  const schedule = (run, delay = 0) => {
    lastId += 1;
    pending.set(lastId, { at: now + delay, run });
    return lastId;
  };
  /** @param {number} id */
  const cancel = (id) => pending.delete(id);
  const { ResizeObserver, reportResizes } = polledResizeObserver();
  performance.now = () => now;
  Object.assign(window, {
    setTimeout: schedule,
    clearTimeout: cancel,
    requestAnimationFrame: (/** @type {FrameRequestCallback} */ run) => schedule(() => run(now)),
    cancelAnimationFrame: cancel,
    ResizeObserver,
    // A scene pauses when it hears that it is out of sight.
    IntersectionObserver: class {
      observe() {}
    },
  });
  /** @type {WeakMap<Animation, number>} */
  const starts = new WeakMap();
  return async (milliseconds) => {
    now += milliseconds;
    const due = [...pending].filter(([, { at }]) => at <= now).sort(([, one], [, other]) => one.at - other.at);
    for (const [id, { run }] of due) {
      if (pending.delete(id)) run();
    }
    await settle();
    if (reportResizes()) await settle();
    for (const animation of document.getAnimations()) {
      if (!starts.has(animation)) starts.set(animation, now);
      const played = now - (starts.get(animation) ?? now);
      if (played >= Number(animation.effect?.getComputedTiming().endTime)) {
        animation.finish();
      } else {
        animation.pause();
        animation.currentTime = played;
      }
    }
  };
}

/** The real observer reports when the browser next paints, which may be any number of frames later, or never in a hidden tab. */
function polledResizeObserver() {
  /** @type {Set<ResizeObserver>} */
  const observers = new Set();
  class ResizeObserver {
    /** @type {Map<Element, string>} */
    sizes = new Map();

    /** @param {() => void} report */
    constructor(report) {
      this.report = report;
      observers.add(this);
    }

    /** @param {Element} element */
    observe(element) {
      this.sizes.set(element, "");
    }

    disconnect() {
      observers.delete(this);
    }
  }
  const reportResizes = () => {
    let hasResized = false;
    for (const { sizes, report } of observers) {
      for (const [element, before] of sizes) {
        sizes.set(element, `${element.clientWidth} ${element.clientHeight}`);
        if (sizes.get(element) === before) continue;
        hasResized = true;
        report();
      }
    }
    return hasResized;
  };
  return { ResizeObserver, reportResizes };
}
