/** A scene as the SVG elements that a page makes of it, so that the still picture needs none of the code of scenes. */
import type { FigureControls } from '../../model/figures/figure.ts';
import { markShapes, type Shape, wireShapes } from '../drawing/shapes.ts';
import type { Size } from '../geometry.ts';
import type { Layer, Mark, Scene } from '../scene.ts';

export interface Drawing extends Size {
  /** What a screen reader says of it. */
  readonly label: string;
  /** From the back to the front. A group keeps its id from one frame to the next. */
  readonly groups: readonly (readonly [id: string, x: number, y: number, shapes: readonly DrawnShape[], glides?: 1])[];
}

/** A text has its words, and the width that it may not exceed. */
export type DrawnShape = readonly [tag: Shape['tag'], attributes: Shape['attributes'], text?: string, room?: number];

/** The first frame of a figure, in both layouts. */
export interface Still {
  readonly controls: FigureControls;
  readonly caption: string;
  readonly wide: Drawing;
  readonly narrow: Drawing;
}

const MOST_DESCRIBED = 16;

const rounded = (attributes: Shape['attributes']): Shape['attributes'] =>
  Object.fromEntries(
    Object.entries(attributes).flatMap(([name, value]) => {
      if (value === undefined) return [];
      return [[name, typeof value === 'number' ? Math.round(value * 100) / 100 : value.replace(/(\.\d{3})\d+/g, '$1')]];
    }),
  );

const drawn = (mark: Mark): DrawnShape[] =>
  markShapes(mark).map(({ tag, attributes }) =>
    mark.type === 'text' ? [tag, rounded(attributes), mark.text, mark.width] : [tag, rounded(attributes)],
  );

export function drawingOf({ width, height, boxes, wires }: Scene): Drawing {
  const layer = (name: Layer): Drawing['groups'] =>
    boxes
      .filter((box) => box.layer === name && box.marks.length > 0)
      .map(({ id, x, y, marks, isFixed }) => {
        const group = [id, Math.round(x * 10) / 10, Math.round(y * 10) / 10, marks.flatMap(drawn)] as const;
        return name === 'item' && !isFixed ? [...group, 1] : group;
      });
  const lines = wires.map(
    (wire) =>
      [
        `wire ${wire.id}`,
        0,
        0,
        wireShapes(wire).map(({ tag, attributes }): DrawnShape => [tag, rounded(attributes)]),
      ] as const,
  );
  return {
    ...{ width, height },
    label: boxes
      .flatMap(({ label }) => label ?? [])
      .slice(0, MOST_DESCRIBED)
      .join('. '),
    groups: [...layer('frame'), ...layer('card'), ...lines, ...layer('item'), ...layer('control')],
  };
}
