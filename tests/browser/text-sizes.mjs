// How large a slide's texts are.

/** The sizes of the texts that a slide shows, in pixels on the screen. @param {import("@playwright/test").Page} page */
export const textSizes = (page) =>
  page.evaluate(() => {
    /** @param {Element | null} element @returns {number} */
    const scaleOf = (element) => {
      if (!element) return 1;
      const { transform, scale } = getComputedStyle(element);
      const { a, b } = new DOMMatrix(transform);
      return Math.hypot(a, b) * (Number.parseFloat(scale) || 1) * scaleOf(element.parentElement);
    };
    const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
    const sizes = [];
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const parent = text.parentElement;
      if (!text.data.trim() || parent.closest(".unseen, title") || !parent.checkVisibility({ visibilityProperty: true })) continue;
      const size = Number.parseFloat(getComputedStyle(parent).fontSize) * scaleOf(parent);
      // What has no size, or is clipped to a pixel, is left to screen readers.
      if (size > 0 && parent.getBoundingClientRect().height > 4) sizes.push([text.data, size]);
    }
    return sizes;
  });
