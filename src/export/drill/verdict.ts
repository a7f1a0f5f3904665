/** The answers with which a report begins. What was not played or not recognised is never called fine. */
import type { DrillReport } from '../../model/drill.ts';
import { capacityOf } from './capacity.ts';
import { networkOf } from './network.ts';
import { outagesOf } from './outages.ts';
import { permissionsOf } from './permissions.ts';
import type { Sentences } from './sentences.ts';
import { dataOf } from './storage.ts';
import { type Answer, listOf, TEXT } from './words.ts';

export type Topic = keyof typeof TEXT.verdict.topics;

/** An answer that finds nothing wrong says that it leaves out the pods of custom resources. */
function qualified(answer: Answer, { survey: { operated } }: DrillReport): Answer {
  const { tone, rest, essential = 0 } = answer;
  if (operated.length === 0 || tone !== 'good') return answer;
  return {
    ...answer,
    tone: 'unknown',
    rest: [TEXT.warning.operated(listOf(operated, 2)), ...rest],
    essential: essential + 1,
  };
}

export function verdictOf(report: DrillReport, say: Sentences): (Answer & { readonly topic: Topic })[] {
  const { survey } = report;
  if (survey.workloads.length === 0) return [];
  const hasZones = survey.failures.some(({ kind }) => kind === 'zone');
  const kinds = (['node', 'zone', 'drain', 'rollout'] as const).filter((kind) => kind !== 'zone' || hasZones);
  const fit = { topic: 'fit', ...capacityOf(report, say) } as const;
  const others = [
    ...kinds.map((kind) => ({ topic: kind, ...qualified(outagesOf(report, kind, say), report) })),
    { topic: 'data', ...dataOf(report, say) } as const,
  ];
  return [
    ...(fit.tone === 'bad' ? [fit, ...others] : [...others, fit]),
    { topic: 'network', ...qualified(networkOf(report, say).answer, report) },
    { topic: 'permissions', ...qualified(permissionsOf(report, say).answer, report) },
  ];
}
