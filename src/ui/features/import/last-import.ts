/** What the page remembers of the last import, for the drill and for the next import. */
import type { ClusterOptions } from '../../../model/cluster.ts';
import type { DrillSettings } from '../../../model/drill/protocol.ts';
import type { Answer } from '../../../model/import/answers.ts';
import type { ImportPlan, ImportResult } from '../../../model/import/protocol.ts';
import { answeredSettings } from '../../../own-app/shared/answered-settings.ts';
import { type Assumed, assumedBy } from '../../../own-app/shared/unconfirmed.ts';
import { type Gaps, gapsOf } from '../../../own-app/wording/gaps.ts';
import { reasonOf } from '../../../own-app/wording/text.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

/** A repository that has filled an empty cluster, and that cluster's options before any enlargement. */
interface Alone {
  readonly name: string;
  readonly options: ClusterOptions;
}

/** What an import could not deploy, what it has assumed, and what its file of answers says about that. */
interface Doubts extends Assumed {
  readonly gaps: Gaps;
  readonly answers: readonly Answer[];
  readonly settings: DrillSettings;
}

const NO_DOUBTS: Doubts = { gaps: {}, assumed: [], origins: {}, answers: [], settings: {} };

interface LastImport extends Doubts, Pick<ImportPlan, 'workloads'> {
  /** With the acts of the run until then, each as JSON. */
  alone?: Alone & { readonly acts: readonly string[] };
}

export const lastImport = perSession((): LastImport => ({ workloads: [], ...NO_DOUBTS }));

export async function rememberImport(
  session: Session,
  plan: ImportPlan,
  result: ImportResult,
  alone?: Alone,
): Promise<void> {
  const gaps = gapsOf(plan, (one) => [one.path, reasonOf(one)].filter(Boolean).join(': '), result.refused);
  const doubts = { gaps, ...assumedBy(plan, result), answers: plan.answers, settings: answeredSettings(plan, result) };
  const last = Object.assign(lastImport(session), { workloads: plan.workloads, ...doubts });
  const run = alone && (await session.source.query({ ask: 'run', isQuick: true }));
  if (run) last.alone = { ...alone, acts: run.inputs.map(({ input }) => JSON.stringify(input)) };
}

/** A drill of the last import's workloads begins with these. */
export function doubtsAround(session: Session, drilled: readonly string[]): Doubts {
  const last = lastImport(session);
  return last.workloads.some((key) => drilled.includes(key)) ? last : NO_DOUBTS;
}
