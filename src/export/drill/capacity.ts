/** What a report says about the size of the nodes. */

import type { DrillReport } from '../../model/drill.ts';
import { crowdedOut, SMALL_NODES, type Survey } from '../../model/drill-survey.ts';
import type { NodeSize } from '../../model/node-sizes.ts';
import type { Requests } from '../../model/resource-requests.ts';
import { anyOf } from '../../words/lists.ts';
import { chartAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import { type Answer, code, keysOf, listOf, type Namer, TEXT, when } from './words.ts';

export const sizeOf = (size: NodeSize): string => TEXT.fit.size(size);

/** The size of node with which to run again, if the app does not fit. */
export function largerSize(survey: Survey): NodeSize | undefined {
  const { suggested: enough, nodeSize: now } = survey.fit;
  const isLarger = enough && now && (enough.cpus > now.cpus || enough.gibs > now.gibs);
  return isLarger && crowdedOut(survey).length > 0 ? enough : undefined;
}

export const isOnSmallNodes = ({ fit: { nodes, nodeSize } }: Survey): boolean =>
  JSON.stringify({ nodes, ...nodeSize }) === JSON.stringify(SMALL_NODES);

export const isAboveSmallNodes = ({ fit: { nodes, nodeSize = SMALL_NODES } }: Survey): boolean =>
  nodes > SMALL_NODES.nodes || nodeSize.cpus > SMALL_NODES.cpus || nodeSize.gibs > SMALL_NODES.gibs;

export const flagsFor = ({ cpus, gibs }: NodeSize): string => `--cpu ${cpus} --memory ${gibs}Gi`;

const cpus = (millis: number): number => Math.round(millis / 10) / 100;
const gibs = (bytes: number): number => +(bytes / 2 ** 30).toFixed(2);

/** Names the pods that find no room, the largest first, with what they request and what the scheduler misses. */
export function blockersOf({ fit, unready }: Survey, keys: readonly string[], say: Namer): string[] {
  const { nodeSize = SMALL_NODES, perPod } = fit;
  const pods = keys.flatMap((key) => {
    const pod = perPod[key];
    return pod ? { key, cpus: cpus(pod.cpuMillis), gibs: gibs(pod.memoryBytes) } : [];
  });
  const shareOf = (pod: NodeSize): number => Math.max(pod.cpus / nodeSize.cpus, pod.gibs / nodeSize.gibs);
  const names = pods
    .sort((a, b) => shareOf(b) - shareOf(a))
    .map((pod) => {
      const { message = '' } = unready.find(({ workload }) => workload === pod.key) ?? {};
      const details = [
        ...when(shareOf(pod), () => TEXT.fit.perPod(sizeOf(pod))),
        ...(message.match(/Insufficient \S*\w|Too many pods/g) ?? []).map(code),
      ];
      return [say.name(pod.key), ...when(details.length, () => `(${details.join('; ')})`)].join(' ');
    });
  const isBeforehand = unready.some(({ unschedulable }) => unschedulable === 'room');
  return when(names.length, () => TEXT.fit[isBeforehand ? 'crowded' : 'crowdedLater'](listOf(names, 2)));
}

/** What small nodes would leave for the pods that request no memory. It is a bound, and no estimate of their need. */
function headroomOf({ fit, standings }: Survey, say: Namer): string[] {
  const { heaps, small, lacking, withoutRequests } = fit;
  const replicasOf = (key: string): number => standings[key]?.replicas ?? 1;
  const pods = withoutRequests.reduce(
    (sum, key) => sum + (/both|memory/.test(`${lacking[key]}`) ? replicasOf(key) : 0),
    0,
  );
  const roughly = (bytes: number): number => Math.max(0, +gibs(bytes).toPrecision(2));
  const [left, node] = [small.left.memoryBytes, small.room.memoryBytes];
  // A pod cannot use more than one node.
  const [each, spare] = [roughly(Math.min(node, left / pods)), roughly((left - node) / pods)];
  return [
    ...when(pods > 0 && fit.onSmallNodes !== 'no' && !fit.areHeapsTooLarge, () =>
      TEXT.fit.headroom({
        ...{ pods, nodes: SMALL_NODES.nodes, size: sizeOf(SMALL_NODES) },
        left: sizeOf({ cpus: +cpus(small.left.cpuMillis).toFixed(1), gibs: +gibs(left).toFixed(1) }),
        each,
        spare: fit.onSmallNodes === 'spare' && spare < each ? spare : 0,
      }),
    ),
    ...when(heaps.length, () =>
      TEXT.fit.heaps({
        memory: gibs(heaps.reduce((sum, one) => sum + one.extraBytes * replicasOf(one.workload), 0)),
        names: listOf(
          heaps.map(({ workload, flag }) => `${say.name(workload)} (${code(flag)})`),
          3,
        ),
      }),
    ),
  ];
}

export function capacityOf({ survey, rows }: DrillReport, say: Namer): Answer {
  const { fit, unready, workloads } = survey;
  const { nodes, requested, operated, available, suggested } = fit;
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
  const pending = keysOf(rows.flatMap(({ causes }) => causes.filter(({ fate }) => fate === 'room')));
  const blockers = crowded.length > 0 ? crowded : pending;
  const size = fit.nodeSize ? sizeOf(fit.nodeSize) : '';
  const hasRequests = requested.cpuMillis + requested.memoryBytes > 0;
  const declaresMore = operated.cpuMillis + operated.memoryBytes > 0;
  const isVague = without.length > own / 2;
  // While part of the app requests nothing, the requests can prove only that it does not fit.
  const unsized = without.filter((key) => fit.lacking[key] === 'both' && !survey.standings[key]?.isSideTool);
  const isTight = tight.length > 0 || (fit.needsEveryNode && unsized.length === 0 && !isVague);
  const hasVerdict = fit.onSmallNodes === 'no' || (unsized.length + ruledOut.length === 0 && !isVague);
  // The scheduler counts the larger of what the init containers and the other containers request.
  const byInit = without.filter((key) => {
    const { cpuMillis = 0, memoryBytes = 0 } = fit.perPod[key] ?? {};
    return fit.lacking[key] === 'both' && cpuMillis + memoryBytes > 0;
  });
  const lackOf = (key: string): string => (byInit.includes(key) ? 'part' : `${fit.lacking[key]}`);
  const noVerdict = words.unsized({
    hasInit: unsized.some((key) => byInit.includes(key)),
    names: say.names(unsized, 3),
    count: unsized.length,
    size: sizeOf({ cpus: cpus(requested.cpuMillis), gibs: gibs(requested.memoryBytes) }),
  });
  const small = { nodes: SMALL_NODES.nodes, size: sizeOf(SMALL_NODES) };
  const onSmall = words.small({ ...small, answer: fit.onSmallNodes });
  const isSmallEnough = fit.onSmallNodes === 'spare' || fit.onSmallNodes === 'yes';
  const isShortOf = (of: keyof Requests): boolean => operated[of] > 0 && requested[of] + operated[of] > available[of];
  // Where the drill has run on small nodes, it has shown whether one of them can be spared.
  const isClose = fit.onSmallNodes === 'maybe' || (fit.onSmallNodes === 'yes' && !isOnSmallNodes(survey));
  const vague = { count: without.length, all: own };
  const [tone, lead, ifSmall] = ((): [tone: Answer['tone'], lead: string, ifSmall?: string] => {
    if (crowded.length > 0) return ['bad', words.tooSmall({ nodes, size })];
    if (isShortOf('cpuMillis') || isShortOf('memoryBytes')) return ['bad', words.tooSmall({ nodes, size })];
    if (ruledOut.length > 0) return ['bad', words.ruledOut({ nodes, names: say.names(ruledOut, 3) })];
    if (unplaced.length > 0 && fit.onSmallNodes === 'no') return ['warn', onSmall];
    if (unplaced.length > 0) return ['unknown', words.undecided({ names: say.names(unplaced, 3) })];
    if (isTight) return ['warn', words.barely({ nodes, size })];
    if (pending.length > 0) return ['warn', words.noSpareRoom({ nodes, size })];
    if (fit.onSmallNodes === 'no' && (unsized.length > 0 || isVague)) return ['warn', onSmall];
    if (fit.areHeapsTooLarge && fit.onSmallNodes !== 'no') return ['warn', words.largeHeaps(small)];
    if (unsized.length > 0 && hasRequests) return ['unknown', noVerdict];
    if (survey.undeployed?.length && hasRequests)
      return ['unknown', words.deployedFit({ nodes, size }), isSmallEnough ? words.deployedFit(small) : onSmall];
    if (survey.operated.length > 0 && (hasRequests || declaresMore))
      return ['unknown', words.playedFit({ nodes, size }), isSmallEnough ? words.playedFit(small) : onSmall];
    if (!hasRequests) return ['unknown', words.anywhere];
    if (isVague)
      return [
        'unknown',
        words.fitsVaguely({ nodes, size, ...vague }),
        isSmallEnough ? words.fitsVaguely({ ...small, ...vague }) : onSmall,
      ];
    return [
      without.length + standIns.length + fit.heaps.length > 0 || isClose ? 'warn' : 'good',
      words.fits({ nodes, size }),
      onSmall,
    ];
  })();
  const isLarger = (one?: NodeSize): one is NodeSize =>
    one !== undefined && (one.cpus > (fit.nodeSize?.cpus ?? 0) || one.gibs > (fit.nodeSize?.gibs ?? 0));
  const sizes =
    (tone === 'bad' || isTight) && isLarger(suggested) ? [words.enough({ nodes, size: sizeOf(suggested) })] : [];
  const { largest } = fit;
  const main = [
    ...when(lead === onSmall && unplaced.length, () => words.unplaced(say.names(unplaced, 3))),
    ...blockersOf(survey, blockers, say),
    ...(tone === 'bad' ? [] : headroomOf(survey, say)),
    ...when(survey.operated.length, () => {
      const names = listOf(survey.operated, 2);
      const size = sizeOf({ cpus: cpus(operated.cpuMillis), gibs: gibs(operated.memoryBytes) });
      return declaresMore ? words.operated({ names, size }) : TEXT.warning.operated(names);
    }),
    ...when(declaresMore && hasRequests, () => {
      const [millis, bytes] = [requested.cpuMillis + operated.cpuMillis, requested.memoryBytes + operated.memoryBytes];
      return words.total(sizeOf({ cpus: cpus(millis), gibs: gibs(bytes) }));
    }),
    ...when(
      hasVerdict && lead !== onSmall && (declaresMore || (hasRequests && !isOnSmallNodes(survey))),
      () => `${onSmall}.`,
    ),
    ...when(hasRequests && standIns.length, () =>
      words.standIns({ names: say.names(standIns, 3), count: standIns.length }),
    ),
    ...when(fit.onSmallNodes !== 'no' && gibs(fit.memoryLimit) > SMALL_NODES.nodes * SMALL_NODES.gibs, () =>
      words.limits({ memory: gibs(fit.memoryLimit), nodes: SMALL_NODES.nodes }),
    ),
    ...(largest && !blockers.includes(largest.workload) && (crowded.length > 0 || isTight || !isSmallEnough)
      ? [
          words.largest({
            name: say.name(largest.workload),
            size: sizeOf({ cpus: cpus(largest.cpuMillis), gibs: gibs(largest.memoryBytes) }),
          }),
        ]
      : []),
    ...groupsOf(
      without.filter((key) => hasRequests && !(lead === noVerdict && unsized.includes(key))),
      lackOf,
    ).map((keys) => words.withoutRequests({ names: say.names(keys, 3), count: keys.length, what: lackOf(keys[0]) })),
  ];
  const rest = [
    ...main,
    ...when(byInit.length, () => words.byInit(say.names(byInit, 3))),
    ...when(hasRequests && !declaresMore && lead !== noVerdict, () =>
      words.requests({
        ...{ cpu: cpus(requested.cpuMillis), allCpu: cpus(available.cpuMillis) },
        ...{ memory: gibs(requested.memoryBytes), allMemory: gibs(available.memoryBytes) },
      }),
    ),
    ...when(tight.length > 0 && crowded.length === 0, () => words.tight(anyOf([...new Set(tight)].sort().map(code)))),
    ...sizes,
    ...when(crowded.length > 0 && !suggested, () => words.noSize),
    ...when(!hasRequests || lead === noVerdict, () => words.measure),
    ...chartAdviceOf(survey, without, ['requests']),
  ];
  const gistOf = (): keyof typeof TEXT.gist.fit | undefined => {
    if (lead === onSmall) return 'no';
    // A problem on the drilled nodes matters more than how small ones would do.
    if (tone === 'bad' || isTight || pending.length + unplaced.length > 0) return undefined;
    if (tone === 'good' && fit.onSmallNodes === 'no') return 'onlyHere';
    if (fit.onSmallNodes === 'no' || fit.areHeapsTooLarge) return 'no';
    if (!hasRequests || isVague) return 'open';
    if (isClose) return 'barely';
    if (survey.undeployed?.length || survey.operated.length > 0) return 'deployed';
    return tone === 'good' ? 'yes' : 'partly';
  };
  const gist = gistOf();
  return {
    tone,
    gist: gist && TEXT.gist.fit[gist](SMALL_NODES.nodes),
    basis: ifSmall && gist !== 'onlyHere' && !isOnSmallNodes(survey) ? `${ifSmall}.` : undefined,
    lead,
    rest,
    essential: main.length,
  };
}
