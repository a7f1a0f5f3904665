/** What the last import could not deploy. A drill of its workloads begins with that. */
import { createStore } from 'zustand';
import { type ImportPlan, leavesGap } from '../../../model/import.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { reasonOf } from './text.ts';

const lastImport = perSession(() =>
  createStore<Pick<ImportPlan, 'workloads' | 'omissions'>>(() => ({ workloads: [], omissions: [] })),
);

export const noteGaps = (session: Session, { workloads, omissions }: ImportPlan): void =>
  lastImport(session).setState({ workloads, omissions });

export function gapsAround(session: Session, drilled: readonly string[]): string[] {
  const { workloads, omissions } = lastImport(session).getState();
  return workloads.some((key) => drilled.includes(key))
    ? omissions.filter(leavesGap).map((one) => [one.path, reasonOf(one)].filter(Boolean).join(': '))
    : [];
}
