/** A drill's report as text, Markdown and JSON. */
import { type DrillReport, type DrillRow, outageOf, type Remedy } from '../../model/drill.ts';
import { allOf } from '../../words/lists.ts';
import { capacityOf, flagsFor, largerSize } from './capacity.ts';
import { effectOf } from './effect.ts';
import { networkOf, permissionsOf, type Section } from './exposure.ts';
import { findingsOf, headlineOf } from './findings.ts';
import { linesOf } from './lines.ts';
import { fatesOf, kindsOf } from './outcomes.ts';
import { commandsOf, patchOf } from './patch.ts';
import { Sentences } from './sentences.ts';
import { hasLocalVolumes, verdictOf } from './verdict.ts';
import { type Answer, code, keysOf, MARKS, plain, TEXT } from './words.ts';

/** `notes` say how the app was brought into the cluster. */
type Format = (report: DrillReport, notes?: readonly string[]) => string;

const answerOf = ({ lead, rest }: Answer): string[] => [`${lead}.`, ...rest];

const cautionsOf = (say: Sentences): string[] => [...say.warnings, ...say.gaps, say.blindSpot].filter(Boolean);

const outcomeOf = (remedy: Remedy, say: Sentences): string =>
  effectOf(remedy, keysOf(remedy.changes), say)?.text ?? say.outcome(remedy);

function rerunOf({ survey }: DrillReport): string {
  const size = largerSize(survey);
  if (size) return TEXT.fit.rerun(code(flagsFor(size)));
  return hasLocalVolumes(survey) ? TEXT.rerunInCloud(code('--cloud')) : '';
}

/** Each ends with the command that draws its picture. */
const sectionsOf = (report: DrillReport, say: Sentences): Section[] =>
  [networkOf(report, say), permissionsOf(report, say)].flatMap((one) =>
    one.items.length > 0 ? { ...one, items: [...one.items, TEXT.picture(one.view)] } : [],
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

const headsOf = ({ survey }: DrillReport): string[] => [
  TEXT.outcomes.heading,
  ...kindsOf(survey).map((kind) => TEXT.verdict.topics[kind]),
];

function fatesAsText(report: DrillReport, say: Sentences): string {
  const rows = fatesOf(report, say).flatMap(({ workloads, outcomes }) =>
    workloads.map((key) => [plain(say.name(key)), ...outcomes.map(({ tone, text }) => `${MARKS[tone]} ${text}`)]),
  );
  const all = rows.length > 0 ? [headsOf(report), ...rows] : [];
  const widthOf = (column: number): number => Math.max(...all.map((row) => row[column]?.length ?? 0));
  return all
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widthOf(column)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

export const asText: Format = (report, notes = []) => {
  const say = new Sentences(report);
  const verdict = verdictOf(report, say);
  const indent = Math.max(0, ...verdict.map(({ topic }) => TEXT.verdict.topics[topic].length)) + 2;
  const answers = verdict.map(({ topic, tone, lead, rest }) => {
    const first = `${MARKS[tone]} ${TEXT.verdict.topics[topic].padEnd(indent)}`;
    const more = rest.map((one) => wrapped(one, `${' '.repeat(first.length)}- `));
    return [wrapped(`${lead}.`, first), ...more].join('\n');
  });
  const findings = findingsOf(report, say).map(({ title, problem, result }, index) =>
    [wrapped(title, `${index + 1}. `), wrapped(problem.join(' '), '   '), wrapped(result, '   ')].join('\n'),
  );
  const table = linesOf(report, say).map(({ failure, cost, reason, details }) =>
    [
      wrapped(`${failure}: ${cost}`),
      ...[reason, details.join(' ')].filter(Boolean).map((text) => wrapped(text, '    ')),
    ].join('\n'),
  );
  const section = (title: string, items: readonly string[]): string =>
    items.length === 0 ? '' : [title, ...items.map((item) => wrapped(item, '  - '))].join('\n');
  const remedies = report.remedies.flatMap((remedy) => [
    section(`${TEXT.remedy.for[remedy.kind]}:`, say.changes(remedy.changes)),
    wrapped(outcomeOf(remedy, say), '  '),
    remedy.helps ? commandsOf(remedy.changes).replace(/^/gm, '  ') : '',
  ]);
  return paragraphs([
    [wrapped(headlineOf(report, say)), ...(rerunOf(report) ? [wrapped(rerunOf(report))] : [])].join('\n'),
    answers.join('\n'),
    cautionsOf(say)
      .map((warning) => wrapped(warning, '! '))
      .join('\n'),
    findings.length > 0 ? [TEXT.findings.heading, ...findings] : [],
    fatesAsText(report, say),
    `${TEXT.rows}\n${wrapped(say.method)}`,
    table,
    sectionsOf(report, say).map(({ title, items }) => section(title, items)),
    section(TEXT.assumptions.title, say.assumptions),
    section(TEXT.input, notes),
    remedies.length > 0 ? [TEXT.remedy.title, ...remedies] : [],
  ]);
};

/** Outside backticks, a message of the cluster must not become markup. */
const escaped = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(/`[^`]*`|[\\*_<[|@]/g, (found) => (found.length > 1 ? found : `\\${found}`));

export const asMarkdown: Format = (report, notes = []) => {
  const say = new Sentences(report);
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
  const findings = findingsOf(report, say).map(
    ({ title, problem, result }, index) =>
      `${index + 1}. **${escaped(title)}.** ${escaped([...problem, result].join(' '))}`,
  );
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
  const remedies = report.remedies.flatMap((remedy) => [
    `**${TEXT.remedy.for[remedy.kind]}:** ${allOf(say.changes(remedy.changes))}. ${escaped(outcomeOf(remedy, say))}`,
    remedy.helps ? folded(TEXT.patch, `\`\`\`yaml\n${patchOf(remedy.changes)}\`\`\``) : '',
  ]);
  return paragraphs([
    `## ${headlineOf(report, say)}`,
    rerunOf(report),
    tableOf([TEXT.columns.question, TEXT.columns.answer], answers),
    cautionsOf(say).map((warning) => `> ${escaped(warning)}`),
    findings.length > 0 ? [`### ${TEXT.findings.heading}`, findings.join('\n')] : [],
    tableOf(headsOf(report), fates),
    `### ${TEXT.rows}`,
    escaped(say.method),
    tableOf([TEXT.columns.failure, TEXT.columns.cost, TEXT.columns.why], cells),
    sectionsOf(report, say).flatMap(({ title, items }) => [`### ${title}`, list(items)]),
    remedies.length > 0 ? [`### ${TEXT.remedy.title}`, ...remedies] : [],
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
  const { accounts, serviceAccounts, privileged, ...network } = report.exposure;
  const summaryOf = ({ items, view }: Section): object => ({ summary: items, view });
  const value = {
    ...{
      format: 'orrery-drill',
      version: 1,
      headline: plain(headlineOf(report, say)),
      obstacle,
      warnings: say.warnings,
      unready,
    },
    verdict: verdictOf(report, say),
    findings: findingsOf(report, say).map(({ weakness, workloads, title, problem, result, fix }) => ({
      ...{ weakness, workloads, title, problem, result },
      patch: fix && patchOf(fix.changes),
    })),
    storage: report.survey.storage,
    failures: report.rows.map(ofRow),
    capacity: { ...fit, summary: report.survey.workloads.length > 0 ? answerOf(capacityOf(report, say)) : [] },
    network: { ...network, ...summaryOf(networkOf(report, say)) },
    permissions: { accounts, serviceAccounts, privileged, ...summaryOf(permissionsOf(report, say)) },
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
