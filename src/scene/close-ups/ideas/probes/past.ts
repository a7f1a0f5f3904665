/** What has happened to a container lately, from its runs and its probes. */
import type { Container, Pod, Probe } from '../../../../model/api/generated/types.ts';
import type { ContainerRun } from '../../../../model/pictures/containers.ts';
import type { ContainerDetails, ProbeCheck, ProbeType } from '../../../../model/protocol/node-details.ts';
import { containerName, statusOf } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';

export interface Past {
  readonly pod: Pod;
  readonly container: Container;
  readonly details: ContainerDetails | undefined;
  readonly runs: readonly ContainerRun[];
  /** Oldest first, also those of earlier runs. */
  readonly checks: readonly ProbeCheck[];
  readonly restarts: number;
  readonly isReady: boolean;
}

/** The pause between two runs. It has no `to` while it lasts. */
export interface Wait {
  readonly from: number;
  readonly to?: number;
  readonly seconds: number;
}

export const PROBE_TYPES: readonly ProbeType[] = ['startup', 'readiness', 'liveness'];

/** A restart without a back-off takes less. */
const LEAST_WAIT_SECONDS = 5;

export const probeOf = (container: Container, type: ProbeType): Probe | undefined => container[`${type}Probe`];

export const probesOf = (container: Container): Probe[] =>
  PROBE_TYPES.flatMap((type) => probeOf(container, type) ?? []);

export function pastOf(sheet: Sheet, pod: Pod, container: Container): Past {
  const name = containerName(pod, container);
  const details = sheet.questions.ask({ ask: 'podDetails', pod: name.pod, node: name.node })?.containers[
    container.name
  ];
  const status = statusOf(pod, container);
  return {
    pod,
    container,
    details,
    runs: sheet.ask('containerRuns', name) ?? [],
    checks: (details?.checks ?? []).toSorted((one, other) => one.at - other.at),
    restarts: status?.restartCount ?? 0,
    isReady: status?.ready === true,
  };
}

export const waitsOf = ({ runs, details }: Past): Wait[] =>
  runs.flatMap(({ end }, i) => {
    if (end === undefined) return [];
    const to = runs[i + 1]?.startedAt;
    const ms = to === undefined ? (details?.backOff?.of === 'restart' ? details.backOff.delayMs : 0) : to - end.at;
    const seconds = Math.round(ms / 1000);
    return seconds < LEAST_WAIT_SECONDS ? [] : { from: end.at, to, seconds };
  });

/** A check and the start of its run are timed apart, so the first check can seem this much earlier. */
const EARLY_MS = 500;

/** The index of the run that a check belongs to. */
export const runOf = ({ runs }: Past, { at, isDecisive }: ProbeCheck): number =>
  runs.findLastIndex(({ startedAt }) => (isDecisive ? at > startedAt : at >= startedAt - EARLY_MS));

/** The checks of one of its runs, by default the latest. */
export const checksOf = (past: Past, run = past.runs.length - 1): ProbeCheck[] =>
  past.checks.filter((one) => runOf(past, one) === run);

/** How many checks of this type have failed in the latest run since one has passed. */
export function failuresOf(past: Past, type: ProbeType): number {
  const own = checksOf(past).filter((one) => one.type === type);
  return own.length - 1 - own.findLastIndex(({ hasPassed }) => hasPassed);
}

/** Its startup probe has not passed yet, so the other probes do not run. */
export const isStarting = ({ pod, container }: Past): boolean =>
  container.startupProbe !== undefined && statusOf(pod, container)?.started !== true;

/** The last run that has ended failed every check, and its liveness probe killed it as early as it could. */
export function wasKilledStarting(past: Past): boolean {
  const last = past.runs.findLastIndex(({ end }) => end !== undefined);
  const run = past.runs[last];
  const checks = checksOf(past, last);
  const kill = checks.find(({ type, isDecisive }) => isDecisive && type === 'liveness');
  if (run === undefined || kill === undefined || checks.some(({ hasPassed }) => hasPassed)) return false;
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = past.container.livenessProbe ?? {};
  return kill.at - run.startedAt <= 1000 * (initialDelaySeconds + periodSeconds * (failureThreshold + 1));
}
