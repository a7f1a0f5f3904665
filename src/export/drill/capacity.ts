/** What a report says about the size of the nodes. */

import { crowdedOut, type DrillReport, type NodeSize, SMALL_NODES, type Survey } from '../../model/drill.ts';
import type { Requests } from '../../model/resource-requests.ts';
import { anyOf } from '../../words/lists.ts';
import { chartAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import { type Answer, code, listOf, type Namer, TEXT, when } from './words.ts';

export const sizeOf = (size: NodeSize): string => TEXT.fit.size(size);

/** The size of node with which to run again, if the app does not fit. */
export function largerSize(survey: Survey): NodeSize | undefined {
  const { enough, nodeSize: now } = survey.fit;
  const isLarger = enough && now && (enough.cpus > now.cpus || enough.gibs > now.gibs);
  return isLarger && crowdedOut(survey).length > 0 ? enough : undefined;
}

export const isOnSmallNodes = ({ fit: { nodes, nodeSize } }: Survey): boolean =>
  JSON.stringify({ nodes, ...nodeSize }) === JSON.stringify(SMALL_NODES);

export const isAboveSmallNodes = ({ fit: { nodes, nodeSize = SMALL_NODES } }: Survey): boolean =>
  nodes > SMALL_NODES.nodes || nodeSize.cpus > SMALL_NODES.cpus || nodeSize.gibs > SMALL_NODES.gibs;

export const flagsFor = ({ cpus, gibs }: NodeSize): string => `--cpu ${cpus} --memory ${gibs}Gi`;

export function capacityOf({ survey, rows }: DrillReport, say: Namer): Answer {
  const { fit, unready, workloads } = survey;
  const { nodes, requested, operated, available, enough, enoughWithoutOne } = fit;
  const standIns = workloads.filter((key) => survey.standings[key]?.isStandIn);
  const without = fit.withoutRequests.filter((key) => !standIns.includes(key));
  const own = workloads.length - standIns.length;
  const words = TEXT.fit;
  const crowded = crowdedOut(survey);
  const unplaced = unready.flatMap(({ workload, unschedulable, status }) =>
    unschedulable || status === undefined ? workload : [],
  );
  const ruledOut = unready.flatMap(({ workload, message = '' }) =>
    /anti-affinity|free ports/.test(message) ? workload : [],
  );
  const tight = rows
    .filter(({ failure, causes }) => /drain|node/.test(failure.kind) && causes.some(({ fate }) => fate === 'room'))
    .map(({ failure }) => failure.target);
  const [cpus, gibs] = [
    (millis: number) => Math.round(millis / 10) / 100,
    (bytes: number) => +(bytes / 2 ** 30).toFixed(2),
  ];
  const size = fit.nodeSize ? sizeOf(fit.nodeSize) : '';
  const hasRequests = requested.cpuMillis + requested.memoryBytes > 0;
  const declaresMore = operated.cpuMillis + operated.memoryBytes > 0;
  const isVague = without.length > own / 2;
  // While part of the app requests nothing, the requests can prove only that it does not fit.
  const unsized = without.filter((key) => fit.lacking[key] === 'both' && !survey.standings[key]?.isSideTool);
  const hasVerdict = fit.onSmallNodes === 'no' || (unsized.length + ruledOut.length === 0 && !isVague);
  const noVerdict = words.unsized({ names: say.names(unsized, 3), count: unsized.length });
  const onSmall = words.small({ nodes: SMALL_NODES.nodes, size: sizeOf(SMALL_NODES), answer: fit.onSmallNodes });
  const isSmallEnough = fit.onSmallNodes === 'spare' || fit.onSmallNodes === 'yes';
  const isShortOf = (of: keyof Requests): boolean => operated[of] > 0 && requested[of] + operated[of] > available[of];
  const [tone, lead] = ((): [Answer['tone'], string] => {
    if (crowded.length > 0) return ['bad', words.tooSmall({ nodes, size })];
    if (isShortOf('cpuMillis') || isShortOf('memoryBytes')) return ['bad', words.tooSmall({ nodes, size })];
    if (ruledOut.length > 0) return ['bad', words.ruledOut({ nodes, names: say.names(ruledOut, 3) })];
    if (unplaced.length > 0) return ['unknown', words.undecided({ names: say.names(unplaced, 3) })];
    if (tight.length > 0) return ['warn', words.barely({ nodes, size })];
    if (unsized.length > 0 && (hasRequests || survey.operated.length > 0)) return ['unknown', noVerdict];
    if (survey.operated.length > 0) return ['unknown', words.playedFit({ nodes, size })];
    if (!hasRequests) return ['unknown', words.anywhere];
    if (isVague) return ['unknown', words.fitsVaguely({ nodes, size, count: without.length, all: own })];
    return [without.length + standIns.length > 0 ? 'warn' : 'good', words.fits({ nodes, size })];
  })();
  const isLarger = (one?: NodeSize): one is NodeSize =>
    one !== undefined && (one.cpus > (fit.nodeSize?.cpus ?? 0) || one.gibs > (fit.nodeSize?.gibs ?? 0));
  const sizes = [
    ...(tone === 'bad' && isLarger(enough) ? [words.enough({ nodes, size: sizeOf(enough) })] : []),
    ...(tone === 'bad' && isLarger(enoughWithoutOne) ? [words.withoutOne(sizeOf(enoughWithoutOne))] : []),
  ];
  const { largest } = fit;
  const main = [
    ...when(survey.operated.length, () => {
      const names = listOf(survey.operated, 2);
      const size = sizeOf({ cpus: cpus(operated.cpuMillis), gibs: gibs(operated.memoryBytes) });
      return declaresMore ? words.operated({ names, size }) : TEXT.warning.operated(names);
    }),
    ...when(declaresMore && hasRequests, () => {
      const [millis, bytes] = [requested.cpuMillis + operated.cpuMillis, requested.memoryBytes + operated.memoryBytes];
      return words.total(sizeOf({ cpus: cpus(millis), gibs: gibs(bytes) }));
    }),
    ...when(hasVerdict && (declaresMore || (hasRequests && !isOnSmallNodes(survey))), () => `${onSmall}.`),
    ...when(hasRequests && standIns.length, () =>
      words.standIns({ names: say.names(standIns, 3), count: standIns.length }),
    ),
    ...when(fit.onSmallNodes !== 'no' && gibs(fit.memoryLimit) > SMALL_NODES.nodes * SMALL_NODES.gibs, () =>
      words.limits({ memory: gibs(fit.memoryLimit), nodes: SMALL_NODES.nodes }),
    ),
    ...when(crowded.length, () => words.crowded(say.names(crowded, 3))),
    ...(largest && (crowded.length > 0 || !isSmallEnough)
      ? [
          words.largest({
            name: say.name(largest.workload),
            size: sizeOf({ cpus: cpus(largest.cpuMillis), gibs: gibs(largest.memoryBytes) }),
          }),
        ]
      : []),
    ...groupsOf(
      without.filter((key) => hasRequests && !(lead === noVerdict && unsized.includes(key))),
      (key) => `${fit.lacking[key]}`,
    ).map((keys) =>
      words.withoutRequests({ names: say.names(keys, 3), count: keys.length, what: `${fit.lacking[keys[0]]}` }),
    ),
  ];
  const rest = [
    ...main,
    ...when(hasRequests && !declaresMore, () =>
      words.requests({
        ...{ cpu: cpus(requested.cpuMillis), allCpu: cpus(available.cpuMillis) },
        ...{ memory: gibs(requested.memoryBytes), allMemory: gibs(available.memoryBytes) },
      }),
    ),
    ...when(tight.length > 0 && crowded.length === 0, () => words.tight(anyOf([...new Set(tight)].sort().map(code)))),
    ...sizes,
    ...when(crowded.length > 0 && !enough, () => words.noSize),
    ...when(!hasRequests || lead === noVerdict, () => words.measure),
    ...chartAdviceOf(survey, without, ['requests']),
  ];
  return { tone, lead, rest, essential: main.length };
}
