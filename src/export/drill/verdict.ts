/** The answers with which a report begins. What was not played or not recognised is never called fine. */
import type { DrillReport } from '../../model/drill.ts';
import { isQuiet } from '../../model/drill-rows.ts';
import { isWhole } from '../../model/drill-survey.ts';
import { capacityOf } from './capacity.ts';
import { lineOf } from './lines.ts';
import { networkOf } from './network.ts';
import { outagesOf } from './outages.ts';
import { permissionsOf } from './permissions.ts';
import type { Sentences } from './sentences.ts';
import { dataOf } from './storage.ts';
import { type Answer, listOf, TEXT, when } from './words.ts';

export type Topic = keyof typeof TEXT.verdict.topics;

/** An answer that finds nothing wrong says first which part of the app it leaves out. Policies and roles need no running pod. */
function qualified(answer: Answer, { survey }: DrillReport, isOfRuns = false): Answer {
  const { tone, rest, essential = 0 } = answer;
  if (tone === 'bad' || tone === 'warn' || (isOfRuns && answer.shownBy === undefined)) return answer;
  const isPartial = isOfRuns ? !isWhole(survey) : Boolean(survey.undeployed?.length);
  const operated = when(survey.operated.length, () => TEXT.warning.operated(listOf(survey.operated, 2)));
  if (!isPartial && (operated.length === 0 || (tone !== 'good' && !isOfRuns))) return answer;
  return {
    ...answer,
    tone: 'unknown',
    gist: TEXT.gist.partial,
    rest: [...operated, ...when(survey.undeployed?.length, () => `${TEXT.headline.undeployed}.`), ...rest],
    essential: essential + operated.length + Math.sign(survey.undeployed?.length ?? 0),
  };
}

/** What the run has shown comes first, and otherwise what the roles of the workloads suggest. */
function apiServerOf({ rows, survey }: DrillReport, say: Sentences): Answer {
  const row = rows.find(({ failure }) => failure.kind === 'api-server');
  if (row === undefined) return { tone: 'unknown', lead: TEXT.verdict.notYet, rest: [] };
  const [outage, shownBy] = [say.apiOutage, row.failure];
  const { cost: lead, reason, details } = lineOf(row, say);
  if (!isQuiet(row)) {
    const likely = outage ? [`${outage.lead}.`, ...outage.rest] : [];
    return { tone: 'bad', lead, rest: [reason, ...likely, ...details].filter(Boolean), essential: 1, shownBy };
  }
  if (outage) {
    const { headline: _, ...answer } = outage;
    return { gist: TEXT.apiServer.depends, essential: 1, ...answer, shownBy };
  }
  // The real chart of a stand-in may have roles.
  const isAssumed = survey.workloads.some((key) => survey.standings[key]?.isStandIn);
  const tone = lead === TEXT.cost.none && !isAssumed ? 'good' : 'unknown';
  return { tone, gist: TEXT.gist.noHarm, lead, rest: [TEXT.apiServer.noRoles], essential: 1, shownBy };
}

export function verdictOf(report: DrillReport, say: Sentences): (Answer & { readonly topic: Topic })[] {
  const { survey } = report;
  if (survey.workloads.length === 0) return [];
  const hasZones = survey.failures.some(({ kind }) => kind === 'zone');
  const kinds = (['node', 'zone', 'drain', 'rollout'] as const).filter((kind) => kind !== 'zone' || hasZones);
  const fit = { topic: 'fit', ...capacityOf(report, say) } as const;
  const data = dataOf(report, say);
  const others = [
    ...kinds.map((kind) => ({ topic: kind, ...qualified(outagesOf(report, kind, say), report, true) })),
    ...(survey.failures.some(({ kind }) => kind === 'api-server')
      ? [{ topic: 'api-server', ...qualified(apiServerOf(report, say), report, true) } as const]
      : []),
    { topic: 'data', ...(survey.undeployed?.length ? qualified(data, report) : data) } as const,
  ];
  return [
    ...(fit.tone === 'bad' ? [fit, ...others] : [...others, fit]),
    { topic: 'network', ...qualified(networkOf(report, say).answer, report) },
    { topic: 'permissions', ...qualified(permissionsOf(report, say).answer, report) },
  ];
}
