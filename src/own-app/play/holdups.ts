/** What keeps the new pod of a workload from starting. Once it has started, the end of a run no longer shows that. */
import { hasCondition } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import type { Cause, Holdup } from '../../model/drill/rows.ts';
import { podState } from '../../model/pods/pod-status.ts';

/** An ordinary start passes through the same states, but sooner. */
const LEAST_SECONDS = 30;
const DEFAULT_TOLERATION_SECONDS = 300;

export function holdupOf(pod: Pod): Holdup | undefined {
  if (isBeingDeleted(pod)) return undefined;
  if (pod.spec.nodeName === undefined) return 'node';
  const { text, restarts } = podState(pod);
  const isMounted = hasCondition(pod, 'PodReadyToStartContainers');
  if (!isMounted) return 'mount';
  if (text.startsWith('Init:')) return 'init';
  if (restarts > 0 || /CrashLoop|^Error/.test(text)) return 'crash';
  return text === 'Running' ? 'probe' : undefined;
}

/** The longest of them, given in milliseconds, unless it is part of an ordinary start. */
export function longestOf(holdups: ReadonlyMap<Holdup, number> = new Map()): Cause['heldUp'] {
  const [longest] = [...holdups].sort((a, b) => b[1] - a[1]);
  const seconds = Math.round((longest?.[1] ?? 0) / 1000);
  return longest && seconds >= LEAST_SECONDS ? { by: longest[0], seconds } : undefined;
}

/** How long a pod stays on a dead node, unless that is the default. */
export function tolerationOf(pod: Pod | undefined): Pick<Cause, 'field' | 'tolerationSeconds'> | undefined {
  const found = pod?.spec.tolerations?.find(
    ({ key, effect }) => (!key || key === 'node.kubernetes.io/unreachable') && (!effect || effect === 'NoExecute'),
  );
  if (found === undefined) return undefined;
  if (found.tolerationSeconds === DEFAULT_TOLERATION_SECONDS) return {};
  const { tolerationSeconds } = found;
  return tolerationSeconds === undefined ? { field: 'tolerations' } : { tolerationSeconds };
}
