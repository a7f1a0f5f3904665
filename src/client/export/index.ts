/** Makes files of scenes. It needs no React. Load it with `import()` when the reader asks for an export. */
export { pngOf, rulerFor } from './canvas.ts';
export { FRAME_MS, type MovieFormat, type MovieFrame, movieOf } from './movie.ts';
export { svgOf } from './svg.ts';

/** A file's name from a title and from what is in it: `rolling-update.mp4`. */
export function fileNameOf(title: string, { type }: Blob): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['orrery'];
  return `${words.join('-').slice(0, 80)}.${type.endsWith('mermaid') ? 'mmd' : /\/(\w+)/.exec(type)?.[1]}`;
}
