/** What the page remembers of the last import, for the drill and for the next import. */
import type { ClusterOptions } from '../../../model/cluster.ts';
import { isGapInCopy } from '../../../model/dump/copy.ts';
import { type ImportPlan, leavesGap } from '../../../model/import.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { noteOf } from './copy-text.ts';
import { reasonOf } from './text.ts';

/** A repository that has filled an empty cluster, and that cluster's options before any enlargement. */
interface Alone {
  readonly name: string;
  readonly options: ClusterOptions;
}

interface LastImport extends Pick<ImportPlan, 'workloads'> {
  readonly gaps: readonly string[];
  /** With the acts of the run until then, each as JSON. */
  alone?: Alone & { readonly acts: readonly string[] };
}

export const lastImport = perSession((): LastImport => ({ workloads: [], gaps: [] }));

export async function rememberImport(
  session: Session,
  { workloads, omissions, copy }: ImportPlan,
  alone?: Alone,
): Promise<void> {
  const gaps = omissions
    .filter((one) => leavesGap(one) || one.why === 'refused')
    .map((one) => [one.path, reasonOf(one)].filter(Boolean).join(': '))
    .concat(copy?.notes.filter(isGapInCopy).map(noteOf) ?? []);
  const last = Object.assign(lastImport(session), { workloads, gaps });
  const run = alone && (await session.source.query({ ask: 'run', isQuick: true }));
  if (run) last.alone = { ...alone, acts: run.inputs.map(({ input }) => JSON.stringify(input)) };
}

/** What it could not deploy. A drill of its workloads begins with that. */
export function gapsAround(session: Session, drilled: readonly string[]): string[] {
  const { workloads, gaps } = lastImport(session);
  return workloads.some((key) => drilled.includes(key)) ? [...gaps] : [];
}
