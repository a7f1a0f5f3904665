/** How a build is shown. Source: moby/buildkit util/progress/progressui (display.go, printer.go), solver/errdefs/source.go */
import type { Lines } from './build-error.ts';
import type { Ran } from './run.ts';

export interface Step {
  readonly name: string;
  ms: number;
  /** What it has transferred or written. */
  details?: readonly string[];
  warnings?: readonly string[];
  log?: Ran['log'];
  isCached?: boolean;
  error?: string;
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)}s`;
const warningRows = ({ warnings = [] }: Step): string[] => warnings.map((one) => `WARN: ${one}`);
const logOf = ({ log = [] }: Step): string[] =>
  log.map(([ms, line]) => `${(ms / 1000).toFixed(ms < 10_000 ? 3 : ms < 100_000 ? 2 : 1)} ${line}`);

export function sizeText(bytes: number): string {
  if (bytes < 1000) return `${bytes}B`;
  return bytes < 1e6 ? `${(bytes / 1e3).toFixed(2)}kB` : `${(bytes / 1e6).toFixed(2)}MB`;
}

export const PLAIN_HEADING = '#0 building with "default" instance using docker driver';

export function plainLines(step: Step, number: number): string[] {
  const { name, details = [], error, isCached, ms } = step;
  const end = error ? `ERROR: ${error}` : isCached ? 'CACHED' : `DONE ${seconds(ms)}`;
  const lines = [name, ...details.map((one) => `${one} done`), ...warningRows(step), ...logOf(step), end];
  return ['', ...lines.map((line) => `#${number} ${line}`)];
}

/** What stays on a terminal once the build is over. */
export function finalFrame(steps: readonly Step[], columns: number): string[] {
  const row = (left: string, right: string): string => {
    const width = Math.max(20, columns - right.length - 2);
    return `${left
      .replace(/\s*\n\s*/g, ' ')
      .slice(0, width)
      .padEnd(width)} ${right}`;
  };
  const timed = (text: string, ms: number): string => row(` => ${text}`, ` ${seconds(ms)}`);
  const total = seconds(steps.reduce((sum, { ms }) => sum + ms, 0));
  return [
    row(`[+] Building ${total} (${steps.length}/${steps.length}) FINISHED`, 'docker:default'),
    ...steps.flatMap((step) => [
      timed(`${step.error ? 'ERROR ' : step.isCached ? 'CACHED ' : ''}${step.name}`, step.ms),
      ...(step.details ?? []).map((one) => timed(`=> ${one}`, 0)),
      ...warningRows(step).map((one) => timed(one, 0)),
    ]),
  ];
}

const LAST_LINES = 10;

/** Plain progress has printed the whole log already, so only its end is repeated. */
export const failedStep = (step: Step, isPlain: boolean): string[] => [
  '------',
  ` > ${step.name}:`,
  ...logOf(step).slice(isPlain ? -LAST_LINES : 0),
  '------',
];

/** The lines to blame, among their neighbours. */
export function excerpt(name: string, source: string, [first, last]: Lines): string[] {
  const lines = source.replace(/^\uFEFF/, '').split(/\r?\n/);
  let start = first;
  let end = Math.min(last, lines.length);
  for (let shown = 0; shown < (first === last ? 4 : 2); shown++) {
    const before = Number(start > 1);
    const after = Number(end < lines.length);
    start -= before;
    end += after;
    shown += before + after;
  }
  const numbered = lines.slice(start - 1, end).map((line, index) => {
    const number = start + index;
    return ` ${String(number).padStart(3)} | ${number >= first && number <= last ? '>>>' : '   '} ${line}`;
  });
  return [`${name}:${first}`, '-'.repeat(20), ...numbered, '-'.repeat(20)];
}

export function warningLines(warnings: readonly string[]): string[] {
  if (warnings.length === 0) return [];
  const count = warnings.length === 1 ? '1 warning' : `${warnings.length} warnings`;
  return ['', ` ${count} found (use docker --debug to expand):`, ...warnings.map((one) => ` - ${one}`)];
}
