/** Writes a scene as an SVG document with real text. It needs no browser. */
import { CANVAS } from './colours.ts';
import { markShapes, type Shape, wireShapes } from './drawing/shapes.ts';
import type { Box, Layer, Scene } from './scene.ts';

const TYPE =
  'text{font-family:var(--font);font-feature-settings:"cv11","ss03"}.mono{font-family:var(--mono);font-variant-ligatures:none}';

/** `tokens` is a style sheet that defines the colours and fonts, such as src/ui/kit/styles/tokens.css. */
export function sceneToSvg({ width, height, boxes, wires }: Scene, tokens: string): string {
  const layer = (name: Layer): string[] => boxes.filter((box) => box.layer === name).map(boxText);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<style>${escaped(tokens + TYPE)}</style>`,
    `<rect width="100%" height="100%" fill="${CANVAS}"/>`,
    ...layer('frame'),
    ...layer('card'),
    ...wires.flatMap(wireShapes).map(shapeText),
    ...layer('item'),
    ...layer('control'),
    '</svg>',
  ].join('\n');
}

function boxText({ x, y, label, marks }: Box): string {
  const name = label === undefined ? '' : `<title>${escaped(label)}</title>`;
  return `<g transform="translate(${x} ${y})">${name}${marks.flatMap(markShapes).map(shapeText).join('')}</g>`;
}

function shapeText({ tag, attributes, text = '' }: Shape): string {
  const written = Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined ? [] : ` ${attributeName(name)}="${escaped(String(value))}"`,
  );
  return `<${tag}${written.join('')}>${escaped(text)}</${tag}>`;
}

const attributeName = (name: string): string =>
  name === 'className' ? 'class' : name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** XML has no way to write most control characters, so they are replaced. */
const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[^\P{Cc}\n\t]/gu, '\uFFFD');
