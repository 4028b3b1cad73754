// Lessons: one is finished by mouse, one by keyboard alone; the way back is exact; what was done is kept where it can be.
import { fastForward } from "./clock.mjs";
import { choose, clock, details, part, pauseAt, tool } from "./desk.mjs";
import { allIds, doStep, finishLesson, lesson, next, noteRuns, open, runStarted, STILL_TO_PLAY, settled, skipRun, stepLine, watchPair } from "./lesson.mjs";
import { expect, overflow, test } from "./page.mjs";
import { rareUnless } from "./tags.mjs";

test.beforeEach(({ page }) => page.addInitScript(noteRuns));

/** Cuts a link by a click on a place where nothing lies over it, as a hand would look for one. */
async function cutLink(page, link) {
  const button = page.locator(`#link-${link}`);
  await expect(async () => {
    const at = await button.evaluate((button) => {
      const path = button.querySelector(".hit");
      const toWindow = path.getScreenCTM();
      for (let share = 0.2; share < 0.9; share += 0.05) {
        const { x, y } = path.getPointAtLength(path.getTotalLength() * share).matrixTransform(toWindow);
        if (button.contains(document.elementFromPoint(x, y))) return { x, y };
      }
      return null;
    });
    expect(at, `${link} can be pointed at`).not.toBeNull();
    await page.mouse.click(at.x, at.y);
    await expect(button).toHaveAttribute("aria-label", /Heal$/, { timeout: 1_000 });
  }).toPass({ timeout: 10_000 });
}

test.describe("with reduced motion", () => {
  // What moves is looked at below and in other files, and takes a good part of the time that a lesson takes.
  test.use({ contextOptions: { reducedMotion: "reduce" } });
  // This lesson has every kind of step, and its goal is reached by hand. `sweep.spec.mjs` finishes every lesson.
  test("zombie-leader is finished by mouse", async ({ page }) => {
    test.setTimeout(240_000);
    const goal = async () => {
      for (const link of ["n1-n3", "n1-n4", "n1-n5", "n2-n3", "n2-n4", "n2-n5"]) await cutLink(page, link);
    };
    await finishLesson(page, "zombie-leader", { goal });
  });
});

/** Presses Tab until something has the focus. */
async function tabTo(page, selector) {
  for (let presses = 0; presses < 80; presses += 1) {
    if (await page.evaluate((selector) => document.activeElement?.matches(selector), selector)) return;
    await page.keyboard.press("Tab");
  }
  throw new Error(`the tab key does not reach ${selector}`);
}

test("who wants to skip a wait that has just ended skips no result", { tag: "@rare" }, async ({ page }) => {
  await open(page, "gray-failure", "both-answers");
  await next(page).evaluate((key) => {
    const observer = new MutationObserver(() => {
      if (key.textContent.trim() !== "Play on") return;
      observer.disconnect();
      setTimeout(() => {
        key.click();
        window.hasClickedLate = true;
      }, 50);
    });
    observer.observe(key, { childList: true, characterData: true, subtree: true });
  });
  await next(page).click();
  await fastForward(page, () => page.waitForFunction(() => window.hasClickedLate, null, { timeout: 60_000 }));
  await expect(next(page)).toHaveText("Play on");
  await next(page).click();
  await runStarted(page);
});

test("quorum-arithmetic is finished by keys alone", async ({ page }) => {
  test.setTimeout(240_000);
  const { steps } = lesson("quorum-arithmetic");
  await open(page, "quorum-arithmetic");
  const press = async (selector, key = "Enter") => {
    await tabTo(page, selector);
    await page.keyboard.press(key);
  };
  // The button has the focus before its label is read: a run may end by itself while Tab is being pressed.
  const playByKeys = async () => {
    await tabTo(page, "#next");
    while (STILL_TO_PLAY.test(await next(page).textContent())) await press("#next");
  };
  for (const [at, step] of steps.entries()) {
    await settled(page);
    await expect(stepLine(page)).toContainText(`Step ${at + 1} of`);
    // After Next the heading has the focus, so that a screen reader begins there.
    if (at > 0) await expect(page.locator("#step-title")).toBeFocused();
    const { kind } = step;
    if (kind.predict || kind.observe) await press(".question .answer");
    if (kind.run) await playByKeys();
    if (kind.goal) await press("#show-me");
    if (kind.explain) await press("#compare");
    if (kind.twin) await playByKeys();
    if (kind.vary) {
      await press(".option");
      await runStarted(page);
      await playByKeys();
    }
    await expect(next(page)).not.toHaveText(STILL_TO_PLAY, { timeout: 30_000 });
    await expect(next(page)).toHaveAttribute("aria-disabled", "false");
    await press("#next");
  }
  // The last step leads to the summary, and that to the lesson that comes next.
  await expect(stepLine(page)).toHaveText("Summary");
  await expect(next(page)).toHaveAttribute("href", "?lesson=minority-lockdown");
  await press("#next");
  await expect(page.locator("#step-title")).toHaveText(lesson("minority-lockdown").steps[0].title);
});

/** The whole run at this moment, as its link holds it: the record and the hash of everything that happened. */
async function record(page) {
  await page.locator("#share").click();
  const link = await page.locator("#share-link").inputValue();
  await page.getByRole("button", { name: "Close" }).click();
  return link.split("#")[1];
}

test("back restores the very same run", { tag: "@rare" }, async ({ page }) => {
  const { steps } = lesson("zombie-leader");
  const seen = [];
  await open(page, "zombie-leader");
  for (const step of steps.slice(0, 5)) {
    await settled(page);
    if (step.kind.run && seen.length > 0) {
      // It plays, since Next has said so: from its beginning once more.
      await page.locator("#again").click();
      await expect(next(page)).toHaveText("Play");
    }
    seen.push(await record(page));
    await doStep(page, step);
    await next(page).click();
  }
  expect(new Set(seen).size, "the steps begin with different runs, a question with the one before").toBeGreaterThan(2);
  for (const before of seen.toReversed()) {
    await page.locator("#back").click();
    await settled(page);
    expect(await record(page)).toBe(before);
  }
  // And on again: what was not changed is as it was.
  await expect(stepLine(page)).toContainText("Step 1 of");
});

test("a link leads to the run that the way there leads to", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "predict-read");
  const walked = await record(page);
  await open(page, "zombie-leader", "6");
  expect(await record(page)).toBe(walked);
  await expect(page.locator("#step-title")).toHaveText("Bob asks the zombie");
});

/** Opens the link of the present step in a browser that has seen nothing, and looks at it there. */
async function elsewhere(page, look) {
  await page.locator("#share").click();
  const link = await page.locator("#share-link").inputValue();
  await page.getByRole("button", { name: "Close" }).click();
  const context = await page.context().browser().newContext();
  try {
    const other = await context.newPage();
    await other.addInitScript(noteRuns);
    await other.goto(link);
    await expect(stepLine(other)).toBeVisible({ timeout: 20_000 });
    await settled(other);
    await look(other);
  } finally {
    await context.close();
  }
}

test("a link from the middle of a step leads there, with the same run", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "write");
  const start = await clock(page);
  await next(page).click();
  await pauseAt(page, start + 0.05);
  const [here, time] = [await record(page), await clock(page)];
  await elsewhere(page, async (other) => {
    await expect(other.locator("#step-title")).toHaveText("Meanwhile, on the other side");
    expect(await clock(other)).toBe(time);
    expect(await record(other)).toBe(here);
    // And it goes on from there to the end that the step has.
    await expect(next(other)).toHaveText("Play");
    await next(other).click();
    await skipRun(other);
    await expect(other.locator(".meant")).toBeVisible();
    await expect(other.locator(".changed")).toHaveCount(0);
  });
});

test("a link to one of the runs that a step compares leads to that run", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "reads");
  await page.locator(".option").last().click();
  await skipRun(page);
  await expect(page.locator(".came")).toHaveCount(1);
  const here = await record(page);
  await elsewhere(page, async (other) => {
    await expect(other.locator(".option").last()).toHaveAttribute("aria-pressed", "true");
    await expect(other.locator(".came")).toContainText("stale read");
    expect(await record(other)).toBe(here);
  });
});

test("a step's run opens in the playground, and the browser's Back returns to the step", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "write");
  const [own, time] = [await page.locator(".ground .link.cut").count(), await clock(page)];
  expect(own).toBeGreaterThan(0);
  await page.locator("#roam").click();
  await expect(page.getByRole("button", { name: /^CP/ })).toBeVisible();
  await expect(page.locator(".ground .link.cut")).toHaveCount(own);
  expect(await clock(page)).toBe(time);
  await page.goBack();
  await expect(page.locator("#step-title")).toHaveText("Meanwhile, on the other side");
});

test("the list of steps leads to any step, and the browser's Back and Forward follow", async ({ page }) => {
  await open(page, "the-cut", "predict-c");
  await stepLine(page).click();
  const steps = page.getByRole("list", { name: "Steps" });
  await expect(steps, "a title would give the outcome away").not.toContainText("The minority side");
  await steps.getByRole("button", { name: "Choosing availability" }).click();
  await expect(page).toHaveURL(/step=predict-a$/);
  await page.goBack();
  await expect(page.locator("#step-title")).toHaveText("Choosing consistency");
  await page.goForward();
  await expect(page.locator("#step-title")).toHaveText("Choosing availability");
});

test("a link whose run does not fit its step is free to explore", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "12");
  await choose(page, page.locator("#node-n3"), "Crash");
  // Time runs after what learners do on their own.
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await page.locator("#play").click();
  const here = await record(page);
  await page.goto(`./?lesson=zombie-leader&step=predict-write#${here}`);
  await expect(page.locator(".lesson")).toContainText("You are on your own now");
  await expect(page.locator("#back")).toBeHidden();
  expect(await record(page)).toBe(here);
  await next(page).click();
  await settled(page);
  await expect(page.locator(".question")).toBeVisible();
});

test("each of two runs has its own requests and verdict", { tag: "@rare" }, async ({ page }) => {
  await open(page, "the-cut", "both-write");
  await watchPair(page);
  const [cp, ap] = await page.locator(".run-card").all();
  await expect(cp.locator(".ledger b")).toHaveText(["rejected", "1", "acknowledged", "4"]);
  await expect(cp.locator("#client-c1")).toHaveAccessibleName("Alice, Add 5, rejected");
  for (const run of [cp, ap]) await expect(run.locator(".healed-seam path")).toHaveAttribute("d", /^M/);
  await expect(cp.locator(".verdict-pill")).toHaveText("Linearizable");
  await expect(ap.locator(".ledger b")).toHaveText(["acknowledged, later lost", "1, stale", "acknowledged", "4, should be 9"]);
  await expect(ap.locator(".verdict-pill")).toHaveText("Not linearizable");
});

test("a goal that was reached is reached behind a link too", { tag: "@rare" }, async ({ page }) => {
  await open(page, "minority-lockdown", "split");
  await page.locator("#show-me").click();
  await expect(next(page)).toHaveText(/^Next/);
  const here = await record(page);
  await elsewhere(page, async (other) => {
    await expect(other.locator(".reached")).toBeVisible();
    expect(await record(other)).toBe(here);
  });
});

test("who changes a run is told, and may take it back", { tag: "@rare" }, async ({ page }) => {
  await open(page, "minority-lockdown", "splits");
  // Paused in the page itself, before the run can end.
  const paused = page.waitForFunction(() => {
    if (!window.hasRun) return false;
    document.getElementById("play").click();
    return true;
  });
  await page.locator(".option").nth(1).click();
  await paused;
  const own = await record(page);
  // This is a partition whichever side the other nodes start on, which depends on how far the run has got.
  await part(page, ["n1", "n2"], ["n1", "n2", "n3"]);
  await expect(page.locator(".changed")).toContainText("You have changed this run");
  expect(await record(page)).not.toBe(own);
  await page.locator("#untangle").click();
  await expect(page.locator(".changed")).toHaveCount(0);
  await settled(page);
  expect(await record(page)).toBe(own);
  await expect(next(page)).toHaveText("Play on");
  await next(page).click();
  await skipRun(page);
  await expect(page.locator(".came")).toContainText("The other four elected a new one");
});

test("two runs share one clock, part where they differ, and go on from there", async ({ page }) => {
  await open(page, "zombie-leader", "unknown-means-unknown");
  await expect(page.locator(".stages .label").first()).toContainText("Heals after an election");
  await expect(page.locator(".stages .label").last()).toContainText("Heals before an election");
  await expect(page.locator(".parts-here")).toHaveCount(0);
  await expect(page.locator("#node-n1")).toBeVisible();
  await expect(page.locator("#twin-node-n1")).toBeVisible();
  await next(page).click();
  // Nobody has to press anything for it to stop where the two part.
  await fastForward(page, () => expect(next(page)).toHaveText("Play on", { timeout: 60_000 }));
  await expect(page.locator(".lesson .parting")).toContainText("The same until");
  await expect(page.locator(".parts-here")).toHaveCount(1);
  await next(page).click();
  await skipRun(page);
  await expect(page.locator(".came").first()).toContainText("overwritten");
  await expect(page.locator(".came").last()).toContainText("Unknown means unknown");
  // Back to before they part: both are there, and the same again.
  await page.locator("#again").click();
  await settled(page);
  await expect(page.locator(".parts-here")).toHaveCount(0);
  // The next step has one stage.
  await page.locator("#back").click();
  await settled(page);
  await expect(page.locator(".stages.two")).toHaveCount(0);
});

test("what decides a prediction is shown to the observer, and lit", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "predict-write");
  const asSeen = page.getByText("You see only what Alice can know.");
  await expect(asSeen).toBeVisible();
  await page.locator(".question .answer").first().click();
  await next(page).click();
  await skipRun(page);
  await expect(next(page)).toHaveText(/^Next/);
  await expect(asSeen).toHaveCount(0);
  await expect(page.locator(".lesson .feedback")).toHaveCount(1);
  await expect(page.locator(".client-card.marked")).toContainText("Alice");
});

test("a newcomer is told where to begin, and the way asks for nothing that comes later", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=lessons");
  const start = page.locator(".card.next .go");
  await expect(start).toHaveText("Start: The CAP theorem");
  const order = await page.locator(".lessons > .card").evaluateAll((cards) => cards.map((card) => card.id));
  expect(order).toHaveLength(allIds.length);
  for (const [at, id] of order.entries()) {
    for (const before of lesson(id).prereqs) expect(order.slice(0, at), `${id} after ${before}`).toContain(before);
  }
  await start.click();
  await settled(page);
  await expect(page.locator("#step-title")).toHaveText("Partition the cluster");
  await page.goto("./?page=lessons");
  await expect(page.locator(".to-continue")).toContainText("The CAP theorem You stopped at step 1.");
  await expect(page.locator("#the-cut .thumbnail circle")).toHaveCount(3);
});

test("the list opens with the core path, and a subject stays unfolded after a visit to a pack", async ({ page }) => {
  await page.goto("./?page=lessons");
  await expect(page.locator(".lessons > .card:visible")).toHaveCount(13);
  await page.getByRole("navigation", { name: "Parts of the course" }).getByRole("button", { name: /Conflicts and repair/ }).click();
  await expect(page.locator("#cart .thumbnail svg")).toBeVisible({ timeout: 20_000 });
  await page.goto("./?page=pack&lesson=cart");
  await page.goBack();
  await expect(page.locator("#cart")).toBeInViewport();
  await expect(page.locator("#paxos")).toBeHidden();
});

test("the theory behind a step is offered, folded, once the step is done", async ({ page }) => {
  await open(page, "log-replication", "back");
  await expect(page.locator(".further")).toHaveCount(0);
  await doStep(page, lesson("log-replication").steps.find((step) => step.id === "back"));
  const theory = page.getByText("Log Matching Property");
  await expect(theory).toBeHidden();
  await page.getByText("Going further").click();
  await expect(theory).toBeVisible();
});

test("what a lesson points at can be seen, with motion and without", { tag: "@rare" }, async ({ page }) => {
  const style = (name) => page.locator("#play.cue").evaluate((key, name) => getComputedStyle(key)[name], name);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, "cart", "shop");
  expect(await style("animationName")).toBe("point-at");
  await page.emulateMedia({ reducedMotion: "reduce" });
  expect(await style("outlineStyle")).toBe("solid");
});

test("a prediction hides what would give it away, and stays in sight", async ({ page }) => {
  await open(page, "zombie-leader", "predict-read");
  await expect(page.getByRole("group", { name: "Bob", exact: true })).not.toContainText(/acknowledged|timed out|got /);
  await details(page, "Overview");
  const hidden = page.getByText(/^Hidden until/);
  await expect(hidden).toBeVisible();
  await expect(page.locator(".reading").filter({ visible: true })).toHaveCount(0);
  await expect(page.locator("#play")).toBeDisabled();
  await expect(next(page)).toHaveAttribute("aria-disabled", "true");
  await next(page).click({ force: true });
  await expect(stepLine(page)).toContainText("Step 6 of");
  await page.getByRole("button", { name: "1, a stale value." }).click();
  await expect(hidden, "the answer can still be changed").toBeVisible();
  await next(page).click();
  await settled(page);
  await expect(hidden).toBeHidden();
  const card = page.locator(".recall");
  await expect(card.locator(".picked")).toHaveText("1, a stale value. Your pick");
  await expect(card).not.toContainText("Correct");
  await page.locator(".option").first().click();
  await skipRun(page);
  await expect(card.locator(".was-wrong")).toHaveText("1, a stale value. Your pick");
  await expect(card.locator(".right")).toHaveText("Nothing: the read times out. Correct");
  await expect(page.locator(".lesson .feedback")).toContainText(["Not quite."]);
});

test("who is asked what a side can do is not told, by ear neither", { tag: "@rare" }, async ({ page }) => {
  await open(page, "minority-lockdown", "predict-sides");
  await expect(page.locator(".link.cut").first()).toBeAttached();
  await expect(page.locator(".stages")).not.toContainText(/majority|confirm|refuse/);
  await expect(page.locator("#spoken")).not.toContainText(/majority|confirm|refuse/);
});

test("a run is played, not jumped over, and stops at its end", async ({ page }) => {
  await open(page, "zombie-leader");
  await page.evaluate(() => {
    window.places = new Set();
    const look = () => {
      window.places.add(document.querySelector(".cable .now").getBoundingClientRect().x);
      requestAnimationFrame(look);
    };
    look();
  });
  await next(page).click();
  await expect.poll(() => page.evaluate(() => window.places.size), "the playhead is seen to move").toBeGreaterThan(4);
  await fastForward(page, () => expect(next(page)).toHaveText(/^Next: /, { timeout: 30_000 }));
  const end = await clock(page);
  await page.waitForTimeout(300);
  expect(await clock(page)).toBe(end);
});

test("what Next says is to be watched plays at once, and whoever comes by a link or back finds it at rest", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "predict-write");
  await page.locator(".question .answer").first().click();
  await expect(next(page)).toHaveText(lesson("zombie-leader").steps.find(({ id }) => id === "write").button);
  await next(page).click();
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Pause");
  await expect(next(page)).toHaveText("Skip to the end");
  await page.locator("#again").click();
  await expect(next(page)).toHaveText("Play");
  await expect(page.locator("#play")).toHaveAttribute("aria-label", "Play");
});

test("who has cut off more than was asked has not reached the goal", { tag: "@rare" }, async ({ page }) => {
  await open(page, "the-cut");
  const all = ["n1", "n2", "n3", "Alice", "Bob"];
  // Alice stands behind the cut too: nobody could refuse her.
  await part(page, ["n2", "n3", "Alice", "Bob"], all);
  await expect(page.locator("#why-not")).toContainText("Alice can no longer reach n1.");
  await expect(next(page)).toBeDisabled();
  await part(page, ["n2", "n3", "Bob"], all);
  await expect(next(page)).toHaveText(/^Next: /);
});

test("who has made a prediction is told whether it was right, whichever run comes first", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "predict-read");
  await page.locator(".question .answer").first().click();
  await next(page).click();
  await settled(page);
  await expect(page.locator("#play")).toBeDisabled();
  const run = async (at) => {
    await page.locator(".options .option").nth(at).click();
    await skipRun(page);
  };
  await run(1);
  await expect(page.locator("#why-not")).toContainText("The first of these runs shows whether you were right.");
  await expect(next(page)).toBeDisabled();
  await run(0);
  await expect(page.locator(".recall .right")).toContainText("Correct");
  await expect(next(page)).toBeEnabled();
});

test("people follow their server to another side of a split", { tag: "@rare" }, async ({ page }) => {
  await open(page, "the-cut");
  await tool(page, "Partition…");
  const side = (name, at) => page.getByRole("group", { name, exact: true }).getByLabel(at, { exact: true });
  await side("n1", "3").check();
  await expect(side("Alice", "3")).toBeChecked();
  await expect(side("Bob", "3")).not.toBeChecked();
  await side("n1", "3").dragTo(side("n2", "2"));
  await expect(side("n1", "2"), "a drag moves it too").toBeChecked();
  await side("n1", "2").press("ArrowLeft");
  await expect(side("Alice", "1"), "and so does an arrow key").toBeChecked();
});

test("the question, the answer and the feedback all stay in sight", { tag: "@rare" }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "the-cut", "what-ann-knows");
  const answer = page.locator(".answers button").first();
  await answer.click();
  await expect(page.locator(".feedback[data-read]").first()).toBeInViewport({ ratio: 1 });
  for (const part of [page.locator("#question"), answer]) await expect(part).toBeInViewport({ ratio: 1 });
  expect(await page.locator(".lesson-column").evaluate((column) => column.scrollTop)).toBe(0);
});

for (const [width, height] of [[1440, 900], [390, 844], [320, 640]]) {
  test(`what has the focus in a question is seen whole at ${width} px`, rareUnless(width === 390), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, "crdts", "predict-twice");
    await page.locator("#step-title").focus();
    for (const key of ["Tab", "Shift+Tab"]) {
      for (let presses = 0; presses < 12; presses += 1) {
        await page.keyboard.press(key);
        const hidden = await page.evaluate(() => {
          const own = document.activeElement;
          if (!own.matches(".answer")) return "";
          const { x, y, width, height } = own.getBoundingClientRect();
          const seen = (share) => own.contains(document.elementFromPoint(x + width / 2, y + height * share));
          return [0.05, 0.5, 0.95].every(seen) ? "" : own.textContent;
        });
        expect(hidden).toBe("");
      }
    }
  });
}

test("what a step does not allow is not there", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "cut");
  await expect(page.getByRole("button", { name: "Partition…" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Write", exact: true })).toHaveCount(0);
  await expect(page.locator("#play")).toBeDisabled();
  await details(page);
  await expect(page.getByRole("tab", { name: "All settings" })).toBeHidden();
  await page.locator("#node-n1").focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "See as this node" })).toBeVisible();
  await expect(page.getByRole("menuitem", { name: "Crash" })).toHaveCount(0);
});

test("a word is explained where it is used, and Escape closes that", { tag: "@rare" }, async ({ page }) => {
  await open(page, "zombie-leader", "first-write");
  await doStep(page, lesson("zombie-leader").steps[0]);
  const meaning = page.locator("#term-term");
  await expect(meaning).toBeHidden();
  await page.getByRole("button", { name: "term", exact: true }).click();
  await expect(meaning).toBeVisible();
  await expect(meaning).toContainText("at most one leader");
  await page.keyboard.press("Escape");
  await expect(meaning).toBeHidden();
});

test("progress is kept over a reload", async ({ page }) => {
  await open(page, "zombie-leader");
  await doStep(page, lesson("zombie-leader").steps[0]);
  await next(page).click();
  await settled(page);
  await page.reload();
  await expect(page.locator("#step-title")).toHaveText("Cut the leader off");
  await page.goto("./?page=lessons");
  await expect(page.locator("#zombie-leader")).toContainText("At step 2");
  await page.getByRole("link", { name: "Continue" }).click();
  await expect(page.locator("#step-title")).toHaveText("Cut the leader off");
  await page.goto("./?page=lessons");
  await page.getByRole("button", { name: "Forget it" }).click();
  await page.getByRole("button", { name: /^Press again to delete/ }).click();
  await expect(page.locator(".to-continue")).toHaveCount(0);
});

test("where nothing can be kept, the page says so and works", { tag: "@rare" }, async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get: () => { throw new DOMException("blocked", "SecurityError"); } });
  });
  await page.goto("./?page=lessons");
  await expect(page.getByText("Your progress is not saved")).toBeVisible();
  await page.getByRole("link", { name: "The zombie leader" }).click();
  await settled(page);
  await doStep(page, lesson("zombie-leader").steps[0]);
  await expect(page.locator("#why-not")).toContainText("Not saved here");
  await next(page).click();
  await expect(page.locator("#step-title")).toHaveText("Cut the leader off");
});

test.describe("a lesson that is not there", () => {
  test.use({ allowed: ["404"] });

  test("says so, and leads on", { tag: "@rare" }, async ({ page }) => {
    await page.goto("./?lesson=no-such-lesson");
    await expect(page.locator("#no-lesson")).toContainText('There is no lesson "no-such-lesson"');
    await page.getByRole("link", { name: "See all lessons" }).click();
    await expect(page.getByRole("heading", { name: /^Learn distributed systems/ })).toBeVisible();
  });
});

for (const [width, height] of [[390, 844], [320, 640]]) {
  test(`a lesson fits ${width} px, with Next in one place`, rareUnless(width === 390), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto("./?page=lessons");
    await expect(page.locator(".lessons .card")).toHaveCount(allIds.length);
    expect(await overflow(page)).toBe(0);
    await open(page, "zombie-leader");
    const { steps } = lesson("zombie-leader");
    const places = new Set();
    for (const step of steps.slice(0, 7)) {
      await settled(page);
      expect(await overflow(page)).toBe(0);
      const { x, y, width, height } = await next(page).boundingBox();
      places.add(`${Math.round(x + width)} ${Math.round(y)}`);
      expect(height).toBeGreaterThanOrEqual(44);
      for (const choice of await page.locator(".question .answer").all()) {
        expect((await choice.boundingBox()).height).toBeGreaterThanOrEqual(44);
      }
      await doStep(page, step);
      expect(await overflow(page)).toBe(0);
      await next(page).click();
    }
    expect([...places], "Next stays in one place").toHaveLength(1);
  });
}
