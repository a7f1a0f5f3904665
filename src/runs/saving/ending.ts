import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { isSystemNamespace } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import type { LoadReport, Run } from '../../model/runs/run.ts';
import { isBundledConfigMap } from '../released/old-files.ts';

type Ending = NonNullable<Run['ending']>;

/** A link has little room. */
const MOST_ENTRIES = 100;
/** Saved runs have these counts, so the list must stay as it is. */
const COUNTED =
  'Deployment StatefulSet DaemonSet Job CronJob Service Ingress NetworkPolicy ConfigMap Secret PersistentVolumeClaim';

/**
 * What a reader would call the result of a run, in kubectl's words: `{ 'Pod web': '1 Pending, 2 Running' }`. It has
 * nothing that is drawn at random, and nothing of the cluster's own.
 */
export function endingOf(cluster: SimulatedCluster): Ending {
  const own = (kind: string): KubernetesObject[] =>
    cluster.list(kind).filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''));
  const states = new Map<string, Record<string, number>>();
  const count = (of: string, state = ''): void => {
    const counts = states.get(of) ?? {};
    counts[state] = (counts[state] ?? 0) + 1;
    states.set(of, counts);
  };
  for (const node of cluster.list('Node') as Node[]) count('Node', stateOfNode(node));
  for (const kind of COUNTED.split(' ')) for (const object of own(kind)) if (!isBundledConfigMap(object)) count(kind);
  for (const pod of own('Pod') as Pod[]) count(`Pod ${appOf(pod)}`, stateOfPod(pod));
  const entries = [...states].map(([of, counts]) => {
    const parts = Object.keys(counts)
      .sort()
      .map((state) => `${counts[state]} ${state}`.trim());
    return [of, parts.join(', ')] as const;
  });
  return Object.fromEntries(entries.sort(([one], [other]) => (one < other ? -1 : 1)).slice(0, MOST_ENTRIES));
}

function stateOfNode({ status }: Node): string {
  return status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') ? 'Ready' : 'NotReady';
}

/** A failing container goes round several states, and which one it is in at the end means nothing. */
function stateOfPod(pod: Pod): string {
  const { text, look } = podState(pod);
  if (text.endsWith('ErrImagePull')) return text.replace('ErrImagePull', 'ImagePullBackOff');
  const isRestarting = pod.status?.containerStatuses?.some(({ ready, restartCount }) => !ready && restartCount > 0);
  if (isRestarting && /Running|Error|Completed|OOMKilled/.test(text) && pod.status?.phase === 'Running')
    return 'CrashLoopBackOff';
  return look === 'not-ready' ? 'NotReady' : text;
}

function appOf(pod: Pod): string {
  const { namespace, name, generateName, labels } = pod.metadata;
  const owner = controllerOf(pod)?.name.replace(`-${labels?.['pod-template-hash']}`, '') ?? generateName ?? name;
  return namespace === 'default' ? owner : `${namespace}/${owner}`;
}

export function differencesOf(saved: Ending, cluster: SimulatedCluster): NonNullable<LoadReport['differences']> {
  const now = endingOf(cluster);
  // Beyond the end of a list that was cut, nothing is known.
  const lasts = [saved, now].flatMap((ending) =>
    Object.keys(ending)
      .sort()
      .slice(MOST_ENTRIES - 1, MOST_ENTRIES),
  );
  const names = [...new Set([...Object.keys(saved), ...Object.keys(now)])].filter((of) =>
    lasts.every((last) => of <= last),
  );
  return names.flatMap((of) => (saved[of] === now[of] ? [] : { of, was: saved[of], is: now[of] }));
}
