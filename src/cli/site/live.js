// For `netsplit serve` and `cargo xtask serve`: reloads the page when a source was saved, and shows what is wrong with one.
(() => {
  if (self !== top && !document.currentScript.hasAttribute("data-in-frames")) return;
  const edition = new URL(document.currentScript.src).search.slice(1);
  const box = document.createElement("pre");
  box.id = "lesson-problems";
  box.className = "trouble";
  box.role = "alert";
  box.style.cssText = "position: fixed; inset: auto 1rem 1rem; z-index: 99; max-height: 50vh; margin: 0; overflow: auto";
  // Says that the page lacks a change. It brings its own colours, because the page's styles may be what is being edited.
  const notice = Object.assign(document.createElement("p"), { id: "build-notice", role: "status" });
  notice.style.cssText = `position: fixed; inset: 0 0 auto; z-index: 99; margin: 0; padding: 0 4px; pointer-events: none;
    background: #fde047; color: #000; font: 12px/14px system-ui, sans-serif; text-align: center`;

  /** Shows an element with a text, or removes it if there is none. */
  function show(element, text = "") {
    if (element.textContent !== text) element.textContent = text;
    if (!text) element.remove();
    else if (!element.isConnected) document.body.append(element);
  }

  /** A lesson that has never passed its checks isn't on the site, so the page by itself can only say that it's missing. */
  function explainMissingLesson(mistakes) {
    const id = new URLSearchParams(location.search).get("lesson");
    const missing = document.getElementById("no-lesson");
    if (!missing || !Object.hasOwn(mistakes, id)) return;
    const title = `This lesson has ${mistakes[id]} ${mistakes[id] === 1 ? "mistake" : "mistakes"}`;
    if (missing.querySelector("h1").textContent === title) return;
    missing.querySelector("h1").textContent = title;
    missing.querySelector("p").textContent = "It will open here once you have saved a corrected version.";
  }

  async function look() {
    try {
      const now = await (await fetch("./live.json")).json();
      if (now.edition !== edition) return location.reload();
      explainMissingLesson(now.mistakes ?? {});
      show(box, now.problems);
      show(notice, now.notice);
    } catch {
      // The server has stopped. The page goes on without it.
    }
    setTimeout(look, 500);
  }
  look();
})();
