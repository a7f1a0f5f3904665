import { createElement, type ReactNode } from 'react';
import type { Shape } from '../../scene/kit/drawing/shapes.ts';

/** A scene's shapes as the children of an SVG element. */
export function Shapes({ shapes }: { readonly shapes: readonly Shape[] }): ReactNode {
  return shapes.map(({ tag, attributes, text }, key) => createElement(tag, { key, ...attributes }, text));
}
