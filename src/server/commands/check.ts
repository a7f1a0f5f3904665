/** `kube-orrery check`, and `npm run lessons`. */

import { EXAMPLES } from '../../examples/index.ts';
import { loadAllViews } from '../../headless/scene.ts';
import type { Trial } from '../../lessons/format/calls.ts';
import { CHECKED_SEEDS, MAX_LESSON_BYTES } from '../../lessons/format/lesson.ts';
import type { Listener } from '../../lessons/prove/proof.ts';
import { loadFigures } from '../figures/build.ts';
import { figuresIn, findingsInFigure, lessonsIn, sourceOf } from '../figures/findings.ts';
import { checkLabs } from '../labs/check-labs.ts';
import { contentAt, type Finding, reportOf, textAt } from './files.ts';
import { findingsInFairness, findingsOf } from './lesson-findings.ts';
import { type LimitArguments, Progress } from './progress.ts';

export interface CheckArguments extends LimitArguments {
  readonly files: readonly string[];
  readonly seeds?: number;
  readonly tell?: boolean;
  readonly homework?: boolean;
  readonly labs?: boolean;
  readonly settings?: string;
  readonly strict?: boolean;
  readonly offline?: boolean;
}

export async function run({
  files,
  seeds = CHECKED_SEEDS,
  tell = false,
  homework,
  labs,
  settings,
  strict,
  offline,
  ...limits
}: CheckArguments): Promise<number> {
  if (labs || settings !== undefined) return checkLabs({ files, settings, tell, strict, offline });
  if (strict || offline) {
    console.error(`--${strict ? 'strict' : 'offline'} is only for --labs.`);
    return 2;
  }
  await loadFigures();
  const views = await loadAllViews();
  const progress = new Progress(limits);
  let mistakes = 0;
  let checked = 0;
  const report = (path: string, findings: readonly Finding[]): void => {
    if (findings.length > 0) progress.clear();
    for (const finding of findings) console[finding.level === 'note' ? 'log' : 'error'](reportOf(path, finding));
    mistakes += findings.filter(({ level }) => level === undefined).length;
  };
  const hear: Listener = (...heard) => {
    progress.clear();
    print(...heard);
  };
  for (const path of files) {
    const before = mistakes;
    // A page of a site may well be empty.
    const text = (figuresIn(path, '') ? textAt : contentAt)(path, MAX_LESSON_BYTES);
    if (typeof text !== 'string') {
      report(path, [text]);
      continue;
    }
    const figures = figuresIn(path, text);
    const lessons = figures === undefined ? [{ line: 1, text }] : lessonsIn(path, text);
    checked += (figures?.length ?? 0) + lessons.length;
    for (const lesson of lessons) {
      const source = sourceOf(path, lesson);
      if ('what' in source) {
        report(path, [source]);
        continue;
      }
      const findings = findingsOf(source.text, {
        seeds,
        examples: EXAMPLES,
        views,
        hear: tell ? hear : undefined,
        allowanceFor: (nth, usual) => progress.allowanceFor(`Checking ${source.path}, seed ${nth} of ${seeds}`, usual),
      });
      if (findings.every(({ level }) => level !== undefined))
        findings.push(...findingsInFairness(source.text, EXAMPLES, homework));
      report(
        source.path,
        findings.map((one) => ({ ...one, line: one.line && source.line + one.line - 1 })),
      );
    }
    for (const [i, figure] of (figures ?? []).entries()) {
      const allowance = progress.quietAllowanceFor(`Checking ${path}, figure ${i + 1} of ${figures?.length}`);
      report(...findingsInFigure(path, figure, allowance));
    }
    progress.clear();
    const found = [
      ...(figures?.length ? [counted(figures.length, 'figure')] : []),
      ...(lessons.length > 0 ? [counted(lessons.length, 'lesson')] : []),
    ];
    const what = figures ? `in ${found.join(' and ')}` : `with ${counted(seeds, 'seed')}`;
    if (mistakes === before) console.log(`${path}: ${found.length === 0 ? 'no figures' : `no mistakes ${what}`}`);
  }
  if (checked === 0 && mistakes === 0) console.error(NOTHING_FOUND);
  return mistakes === 0 && checked > 0 ? 0 : 1;
}

const NOTHING_FOUND =
  'These files have no figure or lesson, so nothing was checked. In Markdown, a figure begins with ```orrery, and is neither indented as code nor inside a comment.';

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

const print: Listener = ({ name, control }, stopRun, value) => {
  const readings =
    control?.readings?.map(({ label }, i) => `, ${label}: ${(stopRun as Trial).readings[i]?.at(-1)?.value}`) ?? [];
  console.log(
    `${name}${value === undefined ? '' : ` [${value}]`}: ${((stopRun.end - stopRun.since) / 1000).toFixed(1)} s${readings.join('')}`,
  );
  for (const { text, isCommand } of stopRun.printed) console.log(`  ${isCommand ? '$ ' : ''}${text}`);
};
