/** A figure as a file, in the colours and the font of its site. */
import {
  FRAME_MS,
  fileNameOf,
  type MovieFormat,
  type MovieFrame,
  movieOf,
  pngOf,
  rulerFor,
  svgOf,
} from '../../../../client/export/index.ts';
import { plainText } from '../../../../model/figures/figure.ts';
import { type Film, frameAt, sceneAt } from '../../../../scene/figure/film.ts';
import { type Caption, captionScene } from '../../../../scene/kit/caption.ts';
import type { FileOrder } from '../api.ts';

/** The last caption is read in this time. */
const LAST_FRAME_MS = 3_000;

/** A file has no switch, so its state stands above the caption. */
const captionOf = (text: string, setting: string | undefined): Caption | undefined =>
  text || setting ? { lines: text ? [{ text: plainText(text) }] : [], note: setting } : undefined;

function* framesOf(film: Film, format: MovieFormat, setting: string | undefined): Generator<MovieFrame> {
  const { durationMs } = film;
  const captionAt = (ms: number): Caption | undefined => captionOf(frameAt(film, ms).caption, setting);
  for (let at = 0; at < durationMs; at += FRAME_MS[format])
    yield { scene: sceneAt(film, at), caption: captionAt(at), ms: FRAME_MS[format], done: at / durationMs };
  yield { scene: sceneAt(film, durationMs), caption: captionAt(durationMs), ms: LAST_FRAME_MS, done: 1 };
}

export async function makeFile(order: FileOrder): Promise<File> {
  const { format, film, ms, title, setting, look, signal, onProgress } = order;
  const scene = sceneAt(film, ms);
  const caption = captionOf(frameAt(film, ms).caption, setting);
  const { width, height } = scene;
  const heights = [...new Set(film.frames.map((frame) => frame.caption))].map((text) => {
    const band = captionOf(text, setting);
    return band ? captionScene(band, width).height : 0;
  });
  const blob =
    format === 'svg'
      ? new Blob([svgOf(scene, { ...look, title, caption, isTooWide: await rulerFor(look) })], {
          type: 'image/svg+xml',
        })
      : format === 'png'
        ? await pngOf(scene, { ...look, caption })
        : await movieOf(framesOf(film, format, setting), {
            ...look,
            format,
            size: { width, height },
            scale: format === 'gif' ? 1.5 : 2,
            captionHeight: Math.max(...heights),
            signal,
            onProgress,
          });
  return new File([blob], fileNameOf(title, blob), { type: blob.type });
}
