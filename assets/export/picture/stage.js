// The stage of the page itself, as it is now.
import { pictureOf } from "./walker.js";

/** The classes with which the stage marks what the user has selected or is pointing at. */
const POINTED_AT = ["selected", "hot"];

/** @returns {Picture} */
export function stagePicture() {
  const stage = document.querySelector(".ground, .load-stage, .space-time");
  if (!(stage instanceof HTMLElement)) throw new Error("there is no stage yet");
  const marked = POINTED_AT.flatMap((name) => [...stage.querySelectorAll(`.${name}`)].map((element) => ({ element, name })));
  for (const { element, name } of marked) element.classList.remove(name);
  try {
    for (const animation of stage.getAnimations({ subtree: true })) {
      if (animation instanceof CSSTransition) animation.finish();
    }
    return pictureOf(stage);
  } finally {
    for (const { element, name } of marked) element.classList.add(name);
  }
}
