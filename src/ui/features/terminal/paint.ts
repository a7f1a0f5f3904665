import type { ITheme } from '@xterm/xterm';
import { colour } from '../../kit/colours.ts';

export const RESET = '\x1b[0m';
export const TYPED = '\x1b[1;97m';
export const FAINT = '\x1b[90m';
/** The first colour after the sixteen is the one of marked lines. */
const MARKED = '\x1b[97;48;5;16m';

// biome-ignore lint/suspicious/noControlCharactersInRegex: escape codes are what is looked for
const CODES = /\x1b\[[\d;?]*[A-Za-z]/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: a prompt may follow the codes that clear the screen
const PROMPT = /^((?:\x1b\[\d*[HJ])*)(\$|root@[\w.-]+:\S*#|\/\S* #) (.*)$/gm;

/** A text as it is read aloud. */
export const plain = (text: string): string => text.replace(CODES, '');

/** Makes prompts, what was typed behind them, and lines that somebody points at stand out. */
export function painted(text: string, marked?: RegExp): string {
  const mark = (line: string): string => (marked?.test(line) ? MARKED + line + RESET : line);
  return (marked ? text.replace(/.+/g, mark) : text).replace(PROMPT, `$1\x1b[34m$2 ${TYPED}$3${RESET}`);
}

/** The terminal's colours, from the page's theme. */
export function themeNow(): ITheme {
  const of = (token: string): string => colour(`var(--${token})`);
  const tint = (percent: number): string => colour(`color-mix(in srgb, var(--brand) ${percent}%, var(--surface))`);
  return {
    background: of('surface'),
    foreground: of('ink-soft'),
    cursor: of('ink'),
    cursorAccent: of('surface'),
    selectionBackground: tint(30),
    selectionForeground: of('ink'),
    black: of('ink'),
    red: of('bad'),
    green: of('good'),
    yellow: of('warn'),
    blue: of('brand'),
    magenta: of('hue-scheduler'),
    cyan: of('hue-etcd'),
    white: of('ink-soft'),
    brightBlack: of('ink-faint'),
    brightWhite: of('ink'),
    extendedAnsi: [tint(16)],
  };
}
