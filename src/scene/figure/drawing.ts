/** A scene as the SVG elements that a page makes of it, so that the still picture needs none of the code of scenes. */
import type { FigureControls } from '../../model/figures/controls.ts';
import type { Measured } from '../../model/figures/size.ts';
import { markShapes, type Shape, wireShapes } from '../kit/drawing/shapes.ts';
import type { Size } from '../kit/geometry.ts';
import type { Layer, Mark, Scene } from '../kit/scene.ts';
import type { Spans, Tinted, Touchable } from './film.ts';
import type { Plan } from './plan.ts';

export interface Drawing extends Size, Tinted, Touchable {
  /** What a screen reader says of it. */
  readonly label: string;
  /** From the back to the front. A group keeps its id from one frame to the next, if it has one. */
  readonly groups: readonly (readonly [id: string, x: number, y: number, shapes: readonly DrawnShape[], glides?: 1])[];
}

/** A text has its words, and the width that it may not exceed. */
export type DrawnShape = readonly [tag: Shape['tag'], attributes: Shape['attributes'], text?: string, room?: number];

/** The frame that a figure shows before Play, in both layouts. The wide one's label is that of both. */
export interface Still extends Measured {
  /** The part of a picture's sheet that its films are to show. */
  readonly spans?: Spans;
  readonly plan?: Plan;
  readonly controls: FigureControls;
  readonly caption: string;
  readonly wide: Drawing;
  readonly narrow: Drawing;
}

const MOST_DESCRIBED = 16;
/** What a shape has unless it says otherwise. The page's picture sets the last three on its root. */
const USUAL: Shape['attributes'] = { x: 0, y: 0, fill: 'none', strokeLinecap: 'round', strokeLinejoin: 'round' };

const whole = (numbers: string): string => numbers.replace(/-?\d+\.\d+/g, (number) => `${Math.round(Number(number))}`);

/** Without spaces before its commands, and without lines to where a curve has just ended. */
const shortPath = (path: string): string =>
  whole(path)
    .replace(/ (?=[A-Z])/g, '')
    .replace(/ (-?\d+ -?\d+)L\1(?=[A-Z])/g, ' $1');

/** Half a unit cannot be seen in a place or a size, but it can in type, in the width of a line and in an icon. */
function rounded(attributes: Shape['attributes']): Shape['attributes'] {
  const short = (name: string, value: string | number): string | number => {
    if (typeof value === 'number')
      return /^(font|stroke|letter)/.test(name) ? Math.round(value * 10) / 10 : Math.round(value);
    if (name === 'transform') return value.replace(/translate\(.*?\)/, whole).replace(/(\.\d\d)\d+/g, '$1');
    const isOfLines = name === 'd' && attributes.transform === undefined && !/[a-y]/.test(value);
    return isOfLines ? shortPath(value) : value.replace(/(\.\d\d)\d+/g, '$1');
  };
  return Object.fromEntries(
    Object.entries(attributes).flatMap(([name, value]) =>
      value === undefined || USUAL[name] === value ? [] : [[name, short(name, value)]],
    ),
  );
}

const drawn = (mark: Mark): DrawnShape[] =>
  markShapes(mark).map(({ tag, attributes }) =>
    mark.type === 'text' ? [tag, rounded(attributes), mark.text, Math.ceil(mark.width)] : [tag, rounded(attributes)],
  );

/** A page's HTML holds this for each figure, so it leaves out what only a next frame needs: ids, and bars of no height. */
export function stillDrawingOf(scene: Scene): Drawing {
  const boxes = scene.boxes.map((box) => ({
    ...box,
    marks: box.marks
      .filter((mark) => mark.type !== 'rect' || mark.height > 0)
      .map((mark) => (mark.type === 'rect' ? { ...mark, isSmooth: false } : mark)),
  }));
  const { groups, ...drawing } = drawingOf({ ...scene, boxes });
  return { ...drawing, groups: groups.map(([, x, y, shapes]) => ['', x, y, shapes]) };
}

/** While requests travel, a film shows the same boxes and wires sixty times a second. */
const known = new WeakMap<object, readonly DrawnShape[]>();

function once(source: object, draw: () => DrawnShape[]): readonly DrawnShape[] {
  const shapes = known.get(source) ?? draw();
  known.set(source, shapes);
  return shapes;
}

export function drawingOf({ width, height, boxes, wires, tints, touches }: Scene & Tinted & Touchable): Drawing {
  const layer = (name: Layer): Drawing['groups'] =>
    boxes
      .filter((box) => box.layer === name && box.marks.length > 0)
      .map(({ id, x, y, marks, isFixed }) => {
        const group = [id, Math.round(x), Math.round(y), once(marks, () => marks.flatMap(drawn))] as const;
        return name === 'item' && !isFixed ? [...group, 1] : group;
      });
  const lines = wires.map(
    (wire) =>
      [
        `wire ${wire.id}`,
        0,
        0,
        once(wire, () => wireShapes(wire).map(({ tag, attributes }) => [tag, rounded(attributes)])),
      ] as const,
  );
  return {
    width,
    height,
    tints,
    ...(touches && { touches }),
    label: boxes
      .flatMap(({ label }) => label ?? [])
      .slice(0, MOST_DESCRIBED)
      .join('. '),
    groups: [...layer('frame'), ...layer('card'), ...lines, ...layer('item'), ...layer('control')],
  };
}
