import type { ITheme } from '@xterm/xterm';
import { folded } from './fold.ts';

export const RESET = '\x1b[0m';
export const TYPED = '\x1b[1;97m';
export const FAINT = '\x1b[90m';
const RED = '\x1b[31m';
const GREEN = '\x1b[32m';
const CYAN = '\x1b[36m';
/** A pod's status in a table. A pod that runs is well only if all of its containers are ready. */
const WELL = / (\d+)\/\1 {1,9}Running(?= +\d|$)/;
const UNWELL = /(?<=\d\/\d+ {1,9})(\w*(Error|BackOff)|ErrImagePull|OOMKilled|Evicted)(?= +\d|$)/;
const ERROR =
  /^(error:|Error from server|Unable to connect|The connection to the server|The \S+ "\S+" is invalid|curl: \()/;
/** The first colour after the sixteen is the one of marked lines. */
const MARKED = '\x1b[97;48;5;16m';

// biome-ignore lint/suspicious/noControlCharactersInRegex: escape codes are what is looked for
const CODES = /\x1b\[[\d;?]*[A-Za-z]/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: a prompt may follow the codes that clear the screen
const PROMPT = /^((?:\x1b\[\d*[HJ])*)(\$|(?:[\w-]+|I have no name!)@[\w.-]+:\S*[#$]|\/\S* [#$]) (.*)$/s;

/** A text as it is read aloud. */
export const plain = (text: string): string => text.replace(CODES, '');

/** Makes prompts, what was typed behind them, and lines that somebody points at stand out, and folds long lines. */
export function painted(text: string, marked?: RegExp, columns = Number.POSITIVE_INFINITY): string {
  return text.replace(/.+/g, (line) => {
    const rows = folded(line, columns);
    if (PROMPT.test(line)) return rows.replace(PROMPT, `$1\x1b[34m$2 ${TYPED}$3${RESET}`);
    if (/^ *# → /.test(line)) return CYAN + rows + RESET;
    if (marked?.test(line)) return MARKED + rows + RESET;
    return ERROR.test(line)
      ? RED + rows + RESET
      : rows.replace(WELL, `${GREEN}$&${RESET}`).replace(UNWELL, `${RED}$&${RESET}`);
  });
}

/** The terminal's colours, from the theme at its place in the page. */
export function themeIn(host: HTMLElement): ITheme {
  const colour = (value: string): string => {
    host.style.color = value;
    return getComputedStyle(host).color;
  };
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
    magenta: of('ink-violet'),
    cyan: of('ink-teal'),
    white: of('ink-soft'),
    brightBlack: of('ink-faint'),
    brightWhite: of('ink'),
    extendedAnsi: [tint(24)],
  };
}
