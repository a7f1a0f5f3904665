/** Turns a sequence of scenes with captions into a video or a GIF. Each encoder is loaded when it is first used. */

import { TEXT } from '../../replay/text.ts';
import { type Caption, captionOf, captionScene } from '../../scene/kit/caption.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { canvasFor, clear, paintScene } from './canvas.ts';
import { type Look, paletteOf } from './palette.ts';

export interface MovieFrame {
  readonly scene: Scene;
  readonly caption?: Caption | string;
  /** How long it is shown. */
  readonly ms: number;
  /** How much of the movie is made with it, from 0 to 1. The frames of an array need not say. */
  readonly done?: number;
}

export type MovieFormat = 'video' | 'gif';

/** How often something that moves should be drawn. A GIF counts in hundredths of a second, and grows with each frame. */
export const FRAME_MS: Readonly<Record<MovieFormat, number>> = { video: 1000 / 30, gif: 70 };

export interface MovieOptions extends Look {
  readonly format: MovieFormat;
  /** Of the scenes. A larger scene is scaled down to it, and the caption comes below. */
  readonly size: Size;
  /** The room for captions; 0 for none. */
  readonly captionHeight?: number;
  /** Pixels for each unit of the scene. By default a video is 1920 pixels wide, and a GIF as wide as its scenes. */
  readonly scale?: number;
  /** Cancels the work: the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  onProgress?(done: number): void;
}

/** Reads one canvas again and again. */
export interface Encoder {
  add(ms: number): Promise<void>;
  finish(): Promise<Blob>;
  cancel(): Promise<void>;
}

const ENCODERS = { gif: () => import('./gif.ts'), video: () => import('./video.ts') };

/** The page gets a turn at least this often, to show the progress and to hear a click on Cancel. */
const TURN_MS = 40;

/** The blob's type is `video/mp4`, `video/webm` or `image/gif`: see `fileNameOf`. */
export async function movieOf(
  frames: readonly MovieFrame[] | Iterable<MovieFrame> | AsyncIterable<MovieFrame>,
  { format, size, captionHeight = 96, scale, signal, onProgress, ...look }: MovieOptions,
): Promise<Blob> {
  const palette = paletteOf(look);
  const height = size.height + captionHeight;
  const zoom = scale ?? (format === 'gif' ? 1 : Math.min(1920 / size.width, 1920 / height, 3));
  // Video codecs take only even sizes.
  const even = (length: number): number => 2 * Math.round((length * zoom) / 2);
  const context = await canvasFor({ width: even(size.width), height: even(height) }, palette);
  const { createEncoder } = await ENCODERS[format]();
  const encoder = await createEncoder(context);
  let count = 0;
  let turnAt = performance.now();
  try {
    for await (const { scene, caption, ms, done } of frames) {
      signal?.throwIfAborted();
      const fitting = zoom * Math.min(1, size.width / scene.width, size.height / scene.height);
      clear(context, palette);
      context.setTransform(fitting, 0, 0, fitting, Math.round((size.width * zoom - scene.width * fitting) / 2), 0);
      paintScene(context, scene, palette);
      context.setTransform(zoom, 0, 0, zoom, 0, Math.round(size.height * zoom));
      if (captionHeight > 0)
        paintScene(context, captionScene(captionOf(caption ?? ''), size.width + 1, captionHeight + 1), palette);
      await encoder.add(ms);
      count++;
      onProgress?.(done ?? ('length' in frames ? count / frames.length : 0));
      if (performance.now() - turnAt < TURN_MS) continue;
      await nextTurn();
      turnAt = performance.now();
    }
    signal?.throwIfAborted();
    if (count === 0) throw new Error(TEXT.noFrames);
    return await encoder.finish();
  } catch (error) {
    await encoder.cancel();
    throw error;
  }
}

/** A timer would fire only once a second in a tab that is hidden. */
const nextTurn = (): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
