// A whole talk as one video, with its captions.
import { record } from "../recording/recorder.js";
import { GIF_RATE, gifWriter } from "./gif.js";
import { MP4_RATE, mp4Writer } from "./mp4.js";

const WORDS_PER_SECOND = 3.5;
/** The time to look at the stage after reading a caption, and to choose after reading a question, in seconds. */
const PAUSES = { caption: 1, question: 3 };

/** @param {Slide} slide */
function readingSeconds({ headline, text, answer, choices }) {
  const words = [headline, text, answer, ...choices].join(" ").match(/\S+/g) ?? [];
  return words.length / WORDS_PER_SECOND + (choices.length > 0 ? PAUSES.question : PAUSES.caption);
}

/**
 * @param {string} address
 * @param {"mp4" | "gif"} format
 * @param {Job} job
 */
export async function videoOf(address, format, job) {
  const [rate, newWriter] = format === "mp4" ? [MP4_RATE, mp4Writer] : [GIF_RATE, gifWriter];
  /** @type {VideoWriter | undefined} */
  let writer;
  /** @type {(picture: Picture, frameCount: number) => Promise<void>} */
  const add = async (picture, frameCount) => {
    writer ??= await newWriter(picture);
    await writer.add(picture, frameCount);
  };
  let lastText = "";
  /** @type {(picture: Picture, slide: Slide) => Promise<void>} */
  const hold = (picture, slide) => {
    lastText = slide.text;
    return add(picture, Math.round(readingSeconds(slide) * rate));
  };
  try {
    await record(address, job, {
      shows: "slide",
      rate,
      // A lesson says what to watch for while its run plays, so that has to be read first.
      onFrame: (picture, slide) => (slide.isPlaying && slide.text && slide.text !== lastText ? hold(picture, slide) : add(picture, 1)),
      onStop: hold,
    });
  } catch (error) {
    await writer?.cancel();
    throw error;
  }
  if (!writer) throw new Error("the talk has no steps");
  return writer.finish();
}
