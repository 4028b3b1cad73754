// A talk that is given from the speaker's window of reveal.js, with the audience's window beside it.
import { VERSIONS } from "./host.mjs";
import { expect as usual } from "./page.mjs";
import { pressUntil, scene, test } from "./talk.mjs";

// Nine scenes share one thread, and a run plays more slowly when frames are late.
const expect = usual.configure({ timeout: 60_000 });

for (const version of VERSIONS) {
  // The plugin for notes of version 4 takes every message for JSON, and says so when it is none.
  test.describe(() => {
  test.use({ allowed: version === "4" ? ["is not valid JSON"] : [] });
  test(`reveal.js ${version}: it steers the scenes that the audience sees to the end, and shows what comes next`, { tag: "@rare" }, async ({ page, talk }) => {
    test.setTimeout(300_000);
    const { frame, slide } = await talk({ version });
    const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
    const [now, ahead] = ["#current-slide", "#upcoming-slide"].map((id) => speaker.frameLocator(`${id} iframe`));
    const indices = async (id) => (await speaker.locator(`${id} iframe`).elementHandle()).contentFrame().then((it) => it.evaluate(() => Reveal.getIndices().h));
    const press = (key = "ArrowRight") => speaker.keyboard.press(key);
    const story = (deck) => scene(deck, 1).locator("#story");

    await expect(scene(now, 1).locator("#story")).toBeAttached();
    await pressUntil(page, press, async () => (await slide()) === 1);
    const told = ["Pull the cable", "the minority waits", "Both sides acknowledge"];
    for (const [at, words] of told.entries()) {
      await expect(story(page), "the audience").toContainText(words);
      await expect(story(now), "the speaker's copy").toContainText(words);
      if (told[at + 1]) await expect(story(ahead), "what comes next").toContainText(told[at + 1]);
      expect(await slide()).toBe(1);
      if (told[at + 1]) await press();
    }
    // Back is back for all three.
    await press("ArrowLeft");
    for (const deck of [page, now]) await expect(story(deck)).toContainText(told[1]);
    await expect(story(ahead)).toContainText(told[2]);

    const steps = await pressUntil(page, press, async () => (await slide()) === 2);
    expect(steps).toBeGreaterThanOrEqual(2);
    const title = (deck) => scene(deck, 2).locator("#step-title");
    for (const deck of [page, now]) await expect(title(deck)).toHaveText("Choosing consistency");
    await expect(title(ahead), "the lesson's next step").not.toHaveText("Choosing consistency");
    await expect.poll(() => indices("#upcoming-slide")).toBe(2);
    await pressUntil(page, press, async () => (await slide()) === 3);
    const play = (deck) => scene(deck, 3).locator("#play");
    await expect(frame(3).locator("#node-n1")).toBeVisible();
    for (const deck of [page, now]) await expect(play(deck), "a preview plays while the audience's scene does").toHaveAttribute("aria-label", "Pause");
    await pressUntil(page, press, async () => (await slide()) === 4);
    for (const id of ["#current-slide", "#upcoming-slide"]) await expect.poll(() => indices(id)).toBe(4);
    await speaker.close();
  });
  });
}
