export { default as Zip } from "jszip";
export { default as Deck } from "pptxgenjs";
