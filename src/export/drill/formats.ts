/** A drill's report as text, Markdown and JSON. */

import type { DrillReport } from '../../model/drill.ts';
import type { Change } from '../../model/drill-changes.ts';
import { type DrillRow, outageOf } from '../../model/drill-rows.ts';
import { SMALL_NODES } from '../../model/drill-survey.ts';
import { presumedRoleOf } from '../../model/second-replica.ts';
import { capacityOf, flagsFor, isAboveSmallNodes, largerSize, sizeOf } from './capacity.ts';
import { type Finding, findingsOf, headlineOf } from './findings.ts';
import { linesOf } from './lines.ts';
import { networkOf } from './network.ts';
import { fatesOf, kindsOf } from './outcomes.ts';
import { commandsOf, patchOf } from './patch.ts';
import { permissionsOf } from './permissions.ts';
import { distinct } from './run.ts';
import type { Section } from './section.ts';
import { Sentences } from './sentences.ts';
import { hasLocalVolumes } from './storage.ts';
import { verdictOf } from './verdict.ts';
import { type Answer, code, MARKS, plain, rounded, TEXT, when } from './words.ts';

/** `notes` say how the app was brought into the cluster. */
type Format = (report: DrillReport, notes?: readonly string[]) => string;

const answerOf = ({ lead, rest }: Answer): string[] => [`${lead}.`, ...rest];

const doubtsOf = (say: Sentences): string[] => [say.blindSpot].filter(Boolean);

const helpfulIn = ({ remedies }: DrillReport): Change[] =>
  distinct(remedies.flatMap(({ helps, changes }) => (helps ? changes : [])));

/** The labelled parts of a finding. */
const partsOf = ({
  cost,
  victims,
  why,
  result,
  inChart = '',
  measure,
}: Finding): (readonly [label: string, text: string])[] =>
  Object.entries({ cost: [cost, ...victims].join(' '), why: why.join(' '), change: result, inChart, measure })
    .filter(([, text]) => text)
    .map(([part, text]) => [TEXT.findings.parts[part as keyof typeof TEXT.findings.parts], text]);

/** On which nodes the drill has run, and how to ask for others. */
function rerunOf({ survey }: DrillReport): string {
  const [size, { nodes, nodeSize }] = [largerSize(survey), survey.fit];
  if (size) return TEXT.fit.rerun(code(flagsFor(size)));
  if (nodeSize === undefined || survey.obstacle) return '';
  const small = code(`--workers ${SMALL_NODES.nodes} ${flagsFor(SMALL_NODES)}`);
  return [
    TEXT.playedOn({ nodes, size: sizeOf(nodeSize) }),
    ...when(isAboveSmallNodes(survey), () => TEXT.rerunOnSmall(small)),
    ...when(hasLocalVolumes(survey), () => TEXT.rerunInCloud(code('--cloud'))),
  ].join(' ');
}

/** Each ends with the command that draws its picture. */
const sectionsOf = (report: DrillReport, say: Sentences, isNew = (_: string): boolean => true): Section[] =>
  [networkOf(report, say), permissionsOf(report, say)].flatMap((one) =>
    one.items.some(isNew) ? { ...one, items: [...one.items.filter(isNew), TEXT.picture(one.view)] } : [],
  );

const WIDTH = 100;
const EMOJI = { bad: '❌', warn: '⚠️', unknown: '❔', good: '✅' };

function wrapped(text: string, first = '', rest = ' '.repeat(first.length)): string {
  const lines = [first];
  for (const word of plain(text).split(/\s+/)) {
    const line = lines.pop() as string;
    const isEmpty = line === first || line === rest;
    lines.push(
      ...(isEmpty ? [line + word] : line.length + word.length < WIDTH ? [`${line} ${word}`] : [line, rest + word]),
    );
  }
  return lines.join('\n');
}

const paragraphs = (parts: readonly (string | readonly string[])[]): string =>
  `${parts.flat().filter(Boolean).join('\n\n')}\n`;

const cautioned = (warnings: readonly string[]): string => warnings.map((one) => wrapped(one, '! ')).join('\n');

const headsOf = ({ survey }: DrillReport): string[] => [
  TEXT.outcomes.heading,
  ...kindsOf(survey).map((kind) => TEXT.verdict.topics[kind]),
];

/** The names of workloads that fare alike stand above their outcomes. */
function fatesAsText(report: DrillReport, say: Sentences): string {
  const [[heading, ...heads], fates] = [headsOf(report), fatesOf(report, say)];
  const cells = fates.map(({ outcomes }) => outcomes.map(({ tone, text }) => `${MARKS[tone]} ${text}`));
  const widthOf = (column: number): number => Math.max(...[heads, ...cells].map((row) => row[column]?.length ?? 0));
  const lineOf = (row: readonly string[] = []): string =>
    `    ${row.map((cell, column) => cell.padEnd(widthOf(column))).join('   ')}`.trimEnd();
  const rows = fates.flatMap(({ names, about }, index) => [wrapped(`${names} (${about})`), lineOf(cells[index])]);
  return fates.length > 0 ? [heading, lineOf(heads), ...rows].join('\n') : '';
}

export const asText: Format = (report, notes = []) => {
  const say = new Sentences(report, 'short');
  const verdict = verdictOf(report, say);
  const indent = Math.max(0, ...verdict.map(({ topic }) => TEXT.verdict.topics[topic].length)) + 2;
  const answers = verdict.map(({ topic, tone, lead, rest }) => {
    const first = `${MARKS[tone]} ${TEXT.verdict.topics[topic].padEnd(indent)}`;
    const more = rest.map((one) => wrapped(one, `${' '.repeat(first.length)}- `));
    return [wrapped(`${lead}.`, first), ...more].join('\n');
  });
  const all = findingsOf(report, say);
  const isExplained = ({ failure }: DrillRow): boolean =>
    all.some(({ rows }) => rows.some((row) => row.failure === failure));
  const labelled = Math.max(...Object.values(TEXT.findings.parts).map(({ length }) => length)) + 2;
  const findings = all.map((finding, index) =>
    [
      wrapped(finding.title, `${index + 1}. `),
      ...partsOf(finding).map(([label, text]) => wrapped(text, `   ${label.padEnd(labelled)}`)),
    ].join('\n'),
  );
  // The findings and the table of workloads have told of the other runs.
  const lines = linesOf(report, say).filter(({ rows, row }) => !rows.every(isExplained) && !say.isUnderstated(row));
  const table = lines.map(({ failure, cost, reason, lost, row, rows }) => {
    const count = when(lost, () => TEXT.estimate.brief({ count: rounded(lost), runs: rows.length }));
    return wrapped([`${failure}: ${cost}.`, ...count, isExplained(row) ? '' : reason].join(' ').trim(), '  - ');
  });
  const told = [...say.gaps, ...verdict.flatMap(({ rest }) => rest), ...lines.map(({ reason }) => reason)];
  const isNew = (item: string): boolean => !told.some((one) => one.includes(item));
  const section = (title: string, items: readonly string[]): string =>
    items.length === 0 ? '' : [title, ...items.map((item) => wrapped(item, '  - '))].join('\n');
  // Where no account has a role, the answer has said all there is.
  const hasRoles = report.exposure.serviceAccounts.some(({ rules }) => rules.length > 0);
  const sections = sectionsOf(report, say, isNew).filter(({ title }) => hasRoles || title !== TEXT.permissions.title);
  const changes = helpfulIn(report);
  return paragraphs([
    [headlineOf(report, say), rerunOf(report), say.naming]
      .filter(Boolean)
      .map((one) => wrapped(one))
      .join('\n'),
    cautioned([...say.warnings, ...say.gaps]),
    answers.join('\n'),
    findings.length > 0 ? [TEXT.findings.heading, ...findings] : [],
    when(answers.length, () => `── ${TEXT.details} `.padEnd(WIDTH, '─')),
    cautioned(doubtsOf(say)),
    wrapped(say.method),
    fatesAsText(report, say),
    when(table.length, () =>
      [all.some(({ rows }) => rows.length > 0) ? TEXT.otherRows : TEXT.rows, ...table].join('\n'),
    ),
    sections.map(({ title, items }) => section(title, items)),
    section(TEXT.assumptions.title, say.assumptions.filter(isNew)),
    section(TEXT.input, notes.filter(isNew)),
    section(TEXT.remedy.title, say.changes(changes)),
    when(changes.length, () => commandsOf(changes).replace(/^/gm, '  ')),
  ]);
};

/** Outside backticks, a message of the cluster must not become markup. */
const escaped = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(/`[^`]*`|[\\*_<[|@]/g, (found) => (found.length > 1 ? found : `\\${found}`));

export const asMarkdown: Format = (report, notes = []) => {
  const say = new Sentences(report, 'short');
  const list = (items: readonly string[]): string => items.map((item) => `- ${escaped(item)}`).join('\n');
  const folded = (title: string, body: string): string =>
    body && `<details><summary>${title}</summary>\n\n${body}\n\n</details>`;
  const tableOf = (titles: readonly string[], cells: readonly (readonly string[])[]): string =>
    cells.length > 0
      ? [titles, titles.map(() => '---'), ...cells].map((row) => `| ${row.join(' | ')} |`).join('\n')
      : '';
  const answers = verdictOf(report, say).map(({ topic, tone, lead, rest }) => [
    `${EMOJI[tone]} ${TEXT.verdict.topics[topic]}`,
    [`**${escaped(lead)}**`, ...rest.map(escaped)].join('<br>'),
  ]);
  const findings = findingsOf(report, say).map((finding, index) =>
    [
      `${index + 1}. **${escaped(finding.title)}**`,
      ...partsOf(finding).map(([label, text]) => `    - ${label}: ${escaped(text)}`),
    ].join('\n'),
  );
  const quoted = (warning: string): string => `> ${escaped(warning)}`;
  const fates = fatesOf(report, say).map(({ names, about, outcomes }) => [
    `${escaped(names)}<br>${about}`,
    ...outcomes.map(({ tone, text }) => `${EMOJI[tone]} ${text}`),
  ]);
  const cells = linesOf(report, say).map(({ failure, cost, reason, details }) => [
    escaped(failure),
    `**${escaped(cost)}**`,
    escaped(reason) +
      (details.length > 0 ? `<details><summary>${TEXT.details}</summary>${escaped(details.join(' '))}</details>` : ''),
  ]);
  const changes = helpfulIn(report);
  return paragraphs([
    `## ${headlineOf(report, say)}`,
    rerunOf(report),
    say.naming,
    [...say.warnings, ...say.gaps].map(quoted),
    tableOf([TEXT.columns.question, TEXT.columns.answer], answers),
    findings.length > 0 ? [`### ${TEXT.findings.heading}`, findings.join('\n')] : [],
    doubtsOf(say).map(quoted),
    tableOf(headsOf(report), fates),
    `### ${TEXT.rows}`,
    escaped(say.method),
    tableOf([TEXT.columns.failure, TEXT.columns.cost, TEXT.columns.why], cells),
    sectionsOf(report, say).flatMap(({ title, items }) => [`### ${title}`, list(items)]),
    changes.length > 0
      ? [
          `### ${TEXT.remedy.title}`,
          list(say.changes(changes)),
          folded(TEXT.patch, `\`\`\`yaml\n${patchOf(changes)}\`\`\``),
        ]
      : [],
    folded(TEXT.assumptions.title, list(say.assumptions)),
    folded(TEXT.input, list(notes)),
  ]);
};

/** Programs read this, so fields may be added, and none may change its meaning. */
export const asJson: Format = (report, notes = []) => {
  const say = new Sentences(report);
  const { obstacle, perSecond, fit, unready, entrances, calls, uncalled, images, startMs } = report.survey;
  const wordsOf = (row: DrillRow): object => {
    const { lead: cost, facts, estimate } = say.harm(row);
    return { failure: say.failure(row.failure), cost, facts, why: say.why(row), estimate, advice: say.advice(row) };
  };
  const ofRow = (row: DrillRow): object => ({
    ...row.failure,
    dataLost: row.dataLost,
    minorities: row.minorities,
    down: row.down.map(({ workload, seconds, isLasting }) => {
      const { callers, isSideTool, isWorker } = report.survey.standings[workload] ?? {};
      return { workload, seconds, recovered: !isLasting, callers, isSideTool, isWorker };
    }),
    entrances: row.entrances.map((one) => ({ service: one.service, lostRequests: one.lost, ...outageOf(one) })),
    lostRequests: row.lost,
    outageSeconds: outageOf(row).seconds,
    recovered: !row.isLasting,
    finished: row.unfinished === undefined,
    workloads: [...new Set(row.causes.flatMap(({ workload }) => workload || []))],
    ...wordsOf(row),
  });
  const { accounts, serviceAccounts, privileged, privileges, ...network } = report.exposure;
  const summaryOf = ({ items, view }: Section): object => ({ summary: items, view });
  const value = {
    ...{
      format: 'orrery-drill',
      version: 1,
      headline: plain(headlineOf(report, say)),
      obstacle,
      warnings: say.warnings,
      unready,
      undeployed: report.survey.undeployed,
    },
    verdict: verdictOf(report, say),
    findings: findingsOf(report, say).map(
      ({ weakness, workloads, title, cost, victims, why, result, inChart, measure, fix }) => ({
        ...{ weakness, workloads, title, problem: [...why, cost, ...victims], cost, result, inChart, measure },
        isAssumed: workloads.every((key) => report.survey.standings[key]?.isStandIn),
        patch: fix && patchOf(fix.changes),
      }),
    ),
    roles: report.survey.workloads.map((workload) => ({
      workload,
      role: presumedRoleOf(report.survey, workload),
      isGuessed: !report.survey.standings[workload]?.declaredRole,
    })),
    storage: report.survey.storage,
    sharedVolumes: report.survey.shared,
    failures: report.rows.map(ofRow),
    capacity: { ...fit, summary: report.survey.workloads.length > 0 ? answerOf(capacityOf(report, say)) : [] },
    network: { ...network, ...summaryOf(networkOf(report, say)) },
    permissions: { accounts, serviceAccounts, privileged, privileges, ...summaryOf(permissionsOf(report, say)) },
    remedies: report.remedies.map((remedy) => ({
      ...{ kind: remedy.kind, helps: remedy.helps, changes: say.changes(remedy.changes, Infinity) },
      ...{ before: remedy.before.map(ofRow), after: remedy.after?.map(ofRow) },
      patch: remedy.helps ? patchOf(remedy.changes) : undefined,
    })),
    assumptions: { perSecond, entrances, calls, uncalled, unknownImages: images, startMs, summary: say.assumptions },
    input: notes,
  };
  return `${JSON.stringify(value, undefined, 2)}\n`;
};
