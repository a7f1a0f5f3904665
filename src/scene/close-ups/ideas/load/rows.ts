/** What each pod of an app is going through. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { type PodLoad, throttledShareOf } from '../../../../model/pictures/load.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { unansweredOf } from '../../../../model/traffic/tallies.ts';
import type { EndpointTally } from '../../../../model/views/users.ts';
import { type App, byAge } from '../../../kit/apps.ts';
import type { Crowd } from '../../../kit/sheet/crowd.ts';
import { fewOf, tileOf } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';

/** Why a pod serves nobody. */
export type Trouble =
  | 'killed'
  | 'outOfMemory'
  | 'evicted'
  | 'crashed'
  | 'down'
  | 'pending'
  | 'starting'
  | 'unready'
  | 'gone'
  | 'missing'
  | 'ignored';

export interface Row {
  /** Absent where the workload wants a pod that does not exist. */
  readonly pod?: Pod;
  readonly load?: PodLoad | undefined;
  readonly restarts: number;
  readonly getsRequests: boolean;
  /** Some of its recent requests have failed. */
  readonly isFailing?: boolean;
  readonly trouble: Trouble | undefined;
}

const MOST_ROWS = 6;
/** A pod gets requests if it has got one while each of its siblings could have had so many. */
const TURNS = 8;

const hasFailed = ({ newest }: EndpointTally): boolean => newest !== undefined && unansweredOf(newest) > 0;

function endOf({ status }: Pod, isProbedOut: boolean): Trouble | undefined {
  if (status?.reason === 'Evicted') return 'evicted';
  const { state, lastState } = status?.containerStatuses?.find((one) => !one.ready) ?? {};
  const end = state?.terminated ?? lastState?.terminated;
  if (end === undefined) return undefined;
  if (end.reason === 'OOMKilled') return 'outOfMemory';
  return isProbedOut ? 'killed' : 'crashed';
}

function troubleOf(sheet: Sheet, pod: Pod, load: PodLoad | undefined, isProbedOut: boolean): Trouble | undefined {
  const { state } = tileOf(sheet, pod);
  if (state === 'ready') return undefined;
  if (state === 'pending') return 'pending';
  if (state === 'gone' || state === 'unknown' || state === 'done') return 'gone';
  // A container that runs and is too slow has outlived its last end.
  if (load?.probe?.failures) return 'unready';
  return endOf(pod, isProbedOut) ?? (state === 'failing' ? 'crashed' : 'starting');
}

export function rowsOf(sheet: Sheet, app: App, { groups, latest }: Crowd): { rows: Row[]; more: number } {
  const kept = app.pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  // Evicted pods stay as objects, and a node under pressure makes dozens of them.
  const ended = kept.filter(({ status }) => status?.phase === 'Failed').sort(byAge);
  const staying = [...kept.filter(({ status }) => status?.phase !== 'Failed'), ...ended.slice(0, 2)];
  const pods = fewOf(staying.slice(0, 200).sort(byAge), MOST_ROWS, (pod) => tileOf(sheet, pod).state !== 'ready');
  const loads = sheet.ask('podLoads', { pods: pods.map(keyIn) });
  const killed = sheet.ask('killedByProbe', { pods: pods.map(keyIn) }) ?? [];
  const tallies = groups.flatMap(({ endpoints }) => endpoints);
  const sentTo = (keys: readonly string[]): number =>
    tallies.reduce((sum, { pod = '', lately }) => sum + (keys.includes(pod) ? lately.sent : 0), 0);
  const isPlenty = sentTo(pods.map(keyIn)) > TURNS * staying.length;
  const isPooled = groups.some(({ spec }) => spec.keepAlive);
  const rows = pods.map((pod): Row => {
    const load = loads?.find(({ podUid }) => podUid === pod.metadata.uid);
    // A pod's status lags behind its containers, and without an API server it never changes.
    const isDown = loads !== undefined && load === undefined;
    const isIgnored = isPooled && isPlenty && sentTo([keyIn(pod)]) === 0;
    const trouble =
      troubleOf(sheet, pod, load, killed.includes(keyIn(pod))) ?? (isDown ? 'down' : isIgnored ? 'ignored' : undefined);
    const isFailing = latest.unanswered > 0 && tallies.some((one) => one.pod === keyIn(pod) && hasFailed(one));
    return {
      pod,
      load,
      isFailing,
      restarts: podState(pod).restarts,
      trouble,
      getsRequests: !trouble && (app.isSystem || latest.sent > 0),
    };
  });
  const { replicas = 0 } = (app.object as { spec?: { replicas?: number } }).spec ?? {};
  const missing = Math.max(0, Math.min(replicas - staying.length, MOST_ROWS - rows.length));
  const gaps = Array.from({ length: missing }, (): Row => ({ restarts: 0, getsRequests: false, trouble: 'missing' }));
  return { rows: [...rows, ...gaps], more: staying.length - pods.length };
}

/** What is measured beside each pod, from 0 to 1. Without a limit, CPU is a part of one core. */
export const GAUGES = {
  cpu: ({ cpuMillis, cpuLimit }: PodLoad): number => cpuMillis / (cpuLimit || 1000),
  throttling: throttledShareOf,
  memory: ({ memoryBytes, memoryLimit }: PodLoad): number => memoryBytes / (memoryLimit || Infinity),
  seats: ({ seats = 0 }: PodLoad): number => seats,
};

export type Gauge = keyof typeof GAUGES;

/** The one that is chosen, or else what the pods run out of. */
export function gaugeOf(sheet: Sheet, rows: readonly Row[]): Gauge {
  const chosen = sheet.choice('gauge') ?? '';
  if (Object.hasOwn(GAUGES, chosen)) return chosen as Gauge;
  const loads = rows.flatMap(({ load }) => load ?? []);
  if (rows.some(({ pod }) => pod?.spec.containers[0]?.name === 'kube-apiserver')) return 'seats';
  const hasRunOut = rows.some(({ pod }) =>
    pod?.status?.containerStatuses?.some(({ lastState }) => lastState?.terminated?.reason === 'OOMKilled'),
  );
  if (loads.some((one) => one.memoryLimit > 0 && (hasRunOut || GAUGES.memory(one) > 0.75))) return 'memory';
  const isBursty = (one: PodLoad): boolean => GAUGES.throttling(one) > 0.4 && GAUGES.cpu(one) < 0.5;
  return loads.length > 0 && loads.every(isBursty) ? 'throttling' : 'cpu';
}
