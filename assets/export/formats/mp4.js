// Writes H.264 in an MP4 file, which PowerPoint and Keynote play.
import { newCanvas, paint } from "../picture/paint.js";

export const MP4_RATE = 30;
const WIDTH = 1920;
/** High profile, level 4.0. Level 3.1 refuses 1080p. */
const CODEC = "avc1.640028";
const KEY_FRAME_INTERVAL = 5 * MP4_RATE;
/** How many frames may wait for the encoder. Each takes 3 MB. */
const QUEUE_MAX = 4;
/** @type {VideoColorSpaceInit} */
const BT_709 = { primaries: "bt709", transfer: "bt709", matrix: "bt709", fullRange: false };

/**
 * @param {number} height
 * @returns {VideoEncoderConfig}
 */
function configFor(height) {
  return { codec: CODEC, width: WIDTH, height, framerate: MP4_RATE, bitrate: 3_000_000, avc: { format: "avc" } };
}

/**
 * @param {Uint8Array} planes
 * @param {number} height
 * @param {number} index
 */
function frameOf(planes, height, index) {
  const times = { timestamp: Math.round((index * 1e6) / MP4_RATE), duration: Math.round(1e6 / MP4_RATE) };
  return new VideoFrame(planes, { format: "I420", codedWidth: WIDTH, codedHeight: height, colorSpace: BT_709, ...times });
}

/** Encodes a frame to find out, because some browsers claim to support H.264 and then fail. */
export async function canEncodeMp4() {
  let hasOutput = false;
  try {
    const output = () => {
      hasOutput = true;
    };
    const encoder = new VideoEncoder({ output, error() {} });
    encoder.configure(configFor(1080));
    const frame = frameOf(new Uint8Array(WIDTH * 1080 * 1.5), 1080, 0);
    encoder.encode(frame, { keyFrame: true });
    frame.close();
    await encoder.flush();
    encoder.close();
  } catch {
    return false;
  }
  return hasOutput;
}

/**
 * Converts to BT.709 in limited range. From a canvas, Chromium encodes the full range, and players that assume otherwise turn pale greys white.
 * @param {ImageData} image
 */
function toI420({ data, width, height }) {
  const size = width * height;
  const planes = new Uint8Array(size * 1.5);
  for (let pixel = 0, at = 0; pixel < size; pixel += 1, at += 4) {
    planes[pixel] = 16 + ((11966 * data[at] + 40254 * data[at + 1] + 4064 * data[at + 2] + 32768) >> 16);
  }
  const row = 4 * width;
  for (let y = 0, out = size; y < height; y += 2) {
    for (let at = y * row; at < (y + 1) * row; at += 8, out += 1) {
      const red = data[at] + data[at + 4] + data[at + row] + data[at + row + 4];
      const green = data[at + 1] + data[at + 5] + data[at + row + 1] + data[at + row + 5];
      const blue = data[at + 2] + data[at + 6] + data[at + row + 2] + data[at + row + 6];
      planes[out] = 128 + ((-6596 * red - 22188 * green + 28784 * blue + 131072) >> 18);
      planes[out + size / 4] = 128 + ((28784 * red - 26145 * green - 2639 * blue + 131072) >> 18);
    }
  }
  return planes;
}

/**
 * @param {Picture} first A picture with the video's proportions.
 * @returns {Promise<VideoWriter>}
 */
export async function mp4Writer(first) {
  const { BufferTarget, EncodedPacket, EncodedVideoPacketSource, Mp4OutputFormat, Output } = await window.netsplit.loadScript("mp4");
  // H.264 needs even dimensions.
  const height = 2 * Math.round((WIDTH * first.height) / first.width / 2);
  const [pen, source] = [newCanvas(WIDTH, height), new EncodedVideoPacketSource("avc")];
  const file = new Output({ format: new Mp4OutputFormat({ fastStart: "in-memory" }), target: new BufferTarget() });
  file.addVideoTrack(source, { frameRate: MP4_RATE });
  await file.start();
  /** @type {Promise<unknown>} */
  let written = Promise.resolve();
  /** @type {{ resolve: (value: unknown) => void, reject: (error: Error) => void } | undefined} */
  let waiting;
  const encoder = new VideoEncoder({
    output(chunk, metadata) {
      written = written.then(() => source.add(EncodedPacket.fromEncodedChunk(chunk), metadata));
    },
    error: (error) => waiting?.reject(error),
  });
  encoder.ondequeue = (event) => waiting?.resolve(event);
  encoder.configure(configFor(height));
  let index = 0;
  return {
    async add(picture, frameCount) {
      paint(pen, picture);
      const planes = toI420(pen.getImageData(0, 0, WIDTH, height));
      for (const end = index + frameCount; index < end; index += 1) {
        const frame = frameOf(planes, height, index);
        encoder.encode(frame, { keyFrame: index % KEY_FRAME_INTERVAL === 0 });
        frame.close();
        while (encoder.encodeQueueSize > QUEUE_MAX) {
          await new Promise((resolve, reject) => {
            waiting = { resolve, reject };
          });
        }
      }
    },
    async finish() {
      await encoder.flush();
      encoder.close();
      await written;
      await file.finalize();
      return new Blob([file.target.buffer ?? ""], { type: "video/mp4" });
    },
    async cancel() {
      if (encoder.state !== "closed") encoder.close();
      await written.catch(() => {});
      await file.cancel();
    },
  };
}
