import { crc32, deflateSync } from 'node:zlib';
import gifenc from 'gifenc';

const SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex');
const COLOURS = 128;
/** Eight bits for each pixel, which index a palette. */
const FORMAT = [8, 3, 0, 0, 0];

/** RGBA bytes as a PNG file with a palette, which for a drawing is a third as large as a screenshot. */
export function palettePng(pixels, width, height) {
  const palette = gifenc.quantize(pixels, COLOURS);
  const indexes = gifenc.applyPalette(pixels, palette);
  // Each row begins with its filter, which is none.
  const rows = Buffer.alloc((width + 1) * height);
  for (let y = 0; y < height; y++) rows.set(indexes.subarray(y * width, (y + 1) * width), y * (width + 1) + 1);
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', Buffer.concat([word(width), word(height), Buffer.from(FORMAT)])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

function chunk(type, data) {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([word(data.length), body, word(crc32(body))]);
}

function word(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
