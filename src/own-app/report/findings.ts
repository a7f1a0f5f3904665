/** What to fix, in order of harm to users. A finding is one weakness of the manifests, however many runs have shown it. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { type Downtime, type DrillRow, LEAD_SECONDS } from '../../model/drill/rows.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { allOf } from '../../words/lists.ts';
import { adviceOf, valuesOf } from './advice.ts';
import { reasonsOf } from './causes.ts';
import { admissionWithout, lossOf, minoritiesOf, outagesOf, unfinishedOf } from './costs.ts';
import { type Effect, effectOf } from './effect.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { blockedLeadOf } from './network.ts';
import { type Sighting, sightingsIn, type Weakness } from './sightings.ts';
import { fragileIn, sharingOf } from './storage.ts';
import { code, keysOf, quoted, TEXT } from './words.ts';

type Seen = readonly [Sighting, ...Sighting[]];

export interface Finding {
  readonly weakness: Weakness;
  /** Their keys. Those that cost users most come first. */
  readonly workloads: readonly string[];
  /** Whether a run has shown it, or only a field. */
  readonly source: 'played' | 'read';
  /** What to do, without a full stop. */
  readonly title: string;
  /** One sentence. */
  readonly cost: string;
  readonly why: readonly string[];
  /** The runs that show it, beginning with the costliest. */
  readonly rows: readonly DrillRow[];
  readonly advice: string;
  /** The values with which a chart follows the advice. */
  readonly inChart?: string;
  readonly effect?: Effect;
}

export function findingsOf(report: DrillReport, say: Namer): Finding[] {
  const ranked = sightingsIn(report)
    .map((sighting) => ({ sighting, harm: harmOf(sighting, report.survey) }))
    .sort((a, b) => b.harm.map((one, index) => one - (a.harm[index] as number)).find(Boolean) ?? 0)
    .map(({ sighting }) => sighting);
  return groupsOf(ranked, ({ weakness }) => weakness).map((seen) => findingOf(report, seen, say));
}

const downIn = ({ row, workload }: Sighting): Downtime[] => row?.down.filter((one) => one.workload === workload) ?? [];

/** What is broken already, then lost data, lost requests, what gets stuck, and downtime that no request has felt. */
function harmOf(sighting: Sighting, survey: Survey): number[] {
  const { weakness, row } = sighting;
  return [
    Number(weakness === 'size' || weakness === 'policy'),
    Number(weakness === 'data' || weakness === 'sharedPath'),
    lostTo(sighting, survey),
    Number(weakness === 'majority' || row?.unfinished !== undefined),
    downIn(sighting)[0]?.seconds ?? 0,
  ];
}

/** The requests that were lost while it was down. If it stayed up, a loss is its own only if all that users need did too. */
function lostTo(sighting: Sighting, { unreached }: Survey): number {
  const { row, workload } = sighting;
  if (row === undefined || unreached.includes(workload)) return 0;
  const [down] = downIn(sighting);
  if (down === undefined) return row.down.every((one) => unreached.includes(one.workload)) ? row.lost : 0;
  const start = LEAD_SECONDS + down.after;
  return row.seconds.slice(start, start + down.seconds + 1).reduce((sum, [, lost]) => sum + lost, 0);
}

function findingOf(report: DrillReport, seen: Seen, say: Namer): Finding {
  const { survey } = report;
  const [{ weakness }] = seen;
  const workloads = keysOf(seen);
  const rows = [...new Set(seen.flatMap(({ row }) => row ?? []))];
  const kind = rows[0]?.failure.kind;
  const worst = seen.filter(({ row }) => row?.failure.kind === kind);
  const played = costOf(worst, survey, say);
  const read = fieldsBehind(report, seen, say);
  const cost = played && kind ? TEXT.findings.cost({ kind, cost: played }) : (read[0] ?? TEXT.findings.mayDrop);
  const reasons = kind
    ? reasonsOf(
        survey,
        worst.flatMap(({ cause }) => cause ?? []),
        kind,
        say,
      )
    : [];
  const effects = [...new Set(rows.map(({ failure }) => failure.kind))].map((one) =>
    effectOf(report, one, weakness, workloads, say),
  );
  return {
    weakness,
    workloads,
    source: kind ? 'played' : 'read',
    title: TEXT.findings.title[weakness](say.about(workloads)),
    cost,
    why: [
      ...reasons,
      ...read.filter((one) => one !== cost),
      ...admissionWithout(keysOf(seen.flatMap(downIn)), survey, say),
    ],
    rows,
    advice: adviceOf(survey, seen, say),
    inChart: valuesOf(survey, weakness, workloads),
    effect: effects.find((one) => one?.fix) ?? effects[0],
  };
}

/** What the runs have cost through this weakness, and not through others that they show too. */
function costOf(seen: readonly Sighting[], survey: Survey, say: Namer): string | undefined {
  const [first] = seen;
  if (first?.row === undefined) return undefined;
  const { weakness, row, cause } = first;
  if (weakness === 'data') return TEXT.verdict.startsEmpty(say.about(keysOf(seen)));
  if (weakness === 'doubled') return TEXT.cost.doubled(say.about(keysOf(seen)));
  if (cause === undefined) return minoritiesOf([row], true, say)[0];
  if (cause.why === 'budget' || cause.why === 'stuck') return unfinishedOf([row])[0];
  return (
    outagesOf([row], seen.flatMap(downIn), survey, say)[0] ?? lossOf(lostTo(first, survey) > 0 ? [row] : [], survey)[0]
  );
}

/** The fields of the manifests that make up the weakness. */
function fieldsBehind({ survey, exposure }: DrillReport, seen: Seen, say: Namer): string[] {
  const [{ weakness }] = seen;
  const words = TEXT.findings;
  switch (weakness) {
    case 'size':
      return [TEXT.beforehand.pending];
    case 'policy':
      return [`${blockedLeadOf(exposure.blocked, say)}.`];
    case 'data':
      return fragileIn(survey, say).map((one) => `${one}.`);
    case 'sharing':
      return [TEXT.verdict.sharing(say.about(keysOf(seen)))];
    case 'sharedClaim':
    case 'sharedPath':
      return survey.shared
        .filter(({ kind }) => (kind === 'claim') === (weakness === 'sharedClaim'))
        .map((one) => `${sharingOf(one, say)}.`);
    case 'budget':
      return groupsOf(
        seen.flatMap(({ cause }) => cause ?? []),
        ({ workload }) => workload,
      ).flatMap(([{ workload, detail = '', rule, replicas }]) =>
        rule
          ? words.budgetRule({ name: code(detail), rule: code(rule), workload: say.name(workload), count: replicas })
          : [],
      );
    case 'deliberate':
      return keysOf(seen).map((key) => {
        const { chartLimit, singletonSigns = [] } = survey.standings[key] ?? {};
        return chartLimit
          ? words.chartLimit({ name: say.name(key), message: quoted(chartLimit) })
          : words.signs({ ...say.about([key]), signs: allOf(singletonSigns.map(code)) });
      });
    default:
      return [];
  }
}
