// A talk as a PowerPoint file: a slide for each stop and each question, with the stage as a picture or a video, and text that can be edited.
import { hex } from "../picture/colour.js";
import { pngOf } from "../picture/paint.js";
import { record, STILL_RATE } from "../recording/recorder.js";
import { MP4_RATE, mp4Writer } from "./mp4.js";

/** Places on a slide of 13.33 by 7.5 inches. */
const STAGE = { x: 0.33, y: 0.3, w: 12.67 };
const HEADLINE = { x: 0.33, y: 5.95, w: 12.67, h: 0.6 };
const TEXT = { x: 0.33, y: 6.55, w: 12.67, h: 0.85 };
const INK = "111827";
const RIGHT = "046C4E";
const PICTURE_WIDTH = 1920;

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
function dataUrlOf(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/**
 * @param {Slide} slide
 * @param {Slide | undefined} next
 */
function notesOf({ headline, text, choices, answer, description }, next) {
  const right = choices.length > 0 ? next?.answer : answer;
  return [headline, ...choices, right && `The answer is ${right}`, text, description].filter(Boolean).join("\n");
}

/**
 * @param {Talk} talk
 * @param {boolean} hasVideos
 * @param {Job} job
 */
export async function powerPointOf(talk, hasVideos, job) {
  const { Deck } = await window.netsplit.loadScript("pptx");
  const deck = Object.assign(new Deck(), { layout: "LAYOUT_WIDE", title: talk.title, subject: "", author: "", company: "" });
  /** @type {VideoWriter | undefined} */
  let writer;
  /** @type {(picture: Picture) => Promise<void>} */
  const onFrame = async (picture) => {
    writer ??= await mp4Writer(picture);
    await writer.add(picture, 1);
  };
  /** @type {(picture: Picture, index: number) => Promise<void>} */
  const onStop = async (picture, index) => {
    if (index === 0) deck.defineSlideMaster(masterOn(picture.background));
    const [slide, { headline, text, choices, answer, description }] = [deck.addSlide({ masterName: "Step" }), talk.slides[index]];
    const place = { ...STAGE, h: (STAGE.w * picture.height) / picture.width };
    const still = await dataUrlOf(await pngOf(picture, PICTURE_WIDTH / picture.width));
    const video = await writer?.finish();
    writer = undefined;
    if (video) slide.addMedia({ ...place, type: "video", extn: "mp4", data: await dataUrlOf(video), cover: still });
    else slide.addImage({ ...place, data: still, altText: description });
    slide.addText(headline, { placeholder: "headline" });
    const told = answer ? [{ text: `${answer} `, options: { bold: true, color: RIGHT } }] : [];
    slide.addText([...told, { text: text || choices.join("      ") || " " }], { placeholder: "text" });
    slide.addNotes(notesOf(talk.slides[index], talk.slides[index + 1]));
  };
  try {
    await record(talk, job, hasVideos ? { shows: "stage", rate: MP4_RATE, onFrame, onStop } : { shows: "stage", rate: STILL_RATE, onStop });
  } finally {
    await writer?.cancel();
  }
  return /** @type {Promise<Blob>} */ (deck.write({ outputType: "blob", compression: true }));
}

/**
 * The headline is the slide's title, so that it is in the deck's outline.
 * @param {Colour} paper
 */
function masterOn(paper) {
  const font = /** @type {const} */ ({ fontFace: "Arial", color: INK, align: "left", margin: 0 });
  const headline = /** @type {const} */ ({ ...HEADLINE, ...font, name: "headline", type: "title", fontSize: 28, bold: true, valign: "middle" });
  const text = /** @type {const} */ ({ ...TEXT, ...font, name: "text", type: "body", fontSize: 20, valign: "top" });
  const objects = [headline, text].map((options) => ({ placeholder: { options, text: "" } }));
  return { title: "Step", background: { color: hex(paper).slice(1) }, objects };
}
