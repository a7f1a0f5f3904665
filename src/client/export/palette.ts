/** Works out what a scene's colours are in a theme, from the page's own tokens and without a browser. */

import type { Palette } from '../../scene/kit/svg.ts';
import tokens from '../../scene/kit/tokens.css?raw';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';

export const THEMES = ['light', 'dark', 'contrast', 'projector'] as const;
export type Theme = (typeof THEMES)[number];

/** How a picture looks. */
export interface Look {
  readonly theme?: Theme;
  /** Other values for tokens, as a site's brand has them: `{ '--brand': '#146149', '--font': 'Georgia, serif' }`. */
  readonly tokens?: Readonly<Record<string, string>>;
  /** The code of its language. By default it is the page's. */
  readonly lang?: string;
}

/** An exported file has no page around it whose language would keep a viewer from choosing Japanese shapes. */
const withChinese = (fonts: string): string =>
  fonts.replace(/, ((sans-)?serif|monospace)$|$/, ", 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC'$&");

/** Text is measured in Inter. Where that is missing, these fonts are no wider, so that nothing overlaps. */
const FONTS = {
  '--font': "Inter, 'Helvetica Neue', Helvetica, Arial, 'Liberation Sans', Roboto, sans-serif",
  '--mono': "'JetBrains Mono', Menlo, Consolas, 'DejaVu Sans Mono', monospace",
};

export function paletteOf({ theme = 'light', tokens: own, lang = PAGE_TRANSLATION.code }: Look = {}): Palette {
  const values: Record<string, string> = {
    ...tokensIn(':root'),
    ...tokensIn(`:root[data-theme="${theme}"]`),
    ...FONTS,
    ...own,
  };
  const known = new Map<string, string>();
  const fontsOf = (name: string): string => (lang === 'zh' ? withChinese : String)(values[name] as string);
  return {
    colour(colour) {
      if (!known.has(colour)) known.set(colour, hexOf(channelsOf(colour, values, theme === 'dark')));
      return known.get(colour) as string;
    },
    font: fontsOf('--font'),
    mono: fontsOf('--mono'),
  };
}

function tokensIn(selector: string): Record<string, string> {
  const rules = tokens.split(`\n${selector} {`)[1]?.split('}')[0] ?? '';
  return Object.fromEntries([...rules.matchAll(/(--[\w-]+): ([^;]+);/g)].map(([, name, value]) => [name, value]));
}

/** Red, green and blue from 0 to 255, and the opacity from 0 to 1. */
type Channels = readonly [number, number, number, number];

const NAMED: Readonly<Record<string, string>> = { transparent: '#0000', white: '#fff', black: '#000' };

/** Knows what the tokens and the scenes use, and what `getComputedStyle` returns for an sRGB colour. */
function channelsOf(colour: string, values: Readonly<Record<string, string>>, isDark: boolean): Channels {
  const inner = (part = ''): Channels => channelsOf(part.trim(), values, isDark);
  const hex = /^#([\da-f]{3,4}|[\da-f]{6}|[\da-f]{8})$/i.exec(NAMED[colour] ?? colour)?.[1];
  if (hex !== undefined) {
    const pairs = (hex.length > 4 ? hex : hex.replace(/./g, '$&$&')).match(/../g) ?? [];
    const [r = 0, g = 0, b = 0, alpha = 255] = pairs.map((pair) => Number.parseInt(pair, 16));
    return [r, g, b, alpha / 255];
  }
  const [, name, list = ''] = /^([a-z-]+)\((.*)\)$/s.exec(colour) ?? [];
  const parts = argumentsOf(list);
  switch (name) {
    case 'var':
      return inner(values[parts[0] ?? ''] ?? parts[1] ?? parts[0]);
    case 'light-dark':
      return inner(parts[isDark ? 1 : 0]);
    case 'color-mix': {
      const [, first, percent] = /^(.*) ([\d.]+)%$/s.exec(parts[1] ?? '') ?? ['', parts[1], '50'];
      return mixed(inner(first), inner(parts[2]), Number(percent) / 100);
    }
    case 'rgb':
    case 'rgba':
    case 'color': {
      const numbers = [...list.matchAll(/([\d.]+)(%?)/g)].map(([, value, unit]) => Number(value) / (unit ? 100 : 1));
      const [r = 0, g = 0, b = 0, alpha = 1] = numbers;
      const scale = name === 'color' ? 255 : 1;
      return [r * scale, g * scale, b * scale, alpha];
    }
    default:
      throw new Error(`"${colour}" is not a colour that can be exported. Write it as #rrggbb or rgb(…).`);
  }
}

/** Splits at the commas that are not inside brackets. */
function argumentsOf(list: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const sign of list) {
    if (sign === '(') depth++;
    if (sign === ')') depth--;
    if (sign === ',' && depth === 0) parts.push('');
    else parts[parts.length - 1] += sign;
  }
  return parts.map((part) => part.trim());
}

/** As `color-mix(in srgb)` does it: each colour counts by its share and its opacity. */
function mixed(one: Channels, other: Channels, share: number): Channels {
  const first = one[3] * share;
  const second = other[3] * (1 - share);
  const channel = (i: 0 | 1 | 2): number => (one[i] * first + other[i] * second) / (first + second || 1);
  return [channel(0), channel(1), channel(2), first + second];
}

function hexOf([r, g, b, alpha]: Channels): string {
  const bytes = [r, g, b, alpha * 255].map((value) => Math.min(255, Math.round(value)).toString(16).padStart(2, '0'));
  return `#${bytes.join('').replace(/(?<=.{6})ff$/, '')}`;
}
