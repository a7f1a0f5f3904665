import type { MeasureText } from './sentence.ts';

let context: CanvasRenderingContext2D | null | undefined;

/** As the browser will set it. */
export const measureText: MeasureText = (text, size, isStrong) => {
  context ??= document.createElement('canvas').getContext('2d');
  if (!context) return text.length * size * 0.5;
  context.font = `${isStrong ? 600 : 400} ${size}px Inter, system-ui, sans-serif`;
  // The sentence is set a little tighter than the font.
  return context.measureText(text).width - text.length * size * 0.015;
};
