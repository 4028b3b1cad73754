// What a ruler finds wrong with a page as it stands: what is too small to read, what overlaps, what sticks out of its place.

/** Notes the texts on canvases: how large each was, and where those are that are there now, in CSS pixels. To be called before the page is opened. */
export async function watchCanvases(page) {
  await page.addInitScript(() => {
    const { clearRect, drawImage, fillText } = CanvasRenderingContext2D.prototype;
    window.canvasTexts = {};
    window.writtenOn = new Map();
    CanvasRenderingContext2D.prototype.clearRect = function (...rect) {
      window.writtenOn.delete(this.canvas);
      return clearRect.call(this, ...rect);
    };
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
      const size = Number.parseFloat(this.font.match(/([\d.]+)px/)?.[1] ?? "0");
      const { a, c, d, e, f } = this.getTransform();
      const scale = this.canvas.isConnected ? this.canvas.clientHeight / this.canvas.height : 1;
      // What falls also turns; and while a stage changes its size, its canvas follows a frame later.
      const shown = (size * Math.hypot(c, d)) / devicePixelRatio;
      window.canvasTexts[text] = Math.min(shown, window.canvasTexts[text] ?? Infinity);
      const { actualBoundingBoxLeft: left, actualBoundingBoxRight: right } = this.measureText(text);
      const place = { text, from: (a * (x - left) + e) * scale, until: (a * (x + right) + e) * scale, line: (d * y + f) * scale };
      window.writtenOn.set(this.canvas, [...(window.writtenOn.get(this.canvas) ?? []), place]);
      return fillText.call(this, text, x, y);
    };
    // Most tokens are copied from a canvas of their own, pixel for pixel.
    CanvasRenderingContext2D.prototype.drawImage = function (image, x, y, ...size) {
      const scale = this.canvas.clientHeight / this.canvas.height;
      const moved = ({ text, from, until, line }) => ({ text, from: x + from * scale, until: x + until * scale, line: y + line * scale });
      window.writtenOn.set(this.canvas, [...(window.writtenOn.get(this.canvas) ?? []), ...(window.writtenOn.get(image) ?? []).map(moved)]);
      return drawImage.call(this, image, x, y, ...size);
    };
  });
}

/** Everything that is wrong, a line each. */
export async function faults(page) {
  return page.evaluate(() => {
    // A dialog is alone on the page, and a menu covers what lies under it.
    const root = document.querySelector("dialog[open]") ?? document.body;
    const menu = root.querySelector(".menu");
    const found = new Set();

    const box = ({ x, y, width, height }) => ({ x, y, width, height, right: x + width, bottom: y + height });
    const isSeen = (element) => {
      const { width, height } = element.getBoundingClientRect();
      return width > 1 && height > 1 && element.checkVisibility({ contentVisibilityAuto: true, opacityProperty: true, visibilityProperty: true });
    };
    /** What is left of a box when everything around it has cut off what it cuts off. */
    const clipped = (element, whole) => {
      let { x, y, right, bottom } = whole;
      for (let around = element; around && around !== document.body; around = around.parentElement) {
        if (around instanceof SVGElement || getComputedStyle(around).overflow === "visible") continue;
        const edge = box(around.getBoundingClientRect());
        [x, y] = [Math.max(x, edge.x), Math.max(y, edge.y)];
        [right, bottom] = [Math.min(right, edge.right), Math.min(bottom, edge.bottom)];
      }
      return right - x > 2 && bottom - y > 2 ? box({ x, y, width: right - x, height: bottom - y }) : null;
    };
    /** Whether something else lies over it: a bar that stays while the page scrolls, or the menu. */
    const isCovered = (element, { x, y, width, height }) => {
      const [left, top] = [x + width / 2, y + height / 2];
      if (left < 0 || top < 0 || left > innerWidth || top > innerHeight) return false;
      const over = document.elementFromPoint(left, top);
      if (!over) return false;
      if (menu?.contains(over) && !menu.contains(element)) return true;
      // What covers it from within the flow of the page is a fault.
      const isAloft = (it) => it !== null && (it.matches(".side-panel") || !["static", "relative"].includes(getComputedStyle(it).position) || isAloft(it.parentElement));
      if (!isAloft(over)) return false;
      const mine = element.closest(".stage") ?? element;
      return ![mine, element].some((it) => it.contains(over) || over.contains(it));
    };

    /** Everything with a box that may overlap nothing of another owner. */
    const things = [];
    const add = (element, name, owner, whole, isText) => {
      const rect = clipped(element, whole);
      if (rect && !isCovered(element, rect)) things.push({ element, name, owner, rect, whole, isText });
    };
    /** What lies on the stage and hides whatever is under it. */
    const SOLIDS = [
      ".client-card .face, .handle .knob, .conflicts, .stage-labels .pin:not(.link-name), .map-labels :is(.used, .trip, .effect)",
      ".side-tally, .rivalry-stamp, .merge-card, .node-log, .node-tag",
    ].join();
    const ownerOf = (element) => element.closest(".node, .client-card, .handle") ?? element.closest(SOLIDS) ?? element;

    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const element = text.parentElement;
      const words = text.data.trim().slice(0, 32);
      if (!words || !isSeen(element) || element.closest("script, style, option, .unseen")) continue;
      const { fontSize } = getComputedStyle(element);
      const scale = element instanceof SVGGraphicsElement ? Math.abs(element.getScreenCTM().d) : 1;
      const size = Number.parseFloat(fontSize) * scale;
      // A size of zero hides the name beside the logo.
      if (size === 0) continue;
      if (size < 11.95) found.add(`small: "${words}" has ${size.toFixed(1)} px`);
      const range = document.createRange();
      range.selectNodeContents(text);
      const isCut = getComputedStyle(element).textOverflow === "ellipsis";
      const boxes = element instanceof SVGElement || isCut ? [element.getBoundingClientRect()] : [...range.getClientRects()];
      // Of a line that ends in dots the browser gives two boxes, with the dots and without.
      const lines = boxes.filter((line, at) => boxes.findLastIndex((other) => other.y === line.y) === at);
      for (const line of lines) {
        // Letters fill about three quarters of the height that a line has.
        const ink = box({ x: line.x, y: line.y + line.height / 8, width: line.width, height: line.height * 0.75 });
        add(element, `"${words}"`, ownerOf(element), ink, true);
        const key = element.closest("button, .chip, [role=tab]");
        const around = key && box(key.getBoundingClientRect());
        if (around && !element.closest(".pin") && (line.left < around.x - 1 || line.right > around.right + 1)) found.add(`sticks out: "${words}" of its key`);
        const solid = element.closest(SOLIDS)?.getBoundingClientRect();
        const seen = solid && clipped(element, ink);
        if (seen && (seen.x < solid.x - 1 || seen.right > solid.right + 1 || seen.y < solid.y - 1 || seen.bottom > solid.bottom + 1)) {
          found.add(`sticks out: "${words}" of its card`);
        }
      }
    }
    for (const [words, size] of Object.entries(window.canvasTexts ?? {})) {
      if (size < 11.95) found.add(`small: "${words}" on a canvas has ${size.toFixed(1)} px`);
    }
    for (const [canvas, texts] of window.writtenOn ?? []) {
      if (!canvas.isConnected || !isSeen(canvas)) continue;
      for (const [at, a] of texts.entries()) {
        if (a.until > canvas.clientWidth + 1) found.add(`cut off: "${a.text}" on a canvas by ${Math.ceil(a.until - canvas.clientWidth)} px`);
        for (const b of texts.slice(at + 1)) {
          const isOver = Math.min(a.until, b.until) - Math.max(a.from, b.from) > 1 && Math.abs(a.line - b.line) < 9;
          if (isOver) found.add(`overlap: "${a.text}" and "${b.text}" on a canvas`);
        }
      }
    }

    for (const element of root.querySelectorAll(`.node .disc, ${SOLIDS}`)) {
      if (!isSeen(element)) continue;
      const owner = ownerOf(element);
      const words = owner.dataset.node ?? owner.getAttribute("aria-label") ?? owner.textContent.trim().slice(0, 24);
      add(element, `${words} (${element.classList[0]})`, owner, box(element.getBoundingClientRect()), false);
    }

    const isRound = ({ element }) => element.matches(".disc, .knob");
    /** How far a box reaches into a disc. */
    const depthIn = (disc, rect) => {
      const [x, y] = [disc.x + disc.width / 2, disc.y + disc.height / 2];
      return disc.width / 2 - Math.hypot(Math.max(rect.x - x, 0, x - rect.right), Math.max(rect.y - y, 0, y - rect.bottom));
    };
    /** The disc whose top is nearest to the lower edge of a role pill. */
    const nearestDisc = (pill) => {
      const { x, width, bottom } = pill.getBoundingClientRect();
      const far = (disc) => {
        const rect = disc.getBoundingClientRect();
        return Math.hypot((rect.x + rect.width / 2 - x - width / 2) / 8, rect.y - bottom);
      };
      return [...pill.closest(".ground").querySelectorAll(".node .disc")].sort((one, other) => far(one) - far(other))[0];
    };
    const meets = (one, other) => {
      // A disc that is partly scrolled out of sight keeps its centre and its radius.
      const [a, b] = [one, other].map((it) => (isRound(it) ? it.whole : it.rect));
      if (isRound(one) && isRound(other)) return Math.hypot(a.x + a.right - b.x - b.right, a.y + a.bottom - b.y - b.bottom) < a.width + b.width - 4;
      if (isRound(one) || isRound(other)) {
        const [round, flat] = isRound(one) ? [one, other] : [other, one];
        // A role pill sits 4 px deep on the rim of its own disc, as it is drawn in the design. It may touch no other.
        const pill = flat.element.closest(".pin.role");
        const isOwn = pill && pill.getBoundingClientRect().bottom < round.whole.y + round.whole.height / 2 && nearestDisc(pill) === round.element;
        return depthIn(round.whole, flat.rect) > (isOwn ? 4 * round.element.getScreenCTM().d + 1 : 2);
      }
      return Math.min(a.right, b.right) - Math.max(a.x, b.x) > 2 && Math.min(a.bottom, b.bottom) - Math.max(a.y, b.y) > 2;
    };
    const sheet = root.querySelector(".side-panel:has(#sheet-key[aria-expanded=true])");
    const isOnSheet = (element) => sheet?.contains(element) ?? false;
    for (const [at, a] of things.entries()) {
      for (const b of things.slice(at + 1)) {
        if (a.rect.right < b.rect.x || b.rect.right < a.rect.x || a.rect.bottom < b.rect.y || b.rect.bottom < a.rect.y) continue;
        if (menu && menu.contains(a.element) !== menu.contains(b.element)) continue;
        // A text lies in its own card, cell or key; two texts never lie on each other.
        if (a.owner === b.owner && !(a.isText && b.isText)) continue;
        // The number of a reason is pinned to the card or disc that it is about. Texts come first among the things.
        if (a.element.closest(".reason") && b.element.matches(".face, .disc")) continue;
        if (a.element.contains(b.element) || b.element.contains(a.element)) {
          // The parts of a text in a picture have one box.
          if (!(a.element === b.element && a.isText && b.isText) || a.element instanceof SVGElement) continue;
        }
        // What a phone's raised sheet lies on is seen when it is lowered.
        if (isOnSheet(a.element) !== isOnSheet(b.element)) continue;
        if (meets(a, b)) found.add(`overlap: ${a.name} and ${b.name}`);
      }
    }

    const pen = document.createElement("canvas").getContext("2d");
    /** Where the letters of a line are. Its box is as high as the font wants lines to be: a sixth higher in one than in another. */
    const inkOf = (text) => {
      const { fontStyle, fontWeight, fontSize, fontFamily } = getComputedStyle(text);
      pen.font = `${fontStyle} ${fontWeight} ${fontSize} ${fontFamily}`;
      const { actualBoundingBoxAscent: up, actualBoundingBoxDescent: down } = pen.measureText(text.textContent);
      const { d, f } = text.getScreenCTM();
      const base = text.getStartPositionOfChar(0).y;
      const { x, width } = text.getBoundingClientRect();
      return box({ x, y: (base - up) * d + f, width, height: (up + down) * d });
    };
    const within = (element, around, name, slack = 2, inner = box(element.getBoundingClientRect())) => {
      const outer = box(around.getBoundingClientRect());
      const isIn = inner.x >= outer.x - slack && inner.right <= outer.right + slack && inner.y >= outer.y - slack && inner.bottom <= outer.bottom + slack;
      if (!isIn) found.add(`sticks out: ${name}`);
    };
    // Under several lines, a node's name sits on the rim.
    for (const text of root.querySelectorAll(".node .holds text:not(.rim)")) {
      if (isSeen(text) && text.textContent) within(text, text.closest(".node").querySelector(".disc"), `"${text.textContent}"`, 2, inkOf(text));
    }
    for (const part of root.querySelectorAll(`.ground :is(.node .disc, .side-note, ${SOLIDS})`)) {
      // On a phone, a merge card takes the timeline's place.
      const room = part.closest(part.matches(".merge-card.below") ? ".frame" : ".window");
      if (isSeen(part)) within(part, room, `${part.textContent.slice(0, 32) || part.getAttribute("class")} of the stage`, 1);
    }
    for (const element of root.querySelectorAll("*")) {
      const { overflowX, textOverflow } = getComputedStyle(element);
      if (["hidden", "clip"].includes(overflowX) && textOverflow !== "ellipsis" && !element.matches(".unseen, .window") && isSeen(element)) {
        if (element.scrollWidth > element.clientWidth + 1) found.add(`cut off: ${element.tagName}.${element.className} by ${element.scrollWidth - element.clientWidth} px`);
      }
    }
    const wide = document.documentElement.scrollWidth - document.documentElement.clientWidth;
    if (wide > 0) found.add(`sticks out: the page is ${wide} px wider than the window`);
    return [...found];
  });
}

/** What a window of a usual size is also held to, a line each: every text is there in full, and nothing hides a node or a client. */
export async function hiddenThings(page) {
  return page.evaluate(() => {
    const root = document.querySelector("dialog[open]") ?? document.body;
    const found = new Set();
    const quote = (text) => `"${text.trim().replace(/\s+/g, " ").slice(0, 48)}"`;
    const named = (element) => element.id || element.closest('[class]:not([class=""])')?.classList[0];
    const isSeen = (element) => {
      const { width, height } = element.getBoundingClientRect();
      return width > 2 && height > 2 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest(".unseen");
    };
    const styles = new Map();
    const styleOf = (element) => {
      if (!styles.has(element)) {
        const { overflowX, overflowY, overflowClipMargin, textOverflow, display, position } = getComputedStyle(element);
        styles.set(element, { overflowX, overflowY, textOverflow, display, position, margin: Number.parseFloat(overflowClipMargin) || 0 });
      }
      return styles.get(element);
    };
    const scrolls = (overflow) => overflow === "auto" || overflow === "scroll";

    /** The innermost thing that cuts off a line of text for good. What can be scrolled to isn't cut off. */
    const cutter = (element, line) => {
      // Letters fill about three quarters of the height that a line has.
      const [top, bottom] = [line.top + line.height / 8, line.bottom - line.height / 8];
      let [isFixedAcross, isFixedDown] = [true, true];
      const leaves = (edge, across, down) =>
        (across && isFixedAcross && (line.left < edge.left - 1 || line.right > edge.right + 1)) || (down && isFixedDown && (top < edge.top - 1 || bottom > edge.bottom + 1));
      for (let around = element; around !== document.body; around = around.parentElement) {
        if (around instanceof SVGElement && around.ownerSVGElement) continue;
        const { overflowX, overflowY, textOverflow, display, margin } = styleOf(around);
        if (overflowX === "visible" && overflowY === "visible" && !around.matches(".window")) continue;
        if (display === "contents" || (display === "inline" && around instanceof HTMLElement)) continue;
        isFixedAcross &&= !scrolls(overflowX);
        isFixedDown &&= !scrolls(overflowY);
        const { x, y, width, height } = around.getBoundingClientRect();
        const edge = new DOMRect(x - margin, y - margin, width + 2 * margin, height + 2 * margin);
        // For screen readers only.
        if (overflowX !== "visible" && Math.min(edge.width, edge.height) <= 2) return null;
        if (around.matches(".window") && !element.closest(".merge-card.below") && leaves(edge, true, true)) return "leaves the sheet";
        if (leaves(edge, overflowX !== "visible", overflowY !== "visible")) return textOverflow === "ellipsis" ? "shortened" : `cut off by ${named(around)}`;
      }
      const { clientWidth, scrollHeight } = document.documentElement;
      return leaves({ left: -scrollX, right: clientWidth, top: -scrollY, bottom: scrollHeight - scrollY }, true, true) ? "leaves the window" : null;
    };

    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const [element, words] = [text.parentElement, text.data.trim()];
      if (!words || !isSeen(element)) continue;
      const range = document.createRange();
      range.selectNodeContents(text);
      const lines = [...range.getClientRects()].filter(({ width }) => width > 1);
      const report = (kind) => found.add(`${kind}: ${quote(words)} in ${named(element)}`);
      const cut = lines.map((line) => cutter(element, line)).find(Boolean);
      if (cut) report(cut);
      // Dots are also how a button says that it asks first, also where a lesson names it, how a client waits, and how a series goes on.
      else if (/(^|\S)…/.test(words) && !element.closest("button, [role=menuitem], .pin.actions, .lesson-text") && !/waiting…$|\d, \d+… /.test(words)) report("shortened");
      const isLabel = words.length < 32 && element.closest("button")?.textContent.trim() === words;
      if (isLabel && new Set(lines.map(({ top }) => Math.round(top))).size > 2) report("a label in three lines");
    }

    /** Whether nothing around it scrolls it out of sight, as on a phone the second of two stages. */
    const isScrolledTo = (element) => {
      const { top, bottom } = element.getBoundingClientRect();
      for (let around = element; around; around = around.parentElement) {
        const edge = scrolls(styleOf(around).overflowY) && around.getBoundingClientRect();
        if (edge && (top < edge.top || bottom > edge.bottom)) return false;
      }
      return true;
    };
    const targets = [...root.querySelectorAll(".node .disc, .client-card .face")].filter((it) => isSeen(it) && isScrolledTo(it));
    for (const element of root.querySelectorAll(":not(svg *)")) {
      const { overflowX, overflowY, position } = styleOf(element);
      const isAloft = position === "absolute" || position === "fixed";
      if (!(isAloft || scrolls(overflowX) || scrolls(overflowY)) || !isSeen(element)) continue;
      const { clientWidth, clientHeight, scrollWidth, scrollHeight } = element;
      if (!element.matches("textarea, input")) {
        if (scrolls(overflowY) && scrollHeight > clientHeight + 2 && clientHeight < 0.35 * innerHeight) found.add(`strip: ${named(element)} scrolls in ${clientHeight} px`);
        if (scrolls(overflowX) && scrollWidth > clientWidth + 1) found.add(`sideways: ${named(element)} scrolls in ${clientWidth} px`);
      }
      // A role and the number of a reason are pinned to the rim of what they are about.
      if (!isAloft || getComputedStyle(element).backgroundColor === "rgba(0, 0, 0, 0)" || element.closest(".client-card, .pin.role, .reason")) continue;
      const over = element.getBoundingClientRect();
      for (const target of targets) {
        const isAbove = !element.contains(target) && (position === "fixed" || target.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING);
        const { left, top, right, bottom, width } = target.getBoundingClientRect();
        // The corners of a disc's box are empty.
        const rim = target.matches(".disc") ? 0.15 * width : 2;
        const meets = over.left < right - rim && over.right > left + rim && over.top < bottom - rim && over.bottom > top + rim;
        const owner = target.closest(".node")?.id ?? `the card ${quote(target.textContent)}`;
        if (isAbove && meets) found.add(`covers: ${named(element)} ${quote(element.textContent)} lies on ${owner}`);
      }
    }
    return [...found];
  });
}
