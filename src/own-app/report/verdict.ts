/** The answers with which a report begins. What was not measured is never called fine. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { isHarmful, losesQuorum } from '../../model/drill/rows.ts';
import { crowdedOut, FAILURE_KINDS, type FailureKind, neverStarted } from '../../model/drill/survey.ts';
import { capacityOf, sizeOf } from './capacity.ts';
import { reasonsOf } from './causes.ts';
import { costsOf, quietCostOf } from './costs.ts';
import type { Namer } from './names.ts';
import { networkOf } from './network.ts';
import { permissionsOf } from './permissions.ts';
import { questionsOf } from './questions.ts';
import { apiUsersOf } from './section.ts';
import { dataOf } from './storage.ts';
import { warningsOf } from './warnings.ts';
import { type Answer, answerFrom, TEXT, when } from './words.ts';

export type Topic = keyof typeof TEXT.verdict.topics;

export interface Verdict extends Answer {
  readonly topic: Topic;
  readonly source: 'played' | 'read';
}

export function headlineOf(report: DrillReport, say: Namer): string {
  const { survey, rows } = report;
  const { nodes, nodeSize } = survey.fit;
  if (survey.undeployed?.length) return TEXT.headline.undeployed;
  if (nodeSize && crowdedOut(survey).length > 0) return TEXT.headline.tooSmall({ nodes, size: sizeOf(nodeSize) });
  if (survey.obstacle) return TEXT.headline[survey.obstacle];
  if (neverStarted(survey).length > 0) return TEXT.headline.neverStarted(say.about(neverStarted(survey)));
  if (rows.length === 0) return TEXT.headline.unplayed;
  const count = rows.filter(isHarmful).length;
  if (count > 0) return TEXT.headline.harm({ count, all: rows.length });
  return TEXT.headline[isMeasured(report, say) ? 'none' : 'restUnharmed'](rows.length);
}

const isMeasured = (report: DrillReport, say: Namer): boolean =>
  warningsOf(report.survey, say).length === 0 &&
  questionsOf(report, say).every(({ affects }) => affects.every((one) => one === 'data'));

export function verdictOf(report: DrillReport, say: Namer): Verdict[] {
  const { survey } = report;
  if (survey.workloads.length === 0) return [];
  const isPartial =
    survey.undeployed?.length ||
    survey.madeUp?.length ||
    survey.unknownResources?.length ||
    survey.operated.length > 0 ||
    survey.workloads.some((key) => survey.standings[key]?.isStandIn);
  const read = (topic: Topic, answer: Answer): Verdict => ({
    topic,
    source: 'read',
    ...answer,
    tone: answer.tone === 'good' && isPartial ? 'unknown' : answer.tone,
  });
  const kinds = FAILURE_KINDS.filter(
    (kind) => /node|drain|rollout/.test(kind) || survey.failures.some((one) => one.kind === kind),
  );
  return [
    ...kinds.map((topic): Verdict => ({ topic, source: 'played', ...answerTo(report, topic, say) })),
    read('data', dataOf(survey, say)),
    read('fit', capacityOf(report, say)),
    read('network', networkOf(report, say).answer),
    read('permissions', permissionsOf(report, say).answer),
  ];
}

function answerTo(report: DrillReport, kind: FailureKind, say: Namer): Answer {
  const { survey, exposure } = report;
  const rows = report.rows.filter(({ failure }) => failure.kind === kind);
  const [worst] = rows.toSorted((a, b) => b.lost - a.lost);
  if (worst === undefined) return { tone: 'unknown', lead: TEXT.verdict.notPlayed, rest: [] };
  const clients = kind === 'api-server' ? apiUsersOf(exposure).filter((key) => survey.workloads.includes(key)) : [];
  const isGrave = rows.some(
    (row) => row.down.length + row.dataLost.length > 0 || row.unfinished || row.isLasting || losesQuorum(row),
  );
  const answer = answerFrom(
    {
      [isGrave ? 'bad' : 'warn']: costsOf(rows, survey, say),
      unknown: when(clients.length, () => TEXT.apiServer.clients(say.about(clients))),
    },
    quietCostOf(rows, survey),
  );
  return {
    tone: answer.tone === 'good' && !isMeasured({ ...report, rows }, say) ? 'unknown' : answer.tone,
    gist: TEXT.harmful({ count: rows.filter(isHarmful).length, all: rows.length }),
    lead: answer.lead,
    rest: [
      ...answer.rest,
      ...reasonsOf(
        survey,
        rows.flatMap(({ causes }) => causes),
        kind,
        say,
      ),
    ],
    shownBy: worst.failure,
  };
}
