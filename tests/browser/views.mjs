// The named views of the page: how each is reached. `screenshots.mjs` photographs them, `views.spec.mjs` measures them.
import { fastForward } from "./clock.mjs";
import { at as openAt, choose, details, node, open, pause, tool } from "./desk.mjs";
import { expect } from "./page.mjs";

/** The sizes that a view must do in: two desks, an embed, a small embed, a phone, a narrow one. */
export const SIZES = [[1280, 720], [1440, 900], [960, 540], [480, 270], [390, 844], [320, 640]];

/** Whether a size is that of a frame in another page. */
const isFrame = ([, height]) => height < 600;

/** A scenario at a moment. */
const at = (scenario, seconds) => (page, more) => openAt(page, scenario, seconds, more);

/** The two sides while both say that they lead: n1 in term 2, n4 in term 3. */
const zombie = at("zombie-leader", 2.2);

/** A tab of the side panel, or a view of its log, at a scenario's moment. */
const panel = (name, show = zombie) => async (page) => {
  await show(page, "");
  await details(page, name);
  await expect(page.getByRole("tabpanel")).toBeVisible();
};

/** A node in the inspector at a scenario's moment. */
const inside = (name, show = zombie) => async (page) => {
  await show(page, "");
  await choose(page, node(page, name), "Inspect");
  await expect(page.locator("#inspected")).toContainText(name);
};

/** A story that waits for its reader's answer. */
async function bet(page) {
  await open(page, "?scenario=minority-cut");
  await page.locator("#skip").click();
  await fastForward(page, () => expect(page.locator(".bet").first()).toBeVisible());
}

/** The outcome of an interview question's starting design with some changes, and the drawing that it must have. */
const harm = (question, fault, design, drawing) => async (page) => {
  await page.goto(`./?page=interview&question=${question}&part=faults&fault=${fault}&design=${design}`);
  await expect(page.locator(`.result ${drawing}`)).toBeVisible({ timeout: 60_000 });
  await expect(page.locator(".result .cause")).not.toBeEmpty({ timeout: 30_000 });
};

const ANYWHERE = {
  home: async (page, more) => {
    await open(page, `?${more}`);
    await expect(page.getByRole("button", { name: "Cut it for me" })).toBeVisible();
    await pause(page);
  },
  // The five mechanisms, each at the moment that makes its point.
  tally: at("show-quorum", 1.7),
  "split-brain": at("show-split-brain", 3.4),
  "zombie-leader": at("show-zombie-leader", 3.2),
  "lww-merge": at("show-lww-merge", 3.7),
  "crdt-merge": at("show-crdt-merge", 3.7),
  parted: at("minority-cut", 6.5),
  zombie,
  healed: at("zombie-leader", 4.6),
  nine: at("nine-nodes", 4),
  map: at("across-oceans", 7),
  "lesson-predict": (page, more) => open(page, `?lesson=zombie-leader&step=3${more}`),
  "lesson-vary": (page, more) => open(page, `?lesson=quorum-arithmetic&step=8${more}`),
  "lesson-run": (page, more) => open(page, `?lesson=zombie-leader&step=4${more}`),
  // Of replicas without a leader: a write that loses to a fast clock, siblings, a hint in a pocket, quorums, texts, apps, a ring of seven.
  clocks: at("lww-skew", 0.156),
  siblings: at("siblings-concurrent", 2.4),
  hints: at("hints-kept", 2.2),
  quorum: at("quorum-not-atomic", 0.208),
  overlap: at("quorums-meet", 1.13),
  confirmed: at("lww-concurrent", 1.599),
  ring: at("ring-of-seven", 1.2),
  // Boards of Raft.
  terms: (page, more) => open(page, `?lesson=first-election&step=predict-next${more}`),
  logs: (page, more) => open(page, `?lesson=log-replication&step=how-many${more}`),
  phases: (page, more) => open(page, `?lesson=zab&step=predict-sync${more}`),
  // Boards: a save that is refused, and a write that waits for the clock.
  lock: at("lock-fenced", 17.53),
  intervals: at("commit-wait", 1.05),
};

/** What a frame has no room for, or no key. */
const DESK = {
  bet,
  told: async (page) => {
    await bet(page);
    await page.locator("#just-go-on").click();
    await fastForward(page, () => expect(page.locator(".deeds a.go").first()).toBeVisible({ timeout: 45_000 }));
  },
  menu: async (page) => {
    await openAt(page, "explore", 2.5);
    await node(page, "n2").focus();
    await page.keyboard.press("Enter");
    await expect(page.getByRole("menu")).toBeVisible();
  },
  partition: async (page) => {
    await openAt(page, "explore", 2.5);
    await tool(page, "Partition…");
    await expect(page.getByRole("dialog")).toBeVisible();
  },
  preferences: async (page) => {
    await zombie(page, "");
    await details(page, "All settings");
    await page.getByRole("button", { name: "Preferences" }).click();
    await expect(page.getByRole("dialog")).toBeVisible();
  },
  "seen-as-a-client": async (page) => {
    await zombie(page, "");
    await choose(page, page.locator("#client-c1"), "See as this client");
  },
  catalogue: async (page) => {
    await page.goto("./?page=lessons");
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await expect(page.locator('.lessons a[href*="lesson="]').first()).toBeVisible();
  },
  twin: async (page) => {
    await openAt(page, "explore", 1.8);
    await choose(page, node(page, "n5"), "Crash");
    await details(page, "All settings");
    await page.getByRole("button", { name: "Second run", exact: true }).click();
    await page.getByRole("button", { name: "Without the last intervention" }).click();
    await expect(page.locator("#twin-node-n1")).toBeVisible();
  },
  // Alice has read both, and whoever looks on is asked which is to hold.
  settle: async (page) => {
    await openAt(page, "siblings-concurrent", 3.2);
    await expect(page.getByRole("region", { name: "Conflicting versions" })).toBeVisible();
  },
  texts: panel("Overview", at("two-boxes", 1)),
  apps: panel("Overview", at("small-apps", 1.2)),
  run: panel("Overview"),
  list: panel("Events"),
  overview: panel("Inspect"),
  settings: panel("All settings"),
  server: inside("n1"),
  preference: inside("n3", at("ring-of-seven", 1.2)),
  trees: inside("n1", at("compare-trees", 2)),
  // The drawings of harms in interviews.
  "harm-reordered": harm("chat", "clocks", "order.snowflake_delivery.push", ".chat-reply"),
  "harm-undelivered": harm("chat", "gateway", "delivery.push_shards.2_store.quorum", ".chat-message.is-missing"),
  "harm-slow": harm("room-booking", "search", "place.home", ".page-spinner"),
  "harm-partition": harm("room-booking", "partition", "claim.conditional", ".torn-regions"),
  "harm-lost": harm("bank-migration", "day", "transfer.writes", ".seen-and-stored"),
  "harm-error": harm("cells", "fault", "cells.five", ".page-answer.is-error"),
  "harm-duplicated": harm("billing-migration", "run", "claim.none", ".harm-statement"),
  runs: async (page) => {
    await page.goto("./?page=runs&seed=0-9&run=1");
    await expect(page.locator("#state")).toHaveText(/done\.$/);
  },
};

const VIEWS = { ...ANYWHERE, ...DESK };

/** The names of all views that there are in a size. */
export function namesIn(size) {
  return Object.keys(isFrame(size) ? ANYWHERE : VIEWS);
}

/** Waits until nothing glides any more: four looks, each after a new frame, at which everything on the stage keeps its place. */
export async function settled(page) {
  await page.evaluate(async () => {
    const places = () => [...document.querySelectorAll(".ground g, .ground div")].map((it) => Object.values(it.getBoundingClientRect().toJSON())).join();
    for (let calm = 0, before = ""; calm < 4; ) {
      await new Promise((done) => setTimeout(() => requestAnimationFrame(done), 25));
      const now = places();
      calm = now === before ? calm + 1 : 0;
      before = now;
    }
  });
}

/** Opens a view in a size, and waits until it has settled. */
export async function show(page, name, size) {
  const [width, height] = size;
  await page.setViewportSize({ width, height });
  await VIEWS[name](page, isFrame(size) ? "&embed=1" : "");
  await expect(page.locator("#boot")).toHaveCount(0);
  await settled(page);
}
