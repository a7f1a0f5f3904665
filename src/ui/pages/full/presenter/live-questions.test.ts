// @module-tag slow

/** Each "Try live" in the notes of the short lecture has the answer that the notes promise. */
import { beforeAll, expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import { createCluster, perform, type SimulatedCluster } from '../../../../engine/index.ts';
import { SEED } from '../../../../engine/testing/effort.ts';
import { answered, type WatchedCluster, watchCluster } from '../../../../headless/scene.ts';
import { shownAt } from '../../../../lessons/format/lesson.ts';
import { flawsInPlay, type Observer } from '../../../../lessons/prove/proof.ts';
import { ARCHITECTURE_PARTS, CHOSEN_PART } from '../../../../model/architecture.ts';
import { switchPower } from '../../../../scene/kit/sheet/acts.ts';
import { architectureView } from '../../../../scene/map/architecture/index.ts';
import { onWall } from '../../../lessons/guide/on-wall.ts';
import { DETOUR_ROOM } from './detour-picture.ts';
import type { Share } from './test-questions.ts';
import { outputOf, watchUsers, withUsers } from './test-users.ts';

const LECTURE = lessonAt('src/lessons/course/lectures/architecture-short.yaml');

/**
 * A click on the box with that id, seconds that pass with the share of the users who are served meanwhile, or a command
 * with what it prints. `type` is the command that the notes give, and `ask` one with which the test checks their answer.
 */
type Step =
  | { readonly click: string }
  | readonly [seconds: number, served?: Share]
  | { readonly type: RegExp }
  | { readonly ask: string; readonly prints: RegExp };

const PODS = 'kubectl get pods -l app=shop -o wide --no-headers';
const WORKER2 = 'kind-worker2';

const toggle = (part: string): Step => ({ click: `switch/${part}` });
const plug = (machine: string): Step => ({ click: `plug/${machine}` });
const pods = (count: number, containing: string): Step => ({
  ask: `${PODS} | grep -cE '${containing}'`,
  prints: new RegExp(`^${count}$`),
});
const node = (status: string): Step => ({ ask: `kubectl get node ${WORKER2}`, prints: new RegExp(` ${status} `) });

const QUESTIONS: Readonly<Record<string, readonly Step[]>> = {
  'The architecture of Kubernetes': [
    { type: /^(?!.*(kubelet|containerd)).*etcd.*apiserver.*controller-manager.*proxy.*scheduler/s },
  ],
  'You write down what you want': [{ type: /deployment.apps\/shop unchanged/ }, [10, 'all'], pods(2, 'shop')],
  'One command, from start to end': [
    { type: /image updated/ },
    [60, 'all'],
    pods(1, '(ErrImagePull|ImagePullBackOff).*kind-worker'),
    pods(2, 'Running'),
  ],
  'API server: one door': [{ type: /Forbidden/ }, [10, 'all'], pods(3, 'Running')],
  'Without the API server': [plug(WORKER2), [60, 'some'], [360], [60, 'some']],
  'etcd: the memory': [toggle('apiserver'), [3], toggle('apiserver'), [10], { type: / 3\/3 / }],
  'Without a majority': [
    toggle('etcd@kind-etcd'),
    [90, 'all'],
    pods(2, 'shop'),
    { ask: 'kubectl scale deployment shop --replicas=3', prints: /scaled/ },
    [30],
    pods(3, 'Running'),
  ],
  'Controller manager: the loop': [{ type: /deleted/ }, [40], pods(2, 'Running +0 +[34].s'), pods(2, 'shop')],
  'Without the controller manager': [toggle('controller-manager'), plug(WORKER2), [400], [60, 'some'], node('Ready')],
  'Scheduler: where does it fit?': [{ type: /updated/ }, [30], [30, 'all'], pods(2, 'Pending'), pods(3, 'Running')],
  'Without the scheduler': [pods(1, 'Pending'), toggle('scheduler'), [40, 'all'], pods(3, 'Running')],
  'Kubelet and runtime: a pod becomes a process': [toggle(`containerd@${WORKER2}`), [90, 'all'], node('NotReady')],
  'Without the kubelet': [
    toggle(`kubelet@${WORKER2}`),
    [30, 'all'],
    node('Ready'),
    pods(2, '1/1 +Running +0 '),
    { ask: 'kubectl get deployment shop', prints: / 2\/2 / },
  ],
  'kube-proxy: one address for many pods': [{ type: /selector updated/ }, [5], [20, 'none'], pods(3, '1/1 +Running')],
  'Without kube-proxy': [{ type: /deleted/ }, [30], [20, 'none'], pods(2, '1/1 +Running')],
  'Cloud controller manager: ordering from outside': [
    toggle('cloud-controller-manager'),
    { type: /exposed/ },
    [180, 'all'],
    { ask: 'kubectl get service second', prints: /<pending>/ },
    { ask: 'kubectl get service shop', prints: /LoadBalancer +[\d.]+ +[\d.]+ / },
  ],
  'A node dies': [plug(WORKER2), [120, 'all'], node('Ready'), pods(0, WORKER2), pods(2, 'Running')],
  'All eight parts': [
    ...['controller-manager', 'scheduler', 'cloud-controller-manager', 'apiserver'].map(toggle),
    ...['kind-control-plane', 'kind-etcd', 'kind-etcd2'].map((host) => toggle(`etcd@${host}`)),
    [120, 'all'],
    { ask: PODS, prints: /Unable to connect|refused|timeout/ },
  ],
};

/** The cluster at the end of each stop. */
const ends: SimulatedCluster[] = [];

beforeAll(() => {
  const cluster = createCluster({ ...LECTURE.cluster, seed: SEED, shortcuts: false });
  const observer: Observer = { onStop: () => ({ onEnd: () => void ends.push(cluster.fork()) }) };
  expect(flawsInPlay(LECTURE, cluster, [observer])).toEqual([]);
}, 300_000);

/** Does what the box with that id does in the picture of a detour. */
function click(watched: WatchedCluster, id: string): void {
  const { cluster, state } = watched;
  cluster.publish();
  const focus = { only: shownAt(LECTURE, 0), choices: { switches: 'on' } };
  const { action } = answered(architectureView, watched, focus, DETOUR_ROOM).boxes.find((box) => box.id === id) ?? {};
  const acts = action?.do === 'power' ? switchPower(state, action.machine) : action?.do === 'acts' ? action.acts : [];
  expect(acts, id).not.toEqual([]);
  for (const act of acts) perform(cluster, act);
}

it('the stops take 45 minutes, and every component has one', () => {
  expect(LECTURE.stops.reduce((sum, { minutes = 0 }) => sum + minutes, 0)).toBe(45);
  const chosen = LECTURE.stops.flatMap(({ choices }) => choices?.[CHOSEN_PART] ?? []);
  expect(new Set(chosen)).toEqual(new Set(ARCHITECTURE_PARTS));
});

it('the whole picture of every stop fits below the headline of a detour, with names of 20 px on the wall', () => {
  const staging = onWall();
  const focus = { only: shownAt(LECTURE, 0), staging, isLive: true };
  for (const cluster of ends) {
    const {
      width,
      height,
      boxes,
      zoom = 1,
    } = answered(architectureView, watchCluster(cluster.fork()), focus, DETOUR_ROOM);
    expect(width * zoom).toBeLessThanOrEqual(DETOUR_ROOM.width + 1);
    expect(height * zoom).toBeLessThanOrEqual(DETOUR_ROOM.height + 1);
    const texts = boxes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'text'));
    const names = texts.filter(({ text }) => /^(kube|cloud-|etcd|containerd)/.test(text));
    expect(names.length).toBeGreaterThan(8);
    // Present mode enlarges 12 px to 20.
    expect(Math.min(...names.map(({ size }) => size * zoom))).toBeGreaterThanOrEqual(12);
  }
});

it.each(LECTURE.stops.map((stop, index) => ({ ...stop, index })))(
  'the question of $name',
  ({ name, index, minutes, notes = '' }) => {
    const [, said, tried, question = ''] =
      /^Say \((\d) min\): .+\n\nMisconception: .+\n\nTry live \((\d) min\): (What if .+)$/.exec(notes) ?? [];
    expect(Number(said) + Number(tried)).toBe(minutes);
    const steps = QUESTIONS[name]!;
    const [, command] = /`(.+?)`/.exec(question) ?? [];
    expect(steps.some((step) => 'type' in step)).toBe(command !== undefined);
    expect(steps.some((step) => 'click' in step)).toBe(question.includes('click'));

    const cluster = withUsers(ends[index]!);
    const watched = watchCluster(cluster);
    for (const step of steps) {
      if ('click' in step) click(watched, step.click);
      else if ('type' in step) expect(outputOf(cluster, command!)).toMatch(step.type);
      else if ('ask' in step) expect(outputOf(cluster, step.ask).trim(), step.ask).toMatch(step.prints);
      else if (step[1] === undefined) cluster.advance(1_000 * step[0]);
      else expect(watchUsers(cluster, step[0]).counted).toBe(step[1]);
    }
  },
  60_000,
);
