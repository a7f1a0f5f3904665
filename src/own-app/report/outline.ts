/** What a written report has, in which order. Text and Markdown only lay it out. */

import type { Change } from '../../model/drill/changes.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import type { FailureKind, Survey } from '../../model/drill/survey.ts';
import { assumptionsOf, usersOf } from './assumptions.ts';
import { flagsFor, largerSize, sizeOf } from './capacity.ts';
import { wordsOfRow } from './costs.ts';
import { type Finding, findingsOf } from './findings.ts';
import { Namer } from './names.ts';
import { networkOf } from './network.ts';
import { permissionsOf } from './permissions.ts';
import { questionsOf } from './questions.ts';
import { distinct } from './run.ts';
import { headlineOf, type Verdict, verdictOf } from './verdict.ts';
import { warningsOf } from './warnings.ts';
import { type Answer, code, quoted, TEXT, when } from './words.ts';

export interface ReportOptions {
  /** How the app was brought into the cluster. */
  readonly notes?: readonly string[];
  /** Those of the notes that even the short report has. */
  readonly mainNotes?: readonly string[];
  readonly hasDetails?: boolean;
  readonly setup?: Setup;
  /** Only if a threshold or a baseline was given. */
  readonly check?: Check;
}

/** The options of the command that a later drill has to share, and its seed. */
export interface Setup {
  readonly seed: number;
  readonly workers: number;
  readonly zones: number;
  readonly isCloud: boolean;
  readonly kinds: readonly FailureKind[];
}

export interface Check {
  /** 1 if something has exceeded a threshold or got worse, and otherwise 2 if not everything that matters was measured. */
  readonly exitCode: 0 | 1 | 2;
  /** Without a full stop. It takes the place of the report's own. */
  readonly headline?: string;
  readonly reasons: readonly string[];
  readonly baseline?: Comparison;
}

/** How a drill differs from its baseline, in sentences. */
export interface Comparison {
  readonly worse: readonly string[];
  readonly better: readonly string[];
  /** Why it cannot be said that nothing else is worse. */
  readonly gaps: readonly string[];
  readonly notes: readonly string[];
}

export interface Item {
  readonly tone?: Answer['tone'];
  readonly label?: string;
  readonly text: string;
  readonly more?: readonly string[];
}

export type Block =
  | { readonly type: 'headline' | 'paragraph'; readonly text: string }
  | { readonly type: 'list'; readonly title: string; readonly isNumbered?: true; readonly items: readonly Item[] }
  | { readonly type: 'patch'; readonly changes: readonly Change[] };

/** Without details, a list of warnings, findings or questions ends after so many. */
const MOST_ITEMS = 3;

export function outlineOf(
  report: DrillReport,
  { notes = [], mainNotes = [], hasDetails = false, check }: ReportOptions,
): Block[] {
  const { survey } = report;
  const say = new Namer(survey);
  const few = (title: string, all: readonly Item[]): Block & { type: 'list' } => {
    const items = hasDetails ? all : all.slice(0, MOST_ITEMS);
    return {
      type: 'list',
      title: items.length < all.length ? TEXT.firstOf({ title, count: items.length, all: all.length }) : title,
      items,
    };
  };
  const answersOf = (source: Verdict['source']): Item[] =>
    verdictOf(report, say)
      .filter((one) => one.source === source && (source === 'read' || one.shownBy))
      .map(({ topic, tone, lead, rest }) => ({
        tone,
        label: TEXT.verdict.topics[topic],
        text: `${lead}.`,
        more: hasDetails ? rest : [],
      }));
  const questions = questionsOf(report, say, hasDetails ? Infinity : undefined);
  const main = mainNotes.filter((note) => !survey.madeUp?.includes(note)).map(quoted);
  const warnings = few(
    TEXT.warning.title,
    warningsOf(survey, say).map((text) => ({ text })),
  );
  const hasFailedStart = survey.unready.length > 0 && check?.baseline === undefined;
  const ownHeadline = when(check?.headline && report.rows.length > 0, () => `${headlineOf(report, say)}.`);
  const blocks: Block[] = [
    { type: 'headline', text: check?.headline ?? headlineOf(report, say) },
    ...(check?.baseline ? comparisonOf(check.baseline) : []),
    ...(hasFailedStart ? [warnings] : []),
    { type: 'paragraph', text: [...(survey.isCopy ? [] : main), ...settingOf(survey, say), ...ownHeadline].join(' ') },
    // There is too much to say about a dump for one paragraph.
    listed(TEXT.input, survey.isCopy && !hasDetails ? [...main, TEXT.assumptions.system] : []),
    ...(hasFailedStart ? [] : [warnings]),
    { type: 'list', title: TEXT.sources.played, items: answersOf('played') },
    { type: 'list', title: TEXT.sources.read, items: answersOf('read') },
    {
      ...few(
        TEXT.findings.heading,
        findingsOf(report, say).map((one) => itemOf(one, hasDetails, say)),
      ),
      isNumbered: true,
    },
    few(
      TEXT.questions.title,
      questions.map(({ question, answer, found }) => ({ text: `${question} ${answer}`, more: found })),
    ),
  ];
  const hint = when(questions.length, () => TEXT.questions.file);
  if (hasDetails)
    blocks.push(...hint.map((text): Block => ({ type: 'paragraph', text })), ...detailsOf(report, notes, say));
  else if (survey.workloads.length === 0) blocks.push(listed(TEXT.input, notes.map(quoted)));
  else blocks.push({ type: 'paragraph', text: [...hint, TEXT.seeDetails].join(' ') });
  return blocks.filter((block) => block.type !== 'list' || block.items.length > 0);
}

/** Only the command compares, so these titles are English. */
const comparisonOf = ({ worse, gaps, better, notes }: Comparison): Block[] => [
  listed('Worse', worse),
  listed('Not known', gaps),
  listed('Better with this seed', better),
  listed('Other differences', notes),
];

function settingOf(survey: Survey, say: Namer): string[] {
  const { nodes, nodeSize } = survey.fit;
  const larger = largerSize(survey);
  const rerun = larger ? [TEXT.fit.rerun(code(flagsFor(larger)))] : [];
  if (survey.obstacle) return [TEXT.obstacle[survey.obstacle], ...rerun];
  return [...(nodeSize ? [TEXT.playedOn({ nodes, size: sizeOf(nodeSize) })] : []), usersOf(survey, say), ...rerun];
}

function itemOf(
  { title, workloads, cost, why, advice, inChart = '', effect }: Finding,
  hasDetails: boolean,
  say: Namer,
): Item {
  const text = `${title}.`;
  if (!hasDetails)
    return { text, more: [effect?.fix ? TEXT.effect.patched(`${effect.partly ?? ''} ${effect.measure}`) : cost] };
  const all = when(workloads.length > MOST_ITEMS, () => TEXT.findings.concerns(say.names(workloads, Infinity)));
  return {
    text,
    more: [...all, cost, why.join(' '), advice, effect ? `${effect.text} ${effect.measure}` : '', inChart].filter(
      Boolean,
    ),
  };
}

const listed = (title: string, texts: readonly string[]): Block => ({
  type: 'list',
  title,
  items: texts.map((text) => ({ text })),
});

function detailsOf(report: DrillReport, notes: readonly string[], say: Namer): Block[] {
  const { survey, rows, remedies } = report;
  const changes = distinct(remedies.flatMap((one) => (one.helps ? one.changes : [])));
  const runs = rows.map((row) => wordsOfRow(row, survey, say));
  return [
    listed(
      TEXT.rows,
      runs.map(({ failure, cost, facts, why }) => [`${failure}: ${cost}.`, ...facts, why].join(' ')),
    ),
    ...[networkOf(report, say), permissionsOf(report, say)].map(({ title, items, view }) =>
      listed(title, [...items, TEXT.picture(view)]),
    ),
    listed(TEXT.assumptions.title, assumptionsOf(survey, say)),
    listed(TEXT.input, notes.map(quoted)),
    listed(TEXT.remedy.title, say.changes(changes)),
    ...(changes.length > 0 ? [{ type: 'patch', changes } as const] : []),
  ];
}
