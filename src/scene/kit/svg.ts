/** Writes a scene as an SVG document with real text. It needs no browser. */
import { CANVAS } from './colours.ts';
import { sceneShapes } from './drawing/scene-shapes.ts';
import type { Shape } from './drawing/shapes.ts';
import type { Colour, Scene } from './scene.ts';

/** What the colours and fonts of a scene stand for: see src/client/export/palette.ts. */
export interface Palette {
  /** `#rrggbb`, or `#rrggbbaa`. An SVG that is part of a page may keep the page's `var(--…)` instead. */
  colour(colour: Colour): string;
  /** Lists of families, as in CSS. */
  readonly font: string;
  readonly mono: string;
}

export interface SvgOptions {
  /** What a screen reader says of the picture, and a longer description. */
  readonly title: string;
  readonly description?: string;
  readonly palette: Palette;
  /** Used instead where the viewer prefers a dark theme. */
  readonly darkPalette?: Palette;
  /** `@font-face` rules. Viewers that ignore them take the next family of the palette. */
  readonly fontFaces?: string;
  /** For a font that may be wider than Inter. Such a text is narrowed, or it would run into the next word. */
  isTooWide?(shape: Shape): boolean;
}

/**
 * Colours and fonts are plain attributes, because editors and converters know neither CSS variables nor `color-mix`.
 * The same scene always gives the same bytes.
 */
export function sceneToSvg(scene: Scene, options: SvgOptions): string {
  const { title, description, palette, darkPalette, fontFaces = '', isTooWide } = options;
  const width = Math.ceil(scene.width);
  const height = Math.ceil(scene.height);
  const darkClasses = new Map<string, string>();

  const painted = (name: string, colour: Colour): Attributes => {
    const [plain, opacity] = withoutAlpha(palette.colour(colour));
    return { [name]: plain, [`${name}Opacity`]: opacity };
  };
  const darkClass = (name: string, colour: Colour): string[] => {
    if (darkPalette === undefined || darkPalette.colour(colour) === palette.colour(colour)) return [];
    const rule = `${name}:${withoutAlpha(darkPalette.colour(colour))[0]}`;
    darkClasses.set(rule, darkClasses.get(rule) ?? `orrery-${name[0]}${rule.replace(/^\w+:|\W/g, '')}`);
    return [darkClasses.get(rule) as string];
  };
  const shapeText = (shape: Shape): string => {
    const { tag, text, room } = shape;
    const { className, ...attributes } = shape.attributes;
    const paints = ['fill', 'stroke'].flatMap((name) =>
      (attributes[name] ?? 'none') === 'none' ? [] : [[name, String(attributes[name])] as const],
    );
    const all = {
      ...attributes,
      ...Object.assign({}, ...paints.map(([name, colour]) => painted(name, colour))),
      ...(isTooWide?.(shape) && { textLength: room, lengthAdjust: 'spacingAndGlyphs' }),
      fontFamily: className === 'mono' ? palette.mono : undefined,
      class: paints.flatMap(([name, colour]) => darkClass(name, colour)).join(' ') || undefined,
    };
    return element(tag, all, text === undefined ? undefined : escaped(text));
  };

  const body = [
    shapeText({ tag: 'rect', attributes: { width, height, fill: CANVAS } }),
    ...sceneShapes(scene).map(({ x, y, shapes }) =>
      element('g', { transform: x || y ? `translate(${x} ${y})` : undefined }, shapes.map(shapeText).join('')),
    ),
  ];
  const dark = [...darkClasses].map(([rule, name]) => `.${name}{${rule}}`).join('');
  const style = `${fontFaces}${TYPE}${dark && `@media (prefers-color-scheme:dark){${dark}}`}`;
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    role: 'img',
    class: 'orrery',
    fontFamily: palette.font,
    textRendering: 'geometricPrecision',
    'xml:space': 'preserve',
  };
  const head = [
    element('title', {}, escaped(title)),
    ...(description ? [element('desc', {}, escaped(description))] : []),
    element('style', {}, escaped(style)),
  ];
  return `${element('svg', root, `\n${[...head, ...body].join('\n')}\n`)}\n`;
}

const TYPE = '.orrery text{white-space:pre;font-variant-ligatures:none}';

type Attributes = Shape['attributes'];

function element(tag: string, attributes: Attributes, content?: string): string {
  const written = Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined ? [] : ` ${attributeName(name)}="${escaped(rounded(String(value)))}"`,
  );
  return `<${tag}${written.join('')}${content === undefined ? '/>' : `>${content}</${tag}>`}`;
}

const attributeName = (name: string): string =>
  /^(viewBox|textLength|lengthAdjust)$/.test(name)
    ? name
    : name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** The last digits of a sine differ between JavaScript engines, and nobody sees them. */
const rounded = (value: string): string => value.replace(/(\d\.\d{3})\d+(?![\de])/g, '$1');

function withoutAlpha(colour: string): [colour: string, opacity?: number] {
  if (!/^#[\da-f]{8}$/i.test(colour)) return [colour];
  return [colour.slice(0, 7), Math.round(Number.parseInt(colour.slice(7), 16) / 2.55) / 100];
}

/** XML has no way to write most control characters or half a surrogate pair, so they are replaced. */
const escaped = (text: string): string =>
  text
    .replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replace(/[^\P{Cc}\n\t]|[\p{Cs}\uFFFE\uFFFF]/gu, '\uFFFD');
