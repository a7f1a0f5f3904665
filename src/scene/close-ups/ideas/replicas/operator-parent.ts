/** The custom resource itself: what it asks for, and what its operator reports. */
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BRAND, mix, SURFACE, WARN } from '../../../kit/colours.ts';
import { shorten, textWidth } from '../../../kit/drawing/measure.ts';
import { bottom, clamp, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { boundsOf, box, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { named, SMALL, text } from '../../../kit/sheet/type.ts';
import { OPERATOR as TEXT } from './text.ts';

const TYPE = { size: SMALL };
const PITCH = 24;
const INDENT = 14;
const MOST_CHARACTERS = 300;

export const parentArea = (sheet: Sheet): Rect => sheet.by(rect(6, 14, 300, 316), rect(6, 6, 468, 166));

export const parentName = ({ x, y, width }: Rect, { kind, metadata }: KubernetesObject): Drawing =>
  named(point(x + 20, y + 26), kind, metadata.name, { width: width - 40, align: 'start' });

/** In YAML's flow style, without quotes. */
function written(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Array.isArray(value) ? `[${value.map(written).join(', ')}]` : `{${fieldsOf(value).join(', ')}}`;
}

const fieldsOf = (value: object | undefined): string[] =>
  Object.entries(value ?? {}).flatMap(([name, field]) =>
    name === 'conditions' && Array.isArray(field) && field.length > 0 && field.every((one) => one?.type)
      ? field.map(({ type, status, reason, message = reason }) => `${type}: ${status}${message ? `, ${message}` : ''}`)
      : `${name}: ${written(field)}`,
  );

interface Line {
  readonly words: string;
  readonly indent: number;
}

/** Breaks at a space or behind a sign, and within a word only where that fills a line. */
function linesOf(field: string, width: number): Line[] {
  const lines: Line[] = [];
  for (let rest = field.slice(0, MOST_CHARACTERS).replace(/\s+/g, ' '); rest !== ''; ) {
    const indent = lines.length > 0 ? INDENT : 0;
    let fits = 1;
    while (fits < rest.length && textWidth(rest.slice(0, fits + 1), TYPE) <= width - indent) fits++;
    const end = (fits < rest.length && /^.*(?:.(?= )|[/.-])/.exec(rest.slice(0, fits))?.[0].length) || fits;
    lines.push({ words: rest.slice(0, end), indent });
    rest = rest.slice(end).trimStart();
  }
  return lines;
}

/** The longest values give up lines first, and the last fields are left out only when each has a single line. */
function fitted(fields: readonly string[], width: number, most: number): Line[] {
  const all = fields.slice(0, most).map((field) => linesOf(field, width));
  let each = most;
  while (all.reduce((sum, { length }) => sum + Math.min(length, each), 0) > most) each--;
  return all.flatMap((lines, i) => {
    const last = Math.min(lines.length, each) - 1;
    const rest = lines.slice(last).map(({ words }) => words);
    const words = rest.join(' ') + (i === most - 1 && fields.length > most ? ', …' : '');
    const { indent } = lines[last] as Line;
    return [...lines.slice(0, last), { words: shorten(words, TYPE, width - indent), indent }];
  });
}

const section = (at: Point, heading: string, lines: readonly Line[], width: number): Drawing => [
  text(at, heading, { width, align: 'start', colour: BRAND, isBold: true }),
  lines.map(({ words, indent }, i) =>
    text(shifted(at, indent, PITCH * (i + 1)), words, { width: width - indent, align: 'start', isName: true }),
  ),
];

/** The two sections share eight lines. The status is the news, so the spec is sure of only two. */
function stacked(wanted: readonly string[], reported: readonly string[] | undefined): Drawing {
  const width = 268;
  const spec = fitted(wanted, width, reported ? 8 - fitted(reported, width, 6).length : 5);
  const status = fitted(reported ?? [], width, 8 - spec.length);
  const y = 76 + PITCH * (spec.length + 1) + (spec.length + status.length < 8 ? 24 : 8);
  return [
    section(point(24, 74), TEXT.spec, spec, width),
    reported && section(point(24, y), TEXT.status, status, width),
  ];
}

/** The status gets the width that the spec does not need, and more if it would be cut otherwise. */
function sideBySide(wanted: readonly string[], reported: readonly string[] | undefined): Drawing {
  if (reported === undefined) return section(point(24, 59), TEXT.spec, fitted(wanted, 432, 2), 432);
  const needs = Math.max(0, ...wanted.map((field) => textWidth(field.slice(0, MOST_CHARACTERS), TYPE)));
  const asked = clamp(Math.ceil(needs) + 12, 110, 208);
  const left = fitted(reported, 422 - asked, 5).length > 4 ? 110 : asked;
  const right = 422 - left;
  return [
    section(point(24, 59), TEXT.spec, fitted(wanted, left, 4), left),
    section(point(40 + left, 59), TEXT.status, fitted(reported, right, 4), right),
  ];
}

export function addParent(sheet: Sheet, object: KubernetesObject): void {
  const { kind, metadata, spec, status } = object as KubernetesObject & { spec?: object; status?: object };
  const area = parentArea(sheet);
  const key = keyIn(object);
  const isEnding = metadata.deletionTimestamp !== undefined;
  const colour = isEnding ? WARN : BRAND;
  const reported = fieldsOf(status);
  const finalizers = isEnding ? [] : (metadata.finalizers ?? []);
  const fields = sheet.by(stacked, sideBySide)(
    fieldsOf(spec),
    isEnding ? undefined : reported.length > 0 ? reported : ['–'],
  );
  const foot = sheet.by(point(156, 270), point(240, 144));
  const width = sheet.by(276, 450);
  const hasRoom = bottom(boundsOf(fields)) < foot.y - sheet.by(34, 18);
  sheet.add(
    key,
    [
      box(area, { radius: 24, fill: mix(colour, 6, SURFACE), stroke: colour }),
      parentName(area, object),
      fields,
      hasRoom &&
        finalizers.length > 0 &&
        pill(foot, `finalizers: ${finalizers.join(', ')}`, { width, lines: sheet.by(2, 1), isName: true }),
      isEnding &&
        pill(foot, TEXT.held, {
          tone: 'warn',
          width,
          lines: sheet.by(3, 1),
        }),
    ],
    {
      label: `${kind} ${metadata.name}`,
      selects: { type: 'object', key },
      tooltip: reported.join('\n').slice(0, 4 * MOST_CHARACTERS) || undefined,
    },
  );
}
