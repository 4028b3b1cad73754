// For decks made with reveal.js: what a scene still has to show counts as fragments of its slide. So whatever shows the next fragment goes through
// the scene first: a remote, a key, a swipe, a click on the deck's arrows, and all of these in the speaker's window.
(() => {
  const KEYS = { next: "PageDown", prev: "PageUp" };
  // A scene that is silent for so long must not stop the talk.
  const PATIENCE = 1500;
  const GRACE = 300;
  // The speaker's window has two more decks in it: one shows what the audience sees, the other what comes next.
  const isPreview = /[?&]receiver/i.test(location.search);
  const isAhead = isPreview && /[?&]controls=false/.test(location.search);
  let isJoined = false;

  const tell = (to, type, more) => to?.postMessage({ netsplit: 1, type, ...more }, "*");

  // As text, since that is all that reveal.js 4 expects.
  const tellDeck = (to, type, more) => to.postMessage(JSON.stringify({ netsplit: 1, type, ...more }), "*");

  function init(deck) {
    isJoined = true;
    const { fragments } = deck;
    const own = { next: fragments.next.bind(fragments), prev: fragments.prev.bind(fragments), routes: fragments.availableRoutes.bind(fragments) };
    // What each scene has left, by its window, as it said last.
    const left = new Map();
    // The presses that scenes have not answered yet, by number.
    const asked = new Map();
    let presses = 0;
    // The previews of this deck; and in a preview, what the audience's deck has said.
    const previews = new Set();
    let audience;

    const frames = () => [...deck.getRevealElement().querySelectorAll("iframe")];
    const here = (frame) => deck.getCurrentSlide()?.contains(frame) && !frame.closest(".fragment:not(.visible)");
    const scenes = () => frames().filter((frame) => left.has(frame.contentWindow) && here(frame));
    const leftIn = (frame) => left.get(frame.contentWindow);

    // The scene that a press goes to.
    function find(way) {
      const all = scenes().filter((frame) => leftIn(frame)[way]);
      if (way === "next") return all[0];
      // A fragment that was shown after a scene goes before it.
      const last = deck.getCurrentSlide()?.querySelector(".current-fragment");
      return all.findLast((frame) => !last || last.contains(frame));
    }
    const has = (way) => Boolean(isPreview ? audience?.[way] : find(way));

    // Gives a press to a scene. Returns whether one has a use for it.
    function press(way) {
      if (deck.isOverview() || !has(way)) return false;
      if (isAhead) show();
      // The audience's deck does it, and the previews follow.
      else if (isPreview) parent.opener.postMessage(JSON.stringify({ method: way, args: [] }), "*");
      else if (!deck.isPaused()) {
        const scene = find(way).contentWindow;
        const req = ++presses;
        // A scene on the deck's own thread may have been busy all the while, and then its answer is queued behind the first timer.
        const waitAgain = () => asked.set(req, { way, timer: setTimeout(() => turn(req, scene), GRACE) });
        asked.set(req, { way, timer: setTimeout(waitAgain, PATIENCE - GRACE) });
        tell(scene, "key", { key: KEYS[way], req });
      }
      return true;
    }

    // The scene had no use for a press after all: its last step was on its way, or it is silent.
    function turn(req, scene) {
      const { way } = asked.get(req);
      asked.delete(req);
      left.set(scene, { ...left.get(scene), [way]: false });
      deck[way]();
    }

    // In a preview, brings the scenes to where those of the audience are, or one press further.
    function show() {
      const { h, v } = deck.getIndices();
      if (audience?.h !== h || audience.v !== v) return;
      const ahead = isAhead && audience.places.findIndex((place) => place.next);
      scenes().forEach((frame, at) => tell(frame.contentWindow, "show", { ...audience.places[at], ahead: at === ahead }));
    }

    // Something is new on this slide.
    function follow() {
      const { h, v, f } = deck.getIndices();
      const now = { h, v, f, next: has("next"), prev: has("prev"), places: scenes().map(leftIn) };
      if (isPreview) show();
      for (const preview of previews) tellDeck(preview, "audience", now);
      deck.controls.update();
    }

    function hearAudience(now) {
      audience = now;
      // The speaker's window knows of slides and fragments only, so this preview sees itself whether the next press turns the slide.
      if (isAhead && now.places.length) {
        deck.slide(now.h, now.v, now.f);
        deck.next();
      }
      follow();
    }

    // Behind a black screen nothing moves, and a preview moves only as it is told.
    const cover = (frame) => tell(frame.contentWindow, "deck", { black: isPreview || deck.isPaused() });

    addEventListener("message", ({ source, data }) => {
      if (typeof data === "string" && data.startsWith('{"netsplit":1')) data = JSON.parse(data);
      if (data?.netsplit !== 1 || !source) return;
      const { type, req, value, next, prev, step, shown, plays } = data;
      if (isPreview && type === "audience") return hearAudience(data);
      if (type === "preview" && !previews.has(source)) {
        previews.add(source);
        return follow();
      }
      const frame = frames().find((frame) => frame.contentWindow === source);
      if (!frame) return;
      if (type === "ready") {
        cover(frame);
        // A deck that is opened on this slide has told it to start before it could hear.
        if (!isPreview && here(frame)) source.postMessage("slide:start", "*");
      } else if (type === "left") {
        left.set(source, { next, prev, step, shown, plays });
        follow();
      } else if (type === "key") {
        // It was pressed in the scene, and does what it does in the deck.
        document.dispatchEvent(new KeyboardEvent("keydown", { ...data, bubbles: true, cancelable: true }));
      } else if (type === "result" && asked.has(req)) {
        clearTimeout(asked.get(req).timer);
        if (value) asked.delete(req);
        else turn(req, source);
      }
    });

    fragments.next = () => press("next") || own.next();
    fragments.prev = () => press("prev") || own.prev();
    fragments.availableRoutes = () => {
      const { next, prev } = own.routes();
      return { next: next || has("next"), prev: prev || has("prev") };
    };
    for (const event of ["slidechanged", "fragmentshown", "fragmenthidden"]) deck.on(event, follow);
    deck.on("slidechanged", () => frames().filter(here).forEach(cover));
    for (const event of ["paused", "resumed"]) deck.on(event, () => frames().forEach(cover));
    frames().forEach(cover);
    if (isPreview && parent.opener) {
      const greet = () => tellDeck(parent.opener, "preview");
      greet();
      // The audience's window may be loaded again.
      setInterval(greet, 1000);
    }
  }

  const plugin = { id: "netsplit", init };
  window.NetsplitDeck = plugin;
  const join = () => {
    const deck = window.Reveal;
    if (deck?.isReady?.() && !deck.hasPlugin(plugin.id)) deck.registerPlugin(plugin);
  };
  addEventListener("ready", join);
  join();

  // A deck that a module keeps to itself is out of reach until it is given the plugin. Until then its keys are taken before it gets them.
  const WAYS = { PageDown: "next", ArrowRight: "next", " ": "next", PageUp: "prev", ArrowLeft: "prev" };
  const PRESENT = ".reveal:not(.paused, .overview) .slides section.present:not(.stack) iframe";
  const ready = new WeakSet();
  const present = () => [...document.querySelectorAll(PRESENT)].map((frame) => frame.contentWindow).find((scene) => ready.has(scene));
  let waits;

  addEventListener("message", ({ source, data }) => {
    if (isJoined || data?.netsplit !== 1 || !source) return;
    if (data.type === "ready") {
      ready.add(source);
      if (!isPreview && present() === source) source.postMessage("slide:start", "*");
    }
    if (data.type === "key" || data.type === "result") clearTimeout(waits);
  });

  function takeKey(event) {
    const way = WAYS[event.key];
    const scene = !isJoined && way && present();
    if (!scene) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    // A scene that has no use for a key turns the slide itself.
    tell(scene, "key", { key: KEYS[way], req: 1 });
    clearTimeout(waits);
    waits = setTimeout(() => postMessage(JSON.stringify({ method: way, args: [] }), "*"), PATIENCE);
  }
  addEventListener("keydown", takeKey, true);

  // Who clicked into a scene gives the keys back to the deck with the next slide.
  addEventListener("slidechanged", () => document.activeElement?.blur());

  // Printed, every slide is there at once: so must its scene be.
  if (/[?&](print-pdf|view=print)/.test(location.search)) {
    addEventListener("DOMContentLoaded", () => {
      for (const frame of document.querySelectorAll("iframe[data-src]")) frame.src = frame.dataset.src;
    });
  }
})();
