/** An affine transform, in the order of SVG's `matrix()`. */
type Matrix = [number, number, number, number, number, number];

/** Red, green and blue from 0 to 255, and opacity from 0 to 1. */
type Colour = [number, number, number, number];

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

interface Outline {
  /** SVG path data. */
  path: string;
  matrix: Matrix;
}

interface Stroke {
  colour: Colour;
  width: number;
  dash: number[];
  dashOffset: number;
  cap: CanvasLineCap;
  join: CanvasLineJoin;
}

/** What a figure can leave blank. */
type Blank = "outcome" | "value" | "role" | "name";

/**
 * What a mark is to a figure: something to leave blank, a clue to such things, a shape whose style is one, or a selection mark. In black
 * and white, the edge of a tear is black, paper is white, and a region is shaded.
 */
type Part = Blank | "clue" | "status" | "selection" | "edge" | "paper" | "region";

interface Mark {
  matrix: Matrix;
  fill: Colour | null;
  stroke: Stroke | null;
  clips: Outline[];
  parts: Part[];
}

interface Shape extends Mark {
  path: string;
}

/** A word whose baseline has its middle at the origin. */
interface Word extends Mark {
  text: string;
  size: number;
  isBold: boolean;
  isItalic: boolean;
  isMonospace: boolean;
  /** Where its answer is written if it is left blank. */
  slot?: Outline;
}

/** A flat drawing, from back to front. It is plain data, so that a frame can post it. */
interface Picture {
  width: number;
  height: number;
  background: Colour;
  marks: (Shape | Word)[];
  /** What the page shows but the picture lacks. */
  skipped: string[];
}

/** What an element takes over from its ancestors. */
interface Inherited {
  /** From the window's coordinates to the picture's. */
  origin: DOMMatrix;
  /** How CSS transforms scale and turn it. */
  linear: DOMMatrix;
  opacity: number;
  clips: Outline[];
  parts: Part[];
  /** The `visibility` that counts as shown. */
  shown: string;
  skipped: Set<string>;
}

/** What a talk shows after one press: a question with its choices, or the text of a step. */
interface Slide {
  headline: string;
  text: string;
  choices: string[];
  /** The right choice of the question that has just been decided, or nothing. */
  answer: string;
  /** What the speaker may add. */
  notes: string[];
  /** What the stage shows, in words. */
  description: string;
  isPlaying: boolean;
  isLast: boolean;
  /** The index of its step in the lesson, and how many of those are recorded. */
  step: number;
  stepCount: number;
  problem?: string;
}

/** A long export. */
interface Job {
  signal: AbortSignal;
  /** Gets the share that is done, from 0 to 1. */
  report: (share: number) => void;
}

interface FigureOptions {
  isBlackAndWhite: boolean;
  blanks: Blank[];
  format: "svg" | "png";
}

interface SavedFile {
  name: string;
  blob: Blob;
}

/** Takes the frames of one video. */
interface VideoWriter {
  add(picture: Picture, frameCount: number): Promise<void>;
  finish(): Promise<Blob>;
  cancel(): Promise<void>;
}

interface Libraries {
  mp4: typeof import("./libraries/mp4.js");
  gif: typeof import("./libraries/gif.js");
  pptx: typeof import("./libraries/pptx.js");
}

interface Window {
  /** The page's boot script, in `index.html`. */
  netsplit: {
    loadScript<Name extends keyof Libraries>(name: Name): Promise<Libraries[Name]>;
    /** Set by the program in a frame that is being recorded. It returns `null` while a run is being prepared. */
    currentSlide?: () => Slide | null;
  };
}

declare module "gifenc" {
  export function quantize(pixels: Uint8ClampedArray, colourCount: number): number[][];
  export function applyPalette(pixels: Uint8ClampedArray, palette: number[][]): Uint8Array;
  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: object): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
}
