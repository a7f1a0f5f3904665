// How fast and how large the engine is, without a page around it: `npm run bench [-- name ...]`.
// One line of JSON per figure. Each is measured in a process of its own, so that none warms up another; CPU time, not
// wall time: the garbage collector's and the compiler's threads count too.
// `--against COMMIT` compares two engines instead; see against.mjs.

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FIGURES, type Measured, type Measurement, type OwnUnit, PAGE, SIZES } from './figures.ts';

/** One run of the browser measures them all. */
let measuredSizes: readonly Size[] | undefined;
const MEASURE = '--measure';

const [first, ...rest] = process.argv.slice(2);
if (first === MEASURE) {
  const { measure } = FIGURES[rest[0] ?? ''] as Measurement;
  process.stdout.write(JSON.stringify(await measure()));
} else if (first?.startsWith('--')) {
  const comparison = spawnSync(process.execPath, [resolve('scripts/bench/against.mjs'), first, ...rest], {
    stdio: 'inherit',
  });
  process.exitCode = comparison.status ?? 1;
} else {
  const known = [...Object.keys(FIGURES), ...Object.keys(SIZES), ...Object.keys(PAGE)];
  const wanted =
    first === undefined
      ? known.filter((name) => process.env.AGAINST || !PAGE[name]?.unit.endsWith('AGAINST'))
      : [first, ...rest];
  const unknown = wanted.filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    console.error(`No such figure: ${unknown.join(', ')}. There are ${known.join(', ')}.`);
    process.exit(2);
  }
  if (wanted.some((name) => FIGURES[name] === undefined)) buildPages();
  for (const name of wanted) {
    const figure = FIGURES[name] ?? PAGE[name];
    const holds = figure === undefined ? reportSize(name) : reportMeasured(name, figure);
    if (!holds) process.exitCode = 1;
  }
}

// --- one line per figure ----------------------------------------------------------------------------------------------

function reportMeasured(name: string, { unit, target, moreIsBetter }: Omit<Measurement, 'measure'>): boolean {
  const measured = measureApart(name);
  if (measured === undefined) return false;
  const line = (label: string, value: number | OwnUnit): boolean => {
    if (typeof value !== 'number')
      return report({ name: label, value: rounded(value.value), unit: value.unit, target: null, holds: true });
    const holds = target === undefined || (moreIsBetter ? value >= target : value <= target);
    return report({ name: label, value: rounded(value), unit, target: target ?? null, holds });
  };
  if (typeof measured === 'number') return line(name, measured);
  return Object.entries(measured)
    .map(([part, value]) => line(`${name}/${part}`, value))
    .every(Boolean);
}

/** Runs this very program in a fresh process for one figure; for one of the page, the program that opens it. */
function measureApart(name: string): Measured | undefined {
  const inPage = PAGE[name] !== undefined;
  const program = inPage
    ? [resolve('scripts/bench/page.mjs')]
    : ['--expose-gc', fileURLToPath(import.meta.url), MEASURE];
  const { status, stdout } = spawnSync(process.execPath, [...program, name], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status === 0) return JSON.parse(stdout) as Measured;
  console.error(`${name} could not be measured.`);
  return undefined;
}

function reportSize(name: string): boolean {
  measuredSizes ??= sizes();
  const { bytes, budget } = measuredSizes.find((size) => size.name === SIZES[name]) as Size;
  return report({ name, value: bytes, unit: 'bytes, gzip', target: budget, holds: bytes <= budget });
}

function report(line: { name: string; value: number; unit: string; target: number | null; holds: boolean }): boolean {
  console.log(JSON.stringify(line));
  return line.holds;
}

function rounded(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}

interface Size {
  readonly name: string;
  readonly bytes: number;
  readonly budget: number;
}

function sizes(): readonly Size[] {
  const { stdout } = spawnSync(process.execPath, [resolve('scripts/test/sizes.mjs'), '--json'], { encoding: 'utf8' });
  return JSON.parse(stdout) as Size[];
}

/** What is measured of the pages is what the sources say now, not what somebody built before. */
function buildPages(): void {
  const { status } = spawnSync(process.execPath, [resolve('scripts/build/main.mjs')], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status !== 0) process.exit(1);
}
