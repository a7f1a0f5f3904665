import type { SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { PictureCheck } from '../../headless/lesson-pictures.ts';
import { type Views, watchCluster } from '../../headless/scene.ts';
import { TrafficAudit, type TrafficFinding } from '../../headless/traffic-audit.ts';
import type { Doubt } from '../../lessons/format/calls.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { textOfDoubt } from '../../lessons/homework/homework-text.ts';
import type { Flaw } from '../../lessons/prove/flaw.ts';
import { clusterFor, flawsInPlay, type Listener, listening, type Observer } from '../../lessons/prove/proof.ts';
import { readLesson } from '../../lessons/read/read.ts';
import { reviewOf } from '../../lessons/review/review.ts';
import type { Files } from '../../model/steps/steps.ts';
import { type Allowance, USUAL_LIMIT, WorkLimitError, withinLimit, withoutCost } from '../../model/work.ts';
import { lineIn } from '../../runs/schema/read.ts';
import type { Finding } from './files.ts';
import { whyTooLarge } from './progress.ts';

/** A longer lesson may do twice the work, so that a teacher can add stops to a lecture. */
const USUAL_STOPS = 20;

export interface Checking {
  readonly seeds: number;
  /** How many seeds are left out before the first one. */
  readonly skipped?: number;
  readonly examples?: Files;
  /** Hears the first seed. */
  readonly hear?: Listener;
  /** With these, the pictures and the requests of the first seed are checked too. */
  readonly views?: Views;
  /** Of each seed, by its number from 1. `usual` is the limit unless the user has set one. */
  readonly allowanceFor?: (nth: number, usual: number) => Allowance;
}

const LISTED_SEEDS = 5;

/** All that is wrong with the text of a lesson, by line. What goes wrong with many seeds is said once. */
export function findingsOf(text: string, checking: Checking): Finding[] {
  const { seeds, skipped = 0, examples, hear, views, allowanceFor } = checking;
  const read = readLesson(text, examples);
  if ('mistakes' in read) return read.mistakes.map(({ line, what }) => ({ line, what }));
  const { lesson } = read;
  const limit = USUAL_LIMIT * (lesson.stops.length > USUAL_STOPS ? 2 : 1);
  const found = new Map<string, { what: string; failed: number[] }>();
  let seen: Seen | undefined;
  for (let turn = 0; turn < seeds; turn++) {
    const seed = (lesson.cluster?.seed ?? 1) + skipped + turn;
    const allowance = allowanceFor?.(turn + 1, limit) ?? { limit };
    const play = (): Flaw[] => {
      const cluster = clusterFor(lesson, seed);
      if (turn > 0) return flawsInPlay(lesson, cluster, []);
      seen = views && withoutCost(() => seenIn(text, lesson, cluster, views));
      return flawsInPlay(lesson, cluster, [...(hear ? [listening(hear)] : []), ...(seen?.observers ?? [])]);
    };
    let flaws: Flaw[];
    try {
      flaws = withinLimit(allowance, play);
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
      return [{ what: whyTooLarge(error) }];
    }
    for (const [path, what] of flaws) {
      const known = found.get(path) ?? { what, failed: [] };
      if (!known.failed.includes(seed)) known.failed.push(seed);
      found.set(path, known);
    }
  }
  const notes = read.notes.map(({ line, what }): Finding => ({ line, what, level: 'note' }));
  if (found.size === 0) return [...notes, ...(seen?.findings() ?? [])];
  const mistakes = [...found]
    .map(([path, { what, failed }]) => ({ line: lineIn(text, path), what: what + seedsOf(failed, seeds) }))
    .sort((a, b) => a.line - b.line);
  return [...notes, ...mistakes];
}

interface Seen {
  readonly observers: readonly Observer[];
  /** Call it after a play without flaws. */
  findings(): Finding[];
}

/** What is wrong with the pictures, or else with the requests: who never exists, what is guessed, and what is lost. */
function seenIn(text: string, lesson: Lesson, cluster: SimulatedCluster, views: Views): Seen {
  const pictures = new PictureCheck(lesson, watchCluster(cluster), views);
  const audit = new TrafficAudit();
  return {
    observers: [pictures, { onTime: () => audit.look(cluster) }],
    findings: () =>
      pictures.flaws.length > 0
        ? pictures.flaws.map(([path, what]) => ({ line: lineIn(text, path), what }))
        : audit.findings(cluster).map((finding) => withLine(text, finding)),
  };
}

function withLine(text: string, { mentions, ...finding }: TrafficFinding): Finding {
  const lines = text.split('\n');
  const own = lines.findIndex((line) => line.includes(mentions));
  return { ...finding, line: (own < 0 ? lines.findIndex((line) => /\busers:/.test(line)) : own) + 1 || undefined };
}

/**
 * Answers that do not last, and tasks that are too easily passed. The lesson has to play. In homework they are mistakes.
 * A lesson whose tasks have points is probably meant as homework, so it gets notes of what that check would find.
 */
export function findingsInFairness(text: string, examples?: Files, isHomework = false): Finding[] {
  const read = readLesson(text, examples);
  if (!('lesson' in read)) return [];
  const { lesson } = read;
  loadAllParts();
  const findingOf = (doubt: Doubt): Finding => ({
    line: lineIn(text, `stops[${doubt.stop}].${doubt.path}`),
    what: textOfDoubt(doubt),
    // A teacher may well want one stop to build on another, or students to write a file themselves.
    ...((!isHomework || ['builds-on', 'unlisted'].includes(doubt.kind)) && { level: 'warning' }),
  });
  const findings = reviewOf({ lesson, isHomework, triesFixes: true }).doubts.map(findingOf);
  if (isHomework || !lesson.stops.some(({ tasks }) => tasks?.some(({ points }) => points))) return findings;
  const notes = reviewOf({ lesson, isHomework: true, triesFixes: false })
    .doubts.map(findingOf)
    .filter(({ line }) => findings.every((one) => one.line !== line))
    .map(({ line, what }): Finding => ({ line, what: `As homework: ${what}`, level: 'note' }));
  return [...findings, ...notes];
}

function seedsOf(failed: readonly number[], all: number): string {
  if (failed.length === all) return '';
  const more = failed.length > LISTED_SEEDS ? ', …' : '';
  return ` (With ${failed.length} of ${all} seeds: ${failed.slice(0, LISTED_SEEDS).join(', ')}${more})`;
}
