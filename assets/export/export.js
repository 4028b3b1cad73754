// The exporter, which the page loads when it is first needed. `src/ui/kit/exporter.rs` declares what it offers.
import { figureOf } from "./picture/figure.js";
import { svgOf } from "./picture/svg.js";

export { figureArchive, figureFiles, firstStopOf } from "./formats/figures.js";
export { canEncodeMp4 } from "./formats/mp4.js";
export { powerPointOf } from "./formats/powerpoint.js";
export { videoOf } from "./formats/video.js";
export { blanksIn } from "./picture/figure.js";
export { stagePicture } from "./picture/stage.js";
export { pictureOf } from "./picture/walker.js";
export { svgOf };
export { serveSlide } from "./recording/slide.js";

/**
 * @param {Picture} picture
 * @param {FigureOptions} options
 */
export function figureSvg(picture, { isBlackAndWhite, blanks }) {
  return svgOf(figureOf(picture, isBlackAndWhite, blanks));
}

/**
 * @param {(share: number) => void} report
 * @returns {Job & { cancel: () => void }}
 */
export function newJob(report) {
  const controller = new AbortController();
  return { signal: controller.signal, report, cancel: () => controller.abort() };
}
