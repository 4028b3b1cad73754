// Controls the clock that paces the page's animation, `performance.now`, so that tests need not watch runs in real time.
// Timers and CSS animations are not affected.

/** Gives the page `leap(ms)`, which moves its clock ahead. A frame after a leap looks like a slow frame to the page. */
export function allowLeaps(page) {
  return page.evaluate(() => {
    if (window.leap) return;
    const now = performance.now.bind(performance);
    let ahead = 0;
    performance.now = () => now() + ahead;
    window.leap = (ms) => {
      ahead += ms;
    };
  });
}

/** Plays several times as fast while `wait` is pending. Wait only for a state that lasts: a passing one may be missed. */
export async function fastForward(page, wait) {
  await allowLeaps(page);
  await page.evaluate(() => {
    const frame = () => {
      window.leap(100);
      window.nextLeap = requestAnimationFrame(frame);
    };
    frame();
  });
  await wait();
  await page.evaluate(() => cancelAnimationFrame(window.nextLeap));
}

/** From now on each frame takes exactly 1/60 s on the page's clock, however slow the machine is. */
export function fixFrameRate(page) {
  return page.evaluate(() => {
    let now = performance.now();
    performance.now = () => now;
    const frame = () => {
      now += 1_000 / 60;
      requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  });
}
