/** Paints scenes on a canvas, for PNG files and for the frames of a video. */
import { type Caption, withCaption } from '../../scene/kit/caption.ts';
import { CANVAS } from '../../scene/kit/colours.ts';
import { isTooWide, paintShapes } from '../../scene/kit/drawing/paint-shapes.ts';
import { sceneShapes } from '../../scene/kit/drawing/scene-shapes.ts';
import type { Shape } from '../../scene/kit/drawing/shapes.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import type { Palette } from '../../scene/kit/svg.ts';
import { type Look, paletteOf } from './palette.ts';
import { TEXT } from './text.ts';

export interface PngOptions extends Look {
  readonly caption?: Caption | string;
  readonly captionHeight?: number;
}

/** Pixels for each unit of the scene. */
const SCALE = 2;
/** Safari paints nothing on a larger canvas. */
const MOST_PIXELS = 4096 * 4096;

export async function pngOf(scene: Scene, options: PngOptions = {}): Promise<Blob> {
  const { caption, captionHeight, ...look } = options;
  const whole = withCaption(scene, caption, captionHeight);
  const fitting = Math.min(SCALE, Math.sqrt(MOST_PIXELS / (whole.width * whole.height)));
  const palette = paletteOf(look);
  const context = await canvasFor({ width: whole.width * fitting, height: whole.height * fitting }, palette);
  clear(context, palette);
  context.scale(fitting, fitting);
  paintScene(context, whole, palette);
  const blob = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve, 'image/png'));
  if (blob === null) throw new Error(TEXT.noCanvas);
  return blob;
}

/** The option `isTooWide` of an SVG in a site's own font. */
export async function rulerFor(look?: Look): Promise<(shape: Shape) => boolean> {
  const palette = paletteOf(look);
  const context = await canvasFor({ width: 1, height: 1 }, palette);
  return (shape) => isTooWide(context, shape, palette);
}

/** A canvas does not wait for a font, so this does. One that fails to load leaves the next of its list. */
export async function canvasFor({ width, height }: Size, { font, mono }: Palette): Promise<CanvasRenderingContext2D> {
  const faces = [font, mono].flatMap((family) => [`400 13px ${family}`, `600 13px ${family}`]);
  await Promise.allSettled(faces.map((face) => document.fonts.load(face)));
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.floor(width),
    height: Math.floor(height),
  });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error(TEXT.noCanvas);
  context.textRendering = 'geometricPrecision';
  return context;
}

export function clear(context: CanvasRenderingContext2D, palette: Palette): void {
  context.resetTransform();
  context.fillStyle = palette.colour(CANVAS);
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
}

export function paintScene(context: CanvasRenderingContext2D, scene: Scene, palette: Palette): void {
  for (const { x, y, shapes } of sceneShapes(scene)) {
    context.save();
    context.translate(x, y);
    paintShapes(context, shapes, palette);
    context.restore();
  }
}
