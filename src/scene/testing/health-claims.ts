/** What the health of the apps, the sentence at rest, the captions and the counters say, beside what the map draws at the same moment. */
import type { Claim } from '../../engine/testing/story-agreement.ts';
import { type Apps, appsOf } from '../../health/apps/apps.ts';
import type { AppLine } from '../../health/apps/line.ts';
import { calmOf, troubleOf } from '../../health/at-rest.ts';
import type { Mirror } from '../../mirror/mirror.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { isSystemKey, keyOf } from '../../model/objects/keys.ts';
import { hasCondition } from '../../model/pods/pod-status.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { say } from '../../words/index.ts';
import type { Scene } from '../kit/scene.ts';
import { textOf } from './flaws.ts';

interface DrawnPod {
  readonly key: string;
  readonly pod: Pod;
  /** The pod's own key, and those of the controllers above it. */
  readonly owners: readonly string[];
  readonly label: string;
  readonly isOff: boolean;
}

/** The share that the users' corner shows, if it shows one. */
export function percentOnMap({ boxes }: Scene): number | undefined {
  const [, percent] = /(\d+)\s%\sserved/.exec(textOf(boxes.filter(({ id }) => id.startsWith('users')))) ?? [];
  return percent === undefined ? undefined : Number(percent);
}

export function claimsOfHealth(state: Mirror, scene: Scene): Claim[] {
  const apps = appsOf(state);
  const { lines } = apps;
  const pods = drawnPods(state, scene);
  const ofUsers = lines.find(({ of }) => of === `users ${mainUsers(state.users)?.name}`)?.brief;
  const percent = ofUsers?.say === 'app-answers' ? ofUsers.percent : 100;
  const isMentioned = ({ owners }: DrawnPod): boolean => lines.some(({ of }) => owners.includes(of));
  const unmentioned = pods.filter((one) => (lacksSomething(one.pod) || seemsReady(one)) && !isMentioned(one));
  return [
    claim('the share of answered requests', percent, percentOnMap(scene) ?? 100),
    claim('stuck pods of healthy apps', '', unmentioned.map(({ key }) => key).join()),
    ...claimsAtRest(apps, pods, state, scene),
    ...claimsOfCounters(state, scene),
    ...claimsOfCaptions(state, pods),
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
      .map((key) => {
        const pod = state.object<Pod>(key) as Pod;
        return {
          key,
          pod,
          owners: ownersOf(key),
          label,
          isOff: state.machine(pod.spec.nodeName ?? '')?.powered === false,
        };
      }),
  );
}

/** It should keep running, and the scheduler has refused it or a container of it has failed. */
const lacksSomething = ({ metadata, spec, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  spec.restartPolicy === 'Always' &&
  /Unschedulable|BackOff|ErrImagePull|InvalidImageName/.test(JSON.stringify(status));

const seemsReady = ({ pod, isOff }: DrawnPod): boolean =>
  isOff && hasCondition(pod, 'Ready') && !pod.metadata.deletionTimestamp;

function claimsAtRest(apps: Apps, pods: readonly DrawnPod[], state: Mirror, scene: Scene): Claim[] {
  const trouble = troubleOf(state.health, apps);
  const areFailing = (percentOnMap(scene) ?? 100) < 100;
  if (!trouble) return [claim(`trouble beside "${calmOf(apps).lead}"`, false, areFailing || pods.some(seemsReady))];
  const [first] = apps.lines;
  if (!areFailing || first === undefined) return [];
  const { service, served, calls = [] } = mainUsers(state.users) ?? {};
  const called = [service, served?.failingCall, ...calls.map(({ to }) => to)];
  return [
    claim('the reason at rest', trouble.rest, say(first.why)),
    claim(`failing users depend on ${first.of}`, true, !first.of.startsWith('Service/') || called.includes(first.of)),
  ];
}

function claimsOfCounters(state: Mirror, scene: Scene): Claim[] {
  const users = mainUsers(state.users);
  if (users === undefined) return [];
  const failed = unansweredOf(users.total);
  const charted = users.seconds.reduce((sum, second) => sum + unansweredOf(second), 0);
  const isAllCharted = users.seconds.reduce((sum, { sent }) => sum + sent, 0) === users.total.sent;
  const [, drawn, when] =
    /([\d,]+)\sfailed\s(so\sfar|earlier|or\swaiting)/.exec(
      textOf(scene.boxes.filter(({ id }) => id.startsWith('users'))),
    ) ?? [];
  const areFailing = (percentOnMap(scene) ?? 100) < 100 && users.served?.errorStatus === undefined;
  return [
    ...(drawn ? [claim('failed requests', failed, drawn.replaceAll(',', ''))] : []),
    ...(drawn ? [claim('the failures are over', when === 'earlier', (percentOnMap(scene) ?? 100) === 100)] : []),
    ...(isAllCharted ? [claim('failed requests in the chart', charted, failed)] : []),
    ...(areFailing ? [claim('some requests have failed', charted > 0, true)] : []),
  ];
}

function claimsOfCaptions({ captions }: Mirror, pods: readonly DrawnPod[]): Claim[] {
  return captions.flatMap(({ fact }) => {
    if (fact.say !== 'image-unpullable' && fact.say !== 'image-name-invalid') return [];
    const { label } =
      pods.find(({ pod }) => pod.metadata.name === fact.pod && pod.spec.containers[0]?.image === fact.image) ?? {};
    if (!label?.includes('Image')) return [];
    return [claim(`${fact.image} is invalid`, fact.say === 'image-name-invalid', label.includes('InvalidImageName'))];
  });
}

function claimsOfCount({ of, brief }: AppLine, pods: readonly DrawnPod[]): Claim[] {
  if (brief.say === 'app-unpowered')
    return [
      claim(
        `pods of ${of} without power`,
        brief.pods,
        pods.filter((one) => one.owners.includes(of) && seemsReady(one)).length,
      ),
    ];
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
  const { label = '' } = pods.find(({ key }) => key === to) ?? {};
  const saysOnMap = (words: string): Claim[] => [
    claim(`the words at ${to}`, words, label.includes(words) ? words : label),
  ];
  switch (why.say) {
    case 'pod-fits-nowhere':
      return saysOnMap(REFUSALS[why.refusals[0]?.because ?? ''] ?? '');
    case 'pods-left':
      return why.by === 'scheduling' ? saysOnMap('no scheduler') : [];
    case 'image-missing':
      return saysOnMap(why.isInvalid ? 'InvalidImageName' : 'ImagePull');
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
