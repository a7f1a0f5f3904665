/** What the health of the apps, the sentence at rest, the captions and the counters say, beside what the map draws at the same moment. */

import type { Claim } from '../../engine/testing/story-agreement.ts';
import { hasCondition } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { isSystemKey, keyOf } from '../../model/objects/keys.ts';
import type { Diagnosis, Finding, Symptom } from '../../model/protocol/diagnosis.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { unservedOf } from '../../model/traffic/tallies.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { calmOf, troubleOf } from '../../scene/health/at-rest.ts';
import { causeOf } from '../../scene/health/finding-text.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import type { Watched } from './clusters.ts';
import { textOf } from './flaws.ts';

interface DrawnPod {
  readonly key: string;
  readonly pod: Pod;
  /** The pod's own key, and those of the controllers above it. */
  readonly owners: readonly string[];
  readonly label: string;
  readonly isOff: boolean;
}

/** The share that the users' corner shows. The street says it only to a screen reader. */
export function percentOnMap({ boxes }: Scene): number | undefined {
  const users = boxes.filter(({ id }) => id === 'users');
  const [, percent] = /(\d+)\s?%/.exec(`${textOf(users)} ${users[0]?.label}`) ?? [];
  return percent === undefined ? undefined : Number(percent);
}

export function claimsOfHealth({ cluster, state }: Watched, scene: Scene): Claim[] {
  const apps = cluster.diagnosis();
  const lines = apps.findings.flatMap(({ symptoms }) => symptoms);
  const pods = drawnPods(state, scene);
  const ofUsers = lines.find(({ of }) => of === `users ${mainUsers(state.users)?.name}`)?.fact;
  const percent = ofUsers?.say === 'app-answers' ? ofUsers.percent : 100;
  const isMentioned = ({ owners }: DrawnPod): boolean => lines.some(({ of }) => owners.includes(of));
  const unmentioned = pods.filter((one) => (lacksSomething(one.pod) || seemsReady(one)) && !isMentioned(one));
  return [
    claim('the share of answered requests', percent, percentOnMap(scene) ?? 100),
    claim('stuck pods of healthy apps', '', unmentioned.map(({ key }) => key).join()),
    ...claimsAtRest(apps, pods, state, scene),
    ...claimsOfCounters(state, scene),
    ...claimsOfCaptions(state, pods),
    ...lines.flatMap((line) => claimsOfCount(line, pods)),
    ...apps.findings.flatMap((finding) => claimsOfCause(finding, pods)),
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

function claimsAtRest(apps: Diagnosis, pods: readonly DrawnPod[], state: Mirror, scene: Scene): Claim[] {
  const trouble = troubleOf(state.health, apps);
  const areFailing = (percentOnMap(scene) ?? 100) < 100;
  if (!trouble) return [claim(`trouble beside "${calmOf(apps).lead}"`, false, areFailing || pods.some(seemsReady))];
  const [first] = apps.findings;
  if (!areFailing || first === undefined) return [];
  return [
    claim('the reason at rest names the cause', true, trouble.rest.includes(causeOf(first))),
    claim(`failing users depend on ${first.subject}`, 'users', first.harm),
  ];
}

function claimsOfCounters(state: Mirror, scene: Scene): Claim[] {
  const users = mainUsers(state.users);
  if (users === undefined) return [];
  const failed = unservedOf(users.total);
  const charted = users.seconds.reduce((sum, second) => sum + unservedOf(second), 0);
  const isAllCharted = users.seconds.reduce((sum, { sent }) => sum + sent, 0) === users.total.sent;
  const [, drawn, when] =
    /([\d,]+)\sfailed\s(so\sfar|earlier)/.exec(textOf(scene.boxes.filter(({ id }) => id.startsWith('users')))) ?? [];
  const areFailing = (percentOnMap(scene) ?? 100) < 100;
  return [
    ...(drawn ? [claim('failed requests', users.unserved, drawn.replaceAll(',', ''))] : []),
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

function claimsOfCount({ of, fact: brief }: Symptom, pods: readonly DrawnPod[]): Claim[] {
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

/** What the map writes beside a pod with this cause. */
function wordsOnMap({ fact, subject }: Finding): string | undefined {
  switch (fact.say) {
    case 'request-too-large':
    case 'no-room':
      return fact.resource === 'cpu' ? 'too little CPU' : 'too little memory';
    case 'nodes-cordoned':
      return 'node is cordoned';
    case 'component-down':
      return subject.startsWith('scheduler@') ? 'no scheduler' : undefined;
    case 'image-unavailable':
      return fact.why === 'invalid' ? 'InvalidImageName' : 'ImagePull';
    default:
      return undefined;
  }
}

function claimsOfCause(finding: Finding, pods: readonly DrawnPod[]): Claim[] {
  const { fact, subject, pod } = finding;
  if (fact.say === 'pods-start') {
    const stuck = pods.filter(({ owners, label }) => owners.includes(subject) && label.includes('no scheduler'));
    return [claim(`pods of ${subject} that no scheduler will place`, 0, stuck.length)];
  }
  const { label } = pods.find(({ key }) => key === pod) ?? {};
  const words = wordsOnMap(finding);
  if (words === undefined || label === undefined) return [];
  return [claim(`the words at ${pod}`, words, label.includes(words) ? words : label)];
}
