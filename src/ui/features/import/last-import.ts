/** What the page remembers of the last import, for the drill and for the next import. */
import type { ClusterOptions } from '../../../model/cluster.ts';
import type { ImportPlan } from '../../../model/import/protocol.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { type Gaps, gapsOf } from './gaps.ts';
import { reasonOf } from './text.ts';

/** A repository that has filled an empty cluster, and that cluster's options before any enlargement. */
interface Alone {
  readonly name: string;
  readonly options: ClusterOptions;
}

interface LastImport extends Pick<ImportPlan, 'workloads'> {
  readonly gaps: Gaps;
  /** With the acts of the run until then, each as JSON. */
  alone?: Alone & { readonly acts: readonly string[] };
}

export const lastImport = perSession((): LastImport => ({ workloads: [], gaps: {} }));

export async function rememberImport(session: Session, plan: ImportPlan, alone?: Alone): Promise<void> {
  const gaps = gapsOf(plan, (one) => [one.path, reasonOf(one)].filter(Boolean).join(': '));
  const last = Object.assign(lastImport(session), { workloads: plan.workloads, gaps });
  const run = alone && (await session.source.query({ ask: 'run', isQuick: true }));
  if (run) last.alone = { ...alone, acts: run.inputs.map(({ input }) => JSON.stringify(input)) };
}

/** What it could not deploy. A drill of its workloads begins with that. */
export function gapsAround(session: Session, drilled: readonly string[]): Gaps {
  const { workloads, gaps } = lastImport(session);
  return workloads.some((key) => drilled.includes(key)) ? gaps : {};
}
