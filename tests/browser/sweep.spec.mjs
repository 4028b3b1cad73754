// The layout sweep: every lesson step, database, listed scenario, challenge, interview question, list and kind of embed can be read in
// full, on a laptop and on a phone. Each is visited once and measured in both sizes; with reduced motion, runs jump to their ends.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { open } from "./desk.mjs";
import { dist } from "./environment.mjs";
import { all as interviews, finishQuestion } from "./interview.mjs";
import { finishLesson, lesson, ids as lessons, loadIds, noteRuns, settled as stepReady } from "./lesson.mjs";
import { finishLoadLesson } from "./load-lessons.mjs";
import { faults, hiddenThings, watchCanvases } from "./measure.mjs";
import { test as base, expect } from "./page.mjs";
import { settled } from "./views.mjs";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const RARE = { tag: "@rare" };

const databases = JSON.parse(readFileSync(join(dist, "systems", "systems.json"), "utf8")).map(({ system }) => system.id);
const gallery = readFileSync(new URL("../../assets/gallery.toml", import.meta.url), "utf8");
const scenarios = new Set(["own-cluster", ...[...gallery.matchAll(/\{ scenario = "([\w-]+)"/g)].map(([, id]) => id)]);

/** Everything that is wrong once the page has been drawn and its fades have ended. */
async function measure(page) {
  await page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    for (const fade of document.getAnimations()) {
      if (fade.playState === "running" && Number.isFinite(fade.effect.getComputedTiming().endTime)) fade.finish();
    }
  });
  return (await Promise.all([faults(page), hiddenThings(page)])).flat();
}

const test = base.extend({
  /** Measures the page in both sizes, and leaves it in the other one. The test fails at its end, with a screenshot of each new fault. */
  look: async ({ page }, use, info) => {
    const [known, report] = [new Set(), []];
    await watchCanvases(page);
    await use(async (moment) => {
      for (const size of page.viewportSize().width === PHONE.width ? [PHONE, LAPTOP] : [LAPTOP, PHONE]) {
        await page.setViewportSize(size);
        const news = async () => (await measure(page)).filter((fault) => !known.has(`${size.width} ${fault}`));
        if ((await news()).length === 0) continue;
        // Only what lasts is a fault.
        await settled(page);
        const lasting = await news();
        for (const fault of lasting) {
          known.add(`${size.width} ${fault}`);
          report.push(`${size.width} px, ${moment}: ${fault}`);
        }
        if (lasting.length > 0) await page.screenshot({ path: info.outputPath(`${size.width}-${moment.replace(/\W+/g, "-")}.png`) });
      }
    });
    if (report.length > 0) writeFileSync(info.outputPath("faults.txt"), `${info.title}\n${report.join("\n")}\n`);
    expect(report).toEqual([]);
  },
});

// A browser may ask for the tab's icon again when the address changes, and interviews go offline.
test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" }, allowed: ["/icon-"], screenshot: "off" });

/** Looks at a narrated run at its main event, its question, its end and its start. */
async function lookAtStory(page, look) {
  await look("event");
  const [skip, answer] = [page.locator("#skip"), page.locator(".bet").first()];
  if (await skip.isVisible()) {
    await skip.click();
    await look("skipped to");
  }
  if (await answer.isVisible()) {
    await answer.click();
    await look("answered");
  }
  await page.getByRole("slider").first().press("Home");
  await look("start");
}

for (const id of lessons) {
  test(`?lesson=${id} is finished by mouse, and can be read before and after each step`, RARE, async ({ page, look }) => {
    test.setTimeout(240_000);
    await page.addInitScript(noteRuns);
    await finishLesson(page, id, { look });
  });
}

for (const query of [...databases.map((id) => `?system=${id}`), "?system=postgresql&beside=kafka", ...[...scenarios].map((id) => `?scenario=${id}`)]) {
  test(`${query} can be read from its start to its end`, RARE, async ({ page, look }) => {
    await open(page, query);
    await lookAtStory(page, look);
  });
}

const recorded = JSON.parse(readFileSync(join(dist, "systems", "recorded.json"), "utf8"));
for (const id of new Set([...recorded, ...databases])) {
  test(`the replay of ${id} can be read from its start to its end`, RARE, async ({ page, look }) => {
    await page.goto(`./?page=recording&system=${id}`);
    const time = page.getByRole("slider");
    const end = Number(await time.getAttribute("max"));
    for (const share of [0, 0.2, 0.6, 0.75, 1]) {
      await time.fill(String(Math.floor(end * share)));
      await look(`at ${share}`);
    }
    const requests = recorded.includes(id) ? "defaults" : "reads";
    await page.getByRole("combobox", { name: "Requests to show" }).selectOption(requests);
    await look(requests);
  });
}

for (const { id, until, sweep } of JSON.parse(readFileSync(join(dist, "scenarios", "under_load.json"), "utf8"))) {
  test(`?page=load&scenario=${id} can be read from its start to its end`, RARE, async ({ page, look }) => {
    await page.goto(`./?page=load&scenario=${id}&start=${until / 1000}`);
    await expect(page.locator("main")).toHaveAttribute("aria-busy", "false", { timeout: 30_000 });
    const time = page.getByRole("slider", { name: "Time in seconds" });
    for (const share of [1, 0.65, 0.38, 0.13, 0]) {
      await time.fill(String(Math.floor((until / 1e6) * share)));
      await look(`at ${share}`);
    }
  });
  if (!sweep) continue;
  test(`?page=sweep&scenario=${id} can be read`, RARE, async ({ page, look }) => {
    await page.goto(`./?page=sweep&scenario=${id}`);
    await expect(page.getByRole("table")).toBeVisible({ timeout: 30_000 });
    await page.getByRole("button", { name: "Stop and keep the results" }).click();
    await look("stopped");
  });
}

for (const id of loadIds) {
  test(`?lesson=${id} can be read at each step under load`, RARE, ({ page, look }) => finishLoadLesson(page, lesson(id), look));
}

for (const question of interviews) {
  test(`?page=interview&question=${question.id} can be read in each part`, RARE, async ({ page, look }) => {
    test.setTimeout(240_000);
    await finishQuestion(page, question, async (name) => {
      // On a phone, the lowered sheet hides some of the controls that the next step needs.
      await look(name);
      await page.setViewportSize(LAPTOP);
    });
  });
}

for (const { id, hints } of JSON.parse(readFileSync(join(dist, "challenges", "index.json"), "utf8")).challenges) {
  test(`?challenge=${id} can be read at its start and with its solution`, RARE, async ({ page, look }) => {
    await page.goto(`./?challenge=${id}`);
    await expect(page.locator("#hint")).toBeVisible();
    await look("opened");
    for (let pressed = 0; pressed <= hints.length; pressed += 1) await page.locator("#hint").click();
    await expect(page.locator(".ending")).toBeVisible({ timeout: 90_000 });
    await look("solved");
  });
}

test("the playground can be read in each mode and after each demonstration", RARE, async ({ page, look }) => {
  await open(page);
  await look("opened");
  for (const name of ["AP", "PACELC", "CP", "Quorum", "Split brain", "Zombie leader", "LWW merge", "CRDT merge"]) {
    await page.setViewportSize(LAPTOP);
    await page.getByRole("button", { name: new RegExp(`^${name}\\b`) }).first().click();
    await look(name);
  }
});

for (const name of ["lessons", "databases", "explore", "interview"]) {
  test(`?page=${name} can be read`, RARE, async ({ page, look }) => {
    await page.goto(`./?page=${name}`);
    await expect(page.locator("main :is(.card, tbody tr, .answer)").first()).toBeVisible();
    // Thumbnails are drawn when they come into sight.
    for (const card of name === "explore" ? await page.locator("main .card").all() : []) {
      await card.scrollIntoViewIfNeeded();
      await expect(card.locator("svg").first()).toBeVisible();
    }
    await page.evaluate(() => scrollTo(0, 0));
    await look("list");
  });
}

const EMBEDS = [
  "",
  "&mode=present",
  "&controls=0&scenario=minority-cut&start=6500",
  "&controls=full&scenario=show-split-brain&start=3400",
  "&controls=full&panels=history,metrics&scenario=zombie-leader&start=2200",
  "&panels=log&scenario=show-lww-merge&start=3300",
  "&system=redis&beside=etcd",
  "&lesson=the-cut&step=predict-c",
  "&lesson=the-cut&step=sizes",
  "&lesson=the-cut&step=both-write",
  "&lesson=the-cut&step=predict-c&mode=present",
  "&lesson=the-cut&step=predict-c&mode=quiz",
  "&lesson=the-cut&step=predict-c&mode=wall",
];

for (const more of EMBEDS) {
  test(`?embed=1${more} can be read`, RARE, async ({ page, look }) => {
    await open(page, `?embed=1${more}`);
    if (await page.locator("#why-not").count()) await stepReady(page);
    await look("opened");
  });
}

test("?embed=1&lesson=the-cut&homework=1 can be read", RARE, async ({ page, look }) => {
  await page.goto("./?embed=1&lesson=the-cut&homework=1");
  await page.locator("#name").fill("Ada");
  await look("name");
  await page.locator("#name").press("Enter");
  await stepReady(page);
  await look("first step");
});

/** Pieces of a page, each with one fault, by what is reported. */
const FAULTY = {
  "cut off by low": '<p class="low">Two lines<br>of text</p>',
  'shortened: "A name that is too long"': '<p class="dots">A name that is too long</p>',
  'shortened: "Frankf…"': "<p>Frankf…</p>",
  'overlap: "One" and "Two"': '<p>One</p><p class="up">Two</p>',
  'overlap: "leader" and "term 2"': '<svg><text y="20">leader</text><text x="9" y="22">term 2</text></svg>',
  "leaves the sheet": '<div class="window"><svg><text x="80" y="20">Tokyo</text></svg></div>',
  "leaves the window": '<p class="out">Undo this step</p>',
  "covers: hint": '<svg><g class="node" id="n1"><circle class="disc" cx="40" cy="40" r="30"/></g></svg><p class="hint">Drag</p>',
  "strip: short": '<div class="short"><p>One</p><p>Two</p><p>Three</p></div>',
  "sideways: narrow": '<div class="narrow">Linearizability</div>',
  "the page is 128 px wider": '<hr class="wide">',
  "a label in three lines": '<button class="thin">Back to the lesson</button>',
  "small: ": '<p class="tiny">Small print</p>',
};

const STYLE = `
  p { margin: 0; font-size: 16px; line-height: 20px; }
  .low { height: 26px; overflow: hidden; }
  .dots { width: 60px; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
  .up { margin-top: -16px; }
  .window { width: 100px; }
  .out { margin-left: -40px; }
  .hint { position: absolute; top: 40px; left: 30px; background: white; }
  .short { height: 40px; overflow-y: auto; }
  .narrow { width: 40px; overflow-x: auto; }
  .wide { width: 1400px; margin: 0; border: 0; height: 1px; }
  .thin { width: 50px; }
  .tiny { font-size: 11px; }`;

test("each kind of fault is found in a page that has it, and none in a page without", async ({ page }) => {
  const found = async (body) => {
    await page.setContent(`<!doctype html><style>${STYLE}</style>${body}`);
    return (await measure(page)).join("\n");
  };
  await page.goto("about:blank");
  expect(await found('<p>One</p><p>Two</p><button>Partition…</button><div class="window"><svg><text y="20">Tokyo</text></svg></div>')).toBe("");
  for (const [fault, body] of Object.entries(FAULTY)) expect(await found(body), body).toContain(fault);
});
