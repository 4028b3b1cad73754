// A talk as a PowerPoint file: a slide for each stop and each question, with the stage as a picture or a video, and text that can be edited.
import { hex } from "../picture/colour.js";
import { pngOf } from "../picture/paint.js";
import { record, STILL_RATE } from "../recording/recorder.js";
import { MP4_RATE, mp4Writer } from "./mp4.js";

/** Places on a slide of 13.33 by 7.5 inches. */
const STAGE = { x: 0.33, y: 0.3, w: 12.67 };
const SLIDE_BOTTOM = 7.4;
const HEADLINE_HEIGHT = 0.6;
/** How many characters fit into an inch of height at 20 points, and into a headline at 28. */
const ROOM = { text: 230, headline: 64 };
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

/** @param {Slide} slide */
function notesOf({ headline, text, choices, answer, notes, description }) {
  return [headline, ...choices, answer && `The answer is ${answer}`, text, ...notes, description].filter(Boolean).join("\n");
}

/**
 * The size at which a text fits into a box that holds `room` characters at the size `usual`.
 * @param {number} length
 * @param {number} room
 * @param {number} usual
 */
function fontSize(length, room, usual) {
  return Math.floor(usual * Math.min(1, Math.sqrt(room / length)));
}

/**
 * @param {string} address
 * @param {string} title
 * @param {boolean} hasVideos
 * @param {Job} job
 */
export async function powerPointOf(address, title, hasVideos, job) {
  const { Deck } = await window.netsplit.loadScript("pptx");
  const deck = Object.assign(new Deck(), { layout: "LAYOUT_WIDE", title, subject: "", author: "", company: "" });
  /** @type {VideoWriter | undefined} */
  let writer;
  let slideCount = 0;
  /** @type {(picture: Picture) => Promise<void>} */
  const onFrame = async (picture) => {
    writer ??= await mp4Writer(picture);
    await writer.add(picture, 1);
  };
  /** @type {(picture: Picture, said: Slide) => Promise<void>} */
  const onStop = async (picture, said) => {
    const place = { ...STAGE, h: (STAGE.w * picture.height) / picture.width };
    const textTop = place.y + place.h + 0.1 + HEADLINE_HEIGHT;
    if (slideCount === 0) deck.defineSlideMaster(masterOn(picture.background, textTop));
    slideCount += 1;
    const [slide, { headline, text, choices, answer, description }] = [deck.addSlide({ masterName: "Step" }), said];
    const still = await dataUrlOf(await pngOf(picture, PICTURE_WIDTH / picture.width));
    const video = await writer?.finish();
    writer = undefined;
    if (video) slide.addMedia({ ...place, type: "video", extn: "mp4", data: await dataUrlOf(video), cover: still });
    else slide.addImage({ ...place, data: still, altText: description });
    const headlineSize = headline.length > ROOM.headline ? { fontSize: Math.min(20, fontSize(headline.length, ROOM.headline, 28)) } : {};
    slide.addText([{ text: headline, options: headlineSize }], { placeholder: "headline" });
    const body = [text, choices.join("      ")].filter(Boolean).join("\n") || " ";
    const size = { fontSize: fontSize(answer.length + body.length, ROOM.text * (SLIDE_BOTTOM - textTop), 20) };
    const told = answer ? [{ text: `✓ ${answer}   `, options: { ...size, bold: true, color: RIGHT } }] : [];
    slide.addText([...told, { text: body, options: size }], { placeholder: "text" });
    slide.addNotes(notesOf(said));
  };
  try {
    await record(address, job, hasVideos ? { shows: "stage", rate: MP4_RATE, onFrame, onStop } : { shows: "stage", rate: STILL_RATE, onStop });
  } finally {
    await writer?.cancel();
  }
  return /** @type {Promise<Blob>} */ (deck.write({ outputType: "blob", compression: true }));
}

/**
 * The headline is the slide's title, so that it is in the deck's outline.
 * @param {Colour} paper
 * @param {number} textTop
 */
function masterOn(paper, textTop) {
  const headlineBox = { ...STAGE, y: textTop - HEADLINE_HEIGHT, h: HEADLINE_HEIGHT };
  const textBox = { ...STAGE, y: textTop, h: SLIDE_BOTTOM - textTop };
  const font = /** @type {const} */ ({ fontFace: "Arial", color: INK, align: "left", margin: 0 });
  const headline = /** @type {const} */ ({ ...headlineBox, ...font, name: "headline", type: "title", fontSize: 28, bold: true, valign: "middle" });
  const text = /** @type {const} */ ({ ...textBox, ...font, name: "text", type: "body", fontSize: 20, valign: "top" });
  const objects = [headline, text].map((options) => ({ placeholder: { options, text: "" } }));
  return { title: "Step", background: { color: hex(paper).slice(1) }, objects };
}
