/** A scene as an SVG file that needs nothing beside it. Works in a page, in a worker and in Node. */

import { type Caption, captionOf, withCaption } from '../../scene/kit/caption.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { type SvgOptions, sceneToSvg } from '../../scene/kit/svg.ts';
import { paragraphOf, withStop } from '../../words/writing.ts';
import { type Look, paletteOf, type Theme } from './palette.ts';

export interface SvgFileOptions extends Omit<SvgOptions, 'palette' | 'darkPalette'>, Pick<Look, 'tokens' | 'lang'> {
  /** With `auto` the picture is light, and dark where its viewer prefers that. */
  readonly theme?: Theme | 'auto';
  readonly caption?: Caption | string;
  /** By default the caption is as high as its text. */
  readonly captionHeight?: number;
}

export function svgOf(
  scene: Scene,
  { theme, tokens, lang, caption, captionHeight, ...options }: SvgFileOptions,
): string {
  return sceneToSvg(withCaption(scene, caption, captionHeight), {
    ...options,
    description: options.description ?? descriptionOf(scene, caption),
    palette: paletteOf({ theme: theme === 'auto' ? 'light' : theme, tokens, lang }),
    darkPalette: theme === 'auto' ? paletteOf({ theme: 'dark', tokens }) : undefined,
  });
}

/** A longer list than this is of no use to somebody who listens to it. */
const MOST_DESCRIBED = 40;

/** The caption, and the spoken names of the things in the picture. */
function descriptionOf({ boxes }: Scene, caption: Caption | string | undefined): string {
  const said = caption === undefined ? [] : captionOf(caption).lines.map(({ text }) => text);
  const names = boxes.flatMap(({ label, action }) => (label === undefined || action !== undefined ? [] : label));
  return paragraphOf([...said, ...[...new Set(names)].slice(0, MOST_DESCRIBED)].map(withStop));
}
