/** What the health of the apps says, beside what the map draws at the same moment. */
import type { Claim } from '../../engine/testing/story-agreement.ts';
import type { Mirror } from '../../mirror/mirror.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { isSystemKey, keyOf } from '../../model/objects/keys.ts';
import { hasCondition } from '../../model/pods/pod-status.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { appsOf } from '../../ui/features/health/apps/apps.ts';
import type { AppLine } from '../../ui/features/health/apps/line.ts';
import type { Scene } from '../kit/scene.ts';
import { textOf } from './flaws.ts';

interface DrawnPod {
  readonly key: string;
  readonly pod: Pod;
  /** The pod's own key, and those of the controllers above it. */
  readonly owners: readonly string[];
  readonly label: string;
}

/** The share that the users' corner shows, if it shows one. */
export function percentOnMap({ boxes }: Scene): number | undefined {
  const [, percent] = /(\d+)\s%\sserved/.exec(textOf(boxes.filter(({ id }) => id.startsWith('users')))) ?? [];
  return percent === undefined ? undefined : Number(percent);
}

export function claimsOfHealth(state: Mirror, scene: Scene): Claim[] {
  const { lines } = appsOf(state);
  const pods = drawnPods(state, scene);
  const ofUsers = lines.find(({ of }) => of === `users ${mainUsers(state.users)?.name}`)?.brief;
  const percent = ofUsers?.say === 'app-answers' ? ofUsers.percent : 100;
  const isMentioned = ({ owners }: DrawnPod): boolean => lines.some(({ of }) => owners.includes(of));
  const unmentioned = pods.filter((one) => lacksSomething(one.pod) && !isMentioned(one));
  return [
    claim('the share of answered requests', percent, percentOnMap(scene) ?? 100),
    claim('stuck pods of healthy apps', '', unmentioned.map(({ key }) => key).join()),
    ...lines.flatMap((line) => [...claimsOfCount(line, pods), ...claimsOfCause(line, pods, state)]),
  ];
}

const claim = (what: string, said: unknown, found: unknown): Claim => [`${what}: ${said}`, `${what}: ${found}`];

function drawnPods(state: Mirror, { boxes }: Scene): DrawnPod[] {
  const ownersOf = (key: string): string[] => {
    const object = state.object(key);
    const owner = object && controllerOf(object);
    return owner ? [key, ...ownersOf(keyOf(owner.kind, object.metadata.namespace, owner.name))] : [key];
  };
  return boxes.flatMap(({ pods = [], label = '' }) =>
    pods
      .filter((key) => !isSystemKey(key))
      .map((key) => ({ key, pod: state.object<Pod>(key) as Pod, owners: ownersOf(key), label })),
  );
}

/** It should keep running, and the scheduler has refused it or a container of it has failed. */
const lacksSomething = ({ metadata, spec, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  spec.restartPolicy === 'Always' &&
  /Unschedulable|BackOff|ErrImagePull/.test(JSON.stringify(status));

function claimsOfCount({ of, brief }: AppLine, pods: readonly DrawnPod[]): Claim[] {
  if (brief.say !== 'app-starts' && brief.say !== 'app-waits' && brief.say !== 'app-short') return [];
  const ready = pods.filter(
    ({ owners, pod }) => owners.includes(of) && hasCondition(pod, 'Ready') && !pod.metadata.deletionTimestamp,
  );
  return [claim(`ready pods of ${of}`, brief.ready, ready.length)];
}

/** What the map writes beside a pod that most nodes have refused for this reason. */
const REFUSALS: Readonly<Partial<Record<string, string>>> = {
  cpu: 'too little CPU',
  memory: 'too little memory',
  taint: 'untolerated taint',
  cordoned: 'node is cordoned',
  volume: 'volume',
};

function claimsOfCause({ of, to, why }: AppLine, pods: readonly DrawnPod[], state: Mirror): Claim[] {
  const label = pods.find(({ key }) => key === to)?.label ?? '';
  const saysOnMap = (words: string): Claim[] => [
    claim(`the words at ${to}`, words, label.includes(words) ? words : label),
  ];
  switch (why.say) {
    case 'pod-fits-nowhere':
      return saysOnMap(REFUSALS[why.refusals[0]?.because ?? ''] ?? '');
    case 'pods-left':
      return why.by === 'scheduling' ? saysOnMap('no scheduler') : [];
    case 'image-missing':
      return saysOnMap('Image');
    case 'node-unheard': {
      const ready = state.object<Node>(`Node//${why.node}`)?.status?.conditions?.find(({ type }) => type === 'Ready');
      return [claim(`${why.node} is ready`, false, ready?.status === 'True')];
    }
    case 'pods-start': {
      const stuck = pods.filter(({ owners, label }) => owners.includes(of) && label.includes('no scheduler'));
      return [claim(`pods of ${of} that no scheduler will place`, 0, stuck.length)];
    }
    default:
      return [];
  }
}
