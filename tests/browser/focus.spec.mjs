// A keyboard user never loses the focus, even if the button that they pressed disappears.
import { open } from "./desk.mjs";
import { expect, test } from "./page.mjs";
import { sweep } from "./tags.mjs";

test.use({ reducedMotion: "reduce" });

test("confirming a dialog returns the focus to the button that opened it", async ({ page }) => {
  await open(page);
  const opener = page.getByRole("button", { name: "Partition…" });
  await opener.press("Enter");
  await page.getByRole("button", { name: "Partition the network" }).press("Enter");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(opener).toBeFocused();
});

/** Runs in the page. Focuses the first button that hasn't been pressed yet, and returns its name. */
function focusNext(pressed) {
  const nameOf = (button) => (button.ariaLabel ?? button.textContent).trim();
  const isNew = (button) => button.checkVisibility() && !button.disabled && !pressed.includes(nameOf(button));
  const buttons = (root) => [...root.querySelectorAll("button:not([role=tab], #roam, .show-me *)")];
  const dialog = document.querySelector("dialog[open]");
  if (dialog && !buttons(dialog).some(isNew)) dialog.close();
  const next = buttons(dialog?.open ? dialog : document.querySelector("main")).find(isNew);
  next?.focus();
  return next && nameOf(next);
}

/** These buttons open another page, where the focus starts afresh. */
const LEAVING = ["What does it cost?"];

const ADDRESSES = ["", "?scenario=paxos", "?lesson=the-cut", "?challenge=redis"];
const options = sweep(ADDRESSES, []);

for (const address of ADDRESSES) {
  test(`every button leaves the focus on a control at "${address}"`, options(address), async ({ page }) => {
    test.slow();
    await open(page, address);
    const pressed = [];
    while (pressed.length < 30) {
      const name = await page.evaluate(focusNext, [...pressed, ...LEAVING]);
      if (!name) break;
      pressed.push(name);
      await page.keyboard.press("Enter");
      // The page removes a button with its next frame.
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      await expect.poll(() => page.evaluate(() => document.activeElement.tagName), { message: name }).not.toBe("BODY");
    }
    expect(pressed.length).toBeGreaterThan(8);
  });
}
