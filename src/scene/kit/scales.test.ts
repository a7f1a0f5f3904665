import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DURATION_MS, RADIUS, SPACE, TYPE, WEIGHT } from './scales.ts';

const tokens = readFileSync('src/scene/kit/tokens.css', 'utf8');

/** Every declaration in the styles, apart from the table itself. */
const declarations = readdirSync('src/ui', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.css'))
  .flatMap((file) => {
    const css = readFileSync(`src/ui/${file}`, 'utf8').replaceAll(/\/\*.*?\*\//gs, '');
    return [...css.matchAll(/([\w-]+):\s([^;{}]+);/g)].map(([, name = '', value = '']) => ({ file, name, value }));
  });

const inRem = (pixels: number) => `${pixels / 16}rem`;

it.each([
  ['text-', TYPE, inRem],
  ['space-', SPACE, inRem],
  ['radius-', RADIUS, inRem],
  ['weight-', WEIGHT, String],
  ['', DURATION_MS, (ms: number) => `${ms}ms`],
])('the styles have the scenes’ scale of "--%s"', (prefix, scale, written) => {
  for (const [name, value] of Object.entries(scale))
    expect(new RegExp(`--${prefix}${name}: (.*);`).exec(tokens)?.[1], name).toBe(written(value));
});

it('the styles have at most 20 font sizes', () => {
  const sizes = new Set(declarations.filter(({ name }) => name === 'font-size').map(({ value }) => value));
  expect(sizes).toContain('var(--text-m)');
  expect(sizes.size, [...sizes].join('\n')).toBeLessThanOrEqual(20);
});

it('no style has a font size or a short duration of its own', () => {
  const own = declarations.filter(
    ({ name, value }) =>
      (/^font(-size)?$/.test(name) && /^(\d+ )?[\d.]+(px|rem|pt)/.test(value)) ||
      (/^(animation|transition)/.test(name) && /\b(0\.\d+s|[1-9]\d{1,2}ms)\b/.test(value)),
  );
  expect(own).toEqual([]);
});
