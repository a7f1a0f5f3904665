/** What a change has done to an app that needs no failure to show, and so does not depend on a seed. */

import { withoutMark } from '../../../model/apps/doubts.ts';
import { isDurable } from '../../../model/apps/workload-data.ts';
import type { DrillReport } from '../../../model/drill/protocol.ts';
import type { DrillCall } from '../../../model/drill/survey.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { findingsOf } from '../findings.ts';
import type { Namer } from '../names.ts';
import { failedCallOf, failedStartOf } from '../warnings.ts';
import { code, TEXT, when } from '../words.ts';
import { type SavedReport, usedEntrancesOf, without, workloadsOf } from './saved-report.ts';
import { volumesLeftSince } from './volumes.ts';

/** What worked before any failure, and does not any more. */
export function breakagesSince(before: SavedReport, { survey, exposure }: DrillReport, say: Namer): string[] {
  const { calls, entrances } = before.assumptions;
  const unready = survey.unready.filter(
    ({ workload, ready }) => !before.unready.some((one) => one.workload === workload && one.ready <= ready),
  );
  const failing = survey.calls.filter(
    ({ from, to, off }) =>
      off === 'failing' && !calls.some((one) => one.from === from && one.to === to && one.off === off),
  );
  const orphaned = survey.calls.filter(
    ({ from, to, off }) => off === 'missing' && calls.some((one) => one.from === from && one.to === to && !one.off),
  );
  const blocked = exposure.blocked.filter(
    ({ from, to }) => ![...before.network.blocked, ...failing].some((one) => one.from === from && one.to === to),
  );
  const closed = exposure.closedEntrances.filter(
    ({ service }) => !before.network.closedEntrances.some((one) => one.service === service),
  );
  const used = usedEntrancesOf(before);
  const isKnown = (service: string): boolean => entrances.some((one) => one.service === service);
  const hasNewWay = exposure.published.some(({ service }) => !isKnown(service));
  const unpublished = used.filter(
    (key) =>
      before.network.published.some(({ service }) => service === key) &&
      !exposure.published.some(({ service }) => service === key) &&
      !hasNewWay,
  );
  const addressOf = ({ source, to }: DrillCall): string => {
    const ports = when(survey.ports[to]?.length, () => `, and the Service has port ${survey.ports[to]?.join(', ')}`);
    return `Its address is ${code(withoutMark(source))}${ports.join('')}.`;
  };
  const policyOf = ({ policy }: { readonly policy: string }): string => code(splitKey(policy).name);
  const stopped = (survey.unconfirmed ?? []).filter(
    ({ question, found }) => question === 'idle' && workloadsOf(before).includes(found.object ?? ''),
  );
  return [
    ...stopped.map(
      ({ name, found }) =>
        `${say.name(found.object ?? '')} now has ${code('replicas: 0')}, so it no longer runs. If that is intended, use ${code(`--confirm ${name}`)}.`,
    ),
    ...unready
      .toSorted((a, b) => Number(b.hasCrashed ?? false) - Number(a.hasCrashed ?? false))
      .map((one) => failedStartOf(one, say)),
    ...failing.map((call) => `This call now fails before any failure: ${failedCallOf(call, say)}. ${addressOf(call)}`),
    ...orphaned.map((call) => `The call ${say.call(call)} leads to a Service that no longer exists.`),
    ...blocked.map((one) => `The NetworkPolicy ${policyOf(one)} now blocks ${say.call(one)}.`),
    ...closed.map((one) => `The NetworkPolicy ${policyOf(one)} now keeps users from ${say.name(one.service)}.`),
    ...survey.failing
      .filter((key) => used.includes(key) || !isKnown(key))
      .map((key) => `Requests to ${say.name(key)} now fail before any failure.`),
    ...unpublished.map((key) => `${say.name(key)} is no longer published, so users cannot reach it.`),
  ];
}

/** The fields show these, whatever the runs happen to do. */
const HAZARDS = ['doubled', 'sharing', 'sharedClaim', 'sharedPath'];

/** The safeguards that are gone. A run may still be lucky without them. */
export function safeguardsLostSince(before: SavedReport, report: DrillReport, say: Namer): string[] {
  const { workloads, standings, unreached, storage } = report.survey;
  const needed = without(workloads, unreached);
  const guards = (before.safeguards ?? []).filter(({ workload }) => needed.includes(workload));
  const stateless = before.roles.flatMap(({ workload, role }) => (role === 'stateless' ? workload : []));
  const volumes = before.storage
    .filter((one) => isDurable(one) && workloads.includes(one.workload) && !stateless.includes(one.workload))
    .flatMap(({ workload, place }) => {
      const now = storage.find((one) => one.workload === workload);
      if (place === 'volume' && now?.place === 'localVolume')
        return `The volume of ${say.name(workload)} is now tied to one node.`;
      return isDurable(now) || now?.place === 'unclear'
        ? []
        : `${say.name(workload)} no longer keeps its data on a volume that follows its pod.`;
    });
  const hazards = findingsOf(report, say).flatMap(({ weakness, workloads: keys }) => {
    const known = before.findings.flatMap((one) => (one.weakness === weakness ? one.workloads : []));
    const added = without(keys, known);
    const isRenamed =
      without(known, workloads).length > 0 && without(added, workloadsOf(before)).length === added.length;
    return HAZARDS.includes(weakness) && added.length > 0 && !isRenamed
      ? `There is a new risk to data or to rollouts. ${TEXT.findings.title[weakness](say.about(added))}.`
      : [];
  });
  return [
    ...volumes,
    ...volumesLeftSince(before, report.survey, say),
    ...hazards,
    ...guards
      .filter(({ workload, hasPreStop }) => hasPreStop && !standings[workload]?.hasPreStop)
      .map(
        ({ workload }) =>
          `${say.name(workload)} no longer has a preStop hook, so requests can reach a pod that has stopped.`,
      ),
    ...guards
      .filter(({ workload, hasProbe }) => hasProbe && !standings[workload]?.hasProbe)
      .map(
        ({ workload }) =>
          `${say.name(workload)} no longer has a readiness probe, so requests can reach a pod before it listens.`,
      ),
  ];
}
