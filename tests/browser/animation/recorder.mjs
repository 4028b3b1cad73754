// Records a page frame by frame. The recorder sets the page's clock, so the result doesn't depend on the machine's speed.

/** Runs in the page: stops its clock, and adds `advance(ms)` and a visible pointer, which screenshots lack. */
function takeOver() {
  let now = performance.now();
  performance.now = () => now;
  const nextFrame = () => new Promise((done) => requestAnimationFrame(done));
  window.advance = async (ms) => {
    // The page treats a long step as a slow frame, and would not play all of it.
    for (let half = 0; half < 2; half += 1) {
      now += ms / 2;
      await nextFrame();
    }
    await nextFrame();
    for (const animation of document.getAnimations()) {
      animation.pause();
      animation.currentTime += ms;
      if (animation.currentTime >= animation.effect.getComputedTiming().endTime) animation.finish();
    }
  };
  const pointer = document.body.appendChild(document.createElement("div"));
  Object.assign(pointer.style, {
    position: "fixed",
    zIndex: 1000,
    width: "22px",
    height: "22px",
    margin: "-11px",
    border: "2px solid white",
    borderRadius: "50%",
    background: "rgb(0 0 0 / 60%)",
    pointerEvents: "none",
  });
  addEventListener("pointermove", ({ clientX, clientY }) => Object.assign(pointer.style, { left: `${clientX}px`, top: `${clientY}px` }), true);
}

/** Starts to record. Each frame is a PNG and how long it shows. */
export async function record(page, frameMs, start) {
  await page.evaluate(takeOver);
  const frames = [];
  let pointer = start;
  await page.mouse.move(pointer.x, pointer.y);

  const frame = async (pageMs = frameMs) => {
    await page.evaluate((ms) => window.advance(ms), pageMs);
    frames.push({ png: await page.screenshot(), ms: frameMs });
  };
  const moveTo = async (to, ms) => {
    const [from, steps] = [pointer, Math.round(ms / frameMs)];
    for (let step = 1; step <= steps; step += 1) {
      const share = (1 - Math.cos((Math.PI * step) / steps)) / 2;
      await page.mouse.move(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
      await frame();
    }
    pointer = to;
  };
  return {
    frames,
    moveTo,
    /** Presses where the pointer is, and releases at another point. */
    async dragTo(to, ms) {
      await page.mouse.down();
      await moveTo(to, ms);
      await page.mouse.up();
    },
    /** Records until the locator is visible, and throws if that takes a minute of the page's time. */
    async until(locator) {
      for (let waited = 0; !(await locator.isVisible()); waited += frameMs) {
        if (waited > 60_000) throw new Error(`${locator} did not appear`);
        await frame();
      }
    },
    /** Records for a time. */
    async watch(ms) {
      for (let waited = 0; waited < ms; waited += frameMs) await frame();
    },
    /** Shows the last frame for longer, which costs no bytes. */
    hold(ms) {
      frames.at(-1).ms += ms;
    },
  };
}
