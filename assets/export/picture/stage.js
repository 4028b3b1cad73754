// The stage of the page itself, as it is now.
import { pictureOf } from "./walker.js";

/** The classes with which the stage marks what the user has selected or is pointing at. */
const POINTED_AT = ["selected", "hot"];

/**
 * @param {boolean} isLight Whether it gets the light theme, whichever the page has.
 * @returns {Picture}
 */
export function stagePicture(isLight) {
  const stage = document.querySelector(".ground, .load-stage, .space-time");
  if (!(stage instanceof HTMLElement)) throw new Error("there is no stage yet");
  const marked = POINTED_AT.flatMap((name) => [...stage.querySelectorAll(`.${name}`)].map((element) => ({ element, name })));
  for (const { element, name } of marked) element.classList.remove(name);
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  if (isLight) dataset.theme = "light";
  try {
    for (const animation of stage.getAnimations({ subtree: true })) {
      if (animation instanceof CSSTransition) animation.finish();
    }
    return pictureOf(stage);
  } finally {
    if (theme === undefined) delete dataset.theme;
    else dataset.theme = theme;
    for (const { element, name } of marked) element.classList.add(name);
  }
}
