import { GIFEncoder, nearestColorIndex, quantize } from 'gifenc';
import type { Encoder } from './movie.ts';

/** The place in a palette for a pixel that is as it was in the frame before. */
const SAME = 0;
const MOST_COLOURS = 255;
/** So many of the commonest colours are kept exactly. Quantizing would merge a white card with the canvas behind it. */
const EXACT_COLOURS = 96;
/** Browsers show a shorter frame for a tenth of a second. */
const SHORTEST_MS = 20;

type Pixels = Pick<CanvasRenderingContext2D, 'getImageData'> & { readonly canvas: { width: number; height: number } };

/** Each frame holds only the pixels that have changed, and has a palette of its own for them. */
export async function createEncoder(context: Pixels): Promise<Encoder> {
  const { width, height } = context.canvas;
  const gif = GIFEncoder();
  let before: Uint32Array | undefined;
  /** A frame is written when the next one differs from it, because only then is its duration known. */
  let pending: (Change & { ms: number }) | undefined;
  const write = (): void => {
    if (pending === undefined) return;
    const { indexes, palette, ms } = pending;
    const delay = Math.max(SHORTEST_MS, ms);
    gif.writeFrame(indexes, width, height, { palette, delay, transparent: true, transparentIndex: SAME, dispose: 1 });
  };
  return {
    async add(ms) {
      const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
      const change = changeOf(before, pixels);
      before = pixels;
      if (change !== undefined) {
        write();
        pending = { ...change, ms };
      } else if (pending !== undefined) pending.ms += ms;
    },
    async finish() {
      write();
      gif.finish();
      return new Blob([gif.bytes()], { type: 'image/gif' });
    },
    cancel: async () => {},
  };
}

interface Change {
  readonly indexes: Uint8Array;
  readonly palette: number[][];
}

function changeOf(before: Uint32Array | undefined, pixels: Uint32Array): Change | undefined {
  const places: number[] = [];
  const counts = new Map<number, number>();
  for (let i = 0; i < pixels.length; i++) {
    const pixel = pixels[i] as number;
    if (before !== undefined && pixel === before[i]) continue;
    places.push(i);
    counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  }
  if (places.length === 0) return undefined;
  const used = [...counts].sort((one, other) => other[1] - one[1]).map(([pixel]) => pixel);
  const colours = coloursFor(used);
  const indexOf = new Map(used.map((pixel) => [pixel, 1 + nearestColorIndex(colours, rgbOf(pixel))]));
  const indexes = new Uint8Array(pixels.length);
  for (const place of places) indexes[place] = indexOf.get(pixels[place] as number) as number;
  return { indexes, palette: [[255, 255, 255], ...colours] };
}

/** `used` has the commonest first. */
function coloursFor(used: readonly number[]): number[][] {
  if (used.length <= MOST_COLOURS) return used.map(rgbOf);
  const rest = new Uint8Array(Uint32Array.from(used.slice(EXACT_COLOURS)).buffer);
  return [...used.slice(0, EXACT_COLOURS).map(rgbOf), ...quantize(rest, MOST_COLOURS - EXACT_COLOURS)];
}

const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];
