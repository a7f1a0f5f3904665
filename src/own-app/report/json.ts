/** A drill's report for programs. Fields may be added, and none may change its meaning. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { type DrillRow, outageOf } from '../../model/drill/rows.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { assumptionsOf } from './assumptions.ts';
import type { SavedFailure, SavedReport } from './baseline/saved-report.ts';
import { capacityOf } from './capacity.ts';
import { obstaclesIn } from './causes.ts';
import { lossOf, wordsOfRow } from './costs.ts';
import { type Finding, findingsOf } from './findings.ts';
import { Namer } from './names.ts';
import { networkOf } from './network.ts';
import type { ReportOptions } from './outline.ts';
import { patchOf } from './patch.ts';
import { permissionsOf } from './permissions.ts';
import { questionsOf } from './questions.ts';
import type { Section } from './section.ts';
import { headlineOf, verdictOf } from './verdict.ts';
import { warningsOf } from './warnings.ts';
import { keysOf, plain } from './words.ts';

export const asJson = (report: DrillReport, options: ReportOptions = {}): string =>
  `${JSON.stringify(jsonOf(report, options), undefined, 2)}\n`;

export function jsonOf(report: DrillReport, { notes = [], setup, check }: ReportOptions = {}): SavedReport {
  const { survey } = report;
  const { obstacle, perSecond, unready, entrances, calls, uncalled, images, startMs, standings } = survey;
  const { accounts, serviceAccounts, privileged, privileges, ...network } = report.exposure;
  const say = new Namer(survey);
  const findings = findingsOf(report, say);
  const capacity = capacityOf(report, say);
  const ofRow = (row: DrillRow): SavedFailure => rowAsJson(row, survey, findings, say);
  const summaryOf = ({ items, view }: Section): object => ({ summary: items, view });
  const value = {
    format: 'orrery-drill',
    version: 1,
    headline: plain(headlineOf(report, say)),
    check,
    setup,
    obstacle,
    warnings: warningsOf(survey, say),
    unready,
    undeployed: survey.undeployed?.concat(survey.madeUp ?? []),
    verdict: verdictOf(report, say).map((one) => ({ ...one, essential: one.essential ?? 0 })),
    findings: findings.map(({ weakness, workloads, source, title, cost, why, advice, inChart, effect }) => ({
      weakness,
      workloads,
      source,
      title,
      problem: [...why, cost],
      cost,
      result: effect ? `${advice} ${effect.text}` : advice,
      inChart,
      measure: effect?.measure ?? '',
      isAssumed: workloads.every((key) => standings[key]?.isStandIn),
      patch: effect?.fix && patchOf(effect.fix.changes),
    })),
    questions: questionsOf(report, say, Infinity),
    roles: survey.workloads.map((workload) => ({
      workload,
      role: standings[workload]?.role ?? 'unknown',
      isGuessed: !standings[workload]?.declaredRole,
    })),
    safeguards: Object.entries(standings).map(([workload, { hasPreStop, hasProbe, probedPaths }]) => ({
      workload,
      hasPreStop,
      hasProbe,
      probedPaths,
    })),
    ports: Object.entries(survey.ports).map(([service, ports]) => ({ service, ports })),
    storage: survey.storage,
    volumes: survey.volumes,
    sharedVolumes: survey.shared,
    failures: report.rows.map(ofRow),
    capacity: { ...survey.fit, summary: survey.workloads.length > 0 ? [`${capacity.lead}.`, ...capacity.rest] : [] },
    network: { ...network, ...summaryOf(networkOf(report, say)) },
    permissions: { accounts, serviceAccounts, privileged, privileges, ...summaryOf(permissionsOf(report, say)) },
    remedies: report.remedies.map(({ kind, helps, changes, before, after }) => ({
      kind,
      helps,
      changes: say.changes(changes),
      before: before.map(ofRow),
      after: after?.map(ofRow),
      patch: helps ? patchOf(changes) : undefined,
    })),
    assumptions: {
      perSecond,
      entrances,
      calls,
      uncalled,
      unknownImages: images,
      startMs,
      summary: assumptionsOf(survey, say),
    },
    input: notes,
  };
  return value;
}

function rowAsJson(row: DrillRow, survey: Survey, findings: readonly Finding[], say: Namer): SavedFailure {
  const value = {
    ...row.failure,
    dataLost: row.dataLost,
    minorities: row.minorities,
    down: row.down.map(({ workload, seconds, isLasting }) => {
      const { callers, isSideTool, isWorker } = survey.standings[workload] ?? {};
      return { workload, seconds, recovered: !isLasting, callers, isSideTool, isWorker };
    }),
    entrances: row.entrances.map((one) => ({ service: one.service, lostRequests: one.lost, ...outageOf(one) })),
    lostRequests: row.lost,
    outageSeconds: outageOf(row).seconds,
    recovered: !row.isLasting,
    finished: row.unfinished === undefined,
    stuckOn: row.unfinished ? keysOf(obstaclesIn(row)) : [],
    workloads: keysOf(row.causes).filter(Boolean),
    ...wordsOfRow(row, survey, say),
    estimate: lossOf([row], survey)
      .map((one) => `${one}.`)
      .join(' '),
    advice: findings.find(({ rows }) => rows.includes(row))?.advice ?? '',
  };
  return value;
}
