// Writes an animated GIF, for browsers that can't encode H.264 and for programs that take no video.
import { newCanvas, paint } from "../picture/paint.js";

export const GIF_RATE = 10;
const WIDTH = 960;
/** The last of a palette's 256 colours stands for a pixel that hasn't changed, which makes the file seven times smaller. */
const UNCHANGED = 255;
/** The disposal method that leaves a frame in place under the next. */
const KEEP = 1;

/**
 * @param {Picture} first A picture with the animation's proportions.
 * @returns {Promise<VideoWriter>}
 */
export async function gifWriter(first) {
  const { applyPalette, GIFEncoder, quantize } = await window.netsplit.loadScript("gif");
  const height = Math.round((WIDTH * first.height) / first.width);
  const [pen, encoder] = [newCanvas(WIDTH, height), GIFEncoder()];
  /** @type {Uint32Array | undefined} */
  let before;
  return {
    async add(picture, frameCount) {
      paint(pen, picture);
      const { data } = pen.getImageData(0, 0, WIDTH, height);
      const [pixels, colours] = [new Uint32Array(data.buffer), quantize(data, UNCHANGED)];
      const indexes = applyPalette(data, colours);
      for (let at = 0; before && at < pixels.length; at += 1) {
        if (pixels[at] === before[at]) indexes[at] = UNCHANGED;
      }
      const palette = Array.from({ length: 256 }, (_, at) => colours[at] ?? [0, 0, 0]);
      const delay = (1000 * frameCount) / GIF_RATE;
      encoder.writeFrame(indexes, WIDTH, height, { palette, delay, transparent: Boolean(before), transparentIndex: UNCHANGED, dispose: KEEP });
      before = pixels;
    },
    async finish() {
      encoder.finish();
      return new Blob([encoder.bytes()], { type: "image/gif" });
    },
    async cancel() {},
  };
}
