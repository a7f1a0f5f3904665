// @module-tag slow

/** At the stops of both lectures, a detour keeps a picture only if that shows what happens, and keeps every colour. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import type { SimulatedCluster } from '../../../../engine/cluster.ts';
import { Lookahead, perform } from '../../../../engine/index.ts';
import { bySuite, SEED } from '../../../../engine/testing/effort.ts';
import { answered, watchCluster } from '../../../../headless/scene.ts';
import { type Lesson, shownAt } from '../../../../lessons/format/lesson.ts';
import { hasPicture } from '../../../../lessons/format/stop-kinds.ts';
import { clusterFor, flawsInPlay, type Observer } from '../../../../lessons/prove/proof.ts';
import { viewOfStop } from '../../../../lessons/walk/visits.ts';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import type { Answer } from '../../../../model/protocol/answer.ts';
import type { Fault } from '../../../../model/state/faults.ts';
import { divided } from '../../../../scene/health/answer-lead.ts';
import type { AnswerLine } from '../../../../scene/health/what-is-said.ts';
import { Apps } from '../../../../scene/kit/apps.ts';
import { PictureWatch } from '../../../../scene/kit/can-show.ts';
import type { Focus } from '../../../../scene/kit/focus.ts';
import type { Mark, Scene } from '../../../../scene/kit/scene.ts';
import { GLYPHS } from '../../../../scene/kit/sheet/glyphs.ts';
import { loadView } from '../../../../scene/views.ts';
import { textOf } from '../../../../testing/scenes/flaws.ts';
import { onWall } from '../../../lessons/guide/on-wall.ts';
import { PLAIN_CLUSTER } from '../../../lessons/player/stop-view.ts';
import { linesOf } from '../../../session/narration/answer-lines.ts';
import { DETOUR_ROOM } from './detour-picture.ts';

interface PlayedStop {
  readonly name: string;
  readonly address: string;
  readonly focus: Focus;
  readonly cluster: SimulatedCluster;
}

/** Each stop that has a picture, as it is at its end. */
function stopsOf(lesson: Lesson): PlayedStop[] {
  const cluster = clusterFor(lesson);
  const played: PlayedStop[] = [];
  const observer: Observer = {
    onStop: (index, { stop, names }) => ({
      onEnd() {
        const address = viewOfStop(lesson, index, names);
        const focus = { only: shownAt(lesson, index), choices: stop.choices };
        if (address && hasPicture(stop)) played.push({ name: stop.name, address, focus, cluster: cluster.fork() });
      },
    }),
  };
  expect(flawsInPlay(lesson, cluster, [observer])).toEqual([]);
  return played;
}

const inject = (fault: Fault): Act => ({ act: 'inject', fault });
const appOf = ({ metadata }: Pod): string => metadata.labels?.app ?? '';

/** What students ask about a pod, its app and its node. */
const QUESTIONS = {
  read: () => 'kubectl get pods',
  scale: (pod) => `kubectl scale deployment ${appOf(pod)} --replicas=5`,
  typo: (pod) => `kubectl set image deployment ${appOf(pod)} *=orrery/shop:9.9`,
  deletePod: (pod) => `kubectl delete pod ${pod.metadata.name}`,
  relabel: (pod) => `kubectl label pod ${pod.metadata.name} app=debug --overwrite`,
  deleteSet: (pod) => `kubectl delete replicaset ${pod.metadata.ownerReferences?.[0]?.name}`,
  deleteApp: (pod) => `kubectl delete deployment ${appOf(pod)}`,
  otherApp: () => 'kubectl create deployment web --image=nginx',
  crash: (pod) => inject({ kind: 'container-crash', target: `default/${pod.metadata.name}` }),
  power: (pod) => inject({ kind: 'node-power-off', target: pod.spec.nodeName ?? '' }),
  scheduler: () => inject({ kind: 'component-crash', target: 'scheduler', stay: true }),
} satisfies Record<string, (pod: Pod) => string | Act>;

type Question = keyof typeof QUESTIONS;

const ALL = Object.keys(QUESTIONS) as Question[];

function answerTo(cluster: SimulatedCluster, step: string | Act): Answer {
  const work = cluster.answerTo([step]);
  for (let next = work.next(); ; next = work.next()) if (next.done) return next.value;
}

const podsOf = (cluster: SimulatedCluster): Pod[] =>
  (cluster.list('Pod', 'default') as Pod[]).filter(
    (pod) => appOf(pod) && pod.metadata.ownerReferences && pod.status?.phase === 'Running',
  );

interface Outcome {
  readonly pod: Pod;
  readonly isKept: boolean;
  /** The stop's picture before the action, and after each step. */
  readonly scenes: readonly Scene[];
  readonly hasChanged: boolean;
}

/** An answer leads with a headline. */
function expectHeadline(lines: readonly AnswerLine[]): void {
  const { label, text } = divided(lines).headline;
  expect(label).toBe('');
  expect(text).toMatch(/^(\S+ ){0,13}\S+$/);
}

/** Tells the story step by step. At each step it checks the colours, and the Services on the map. */
async function ask(stop: PlayedStop, question: Question, place = 0): Promise<Outcome> {
  const watched = watchCluster(stop.cluster.fork());
  const { cluster, state } = watched;
  const pods = podsOf(cluster);
  const pod = pods[place % pods.length]!;
  const step = QUESTIONS[question](pod);
  const [picture, map] = await Promise.all([loadView(stop.address), loadView('map')]);
  const first = new Apps(state);
  const memory = { colours: first.colours };
  const focus = { ...stop.focus, staging: onWall([], { secrets: { before: cluster.now } }), memory };
  const colours = new Map(pods.map((one) => [keyIn(one), first.ofPod(one)?.colour]));
  const pictureWatch = new PictureWatch();
  const scenes = [answered(picture, watched, focus, DETOUR_ROOM)];
  let isKept = pictureWatch.canShow(scenes[0]!, state, { steps: [], lines: [] });

  const answer = answerTo(cluster, step);
  const lines = linesOf(answer);
  expectHeadline(lines);
  perform(cluster, typeof step === 'string' ? { act: 'type', terminal: '1', text: `${step}\n` } : step);
  const look = new Lookahead(cluster.fork(), 'gist', Number.POSITIVE_INFINITY, true);
  while (!look.goOn(() => false));
  for (const now of [...look.beats.map(({ to }) => to), Math.max(look.endsAt, ...lines.map(({ at }) => at))]) {
    cluster.advanceTo(Math.max(now, cluster.now));
    cluster.publish();
    const scene = answered(picture, watched, focus, DETOUR_ROOM);
    const account = { steps: look.beats.filter(({ from }) => from <= now), lines: lines.filter(({ at }) => at <= now) };
    isKept &&= pictureWatch.canShow(scene, state, account);
    scenes.push(scene);
    const apps = new Apps(state, undefined, memory);
    for (const [key, colour] of colours) if (state.object(key)) expect(apps.of(key)?.colour, key).toBe(colour);
    if (question !== 'deleteSet') continue;
    const services = answered(map, watched, { staging: onWall(), memory }, DETOUR_ROOM).boxes.filter(({ id }) =>
      /^Service\/.*#/.test(id),
    );
    expect(services.map(({ id }) => id)).toEqual([]);
  }
  return { pod, isKept, scenes, hasChanged: look.beats.some(({ actor }) => actor === 'user') };
}

const has = ({ boxes }: Scene, key: string): boolean =>
  boxes.some(({ id, selects }) => id === key || (selects?.type === 'object' && selects.key === key));

const lookOf = ({ boxes }: Scene): string => JSON.stringify(boxes.map(({ marks }) => marks));

async function expectFitting(stop: PlayedStop, question: Question, place: number): Promise<void> {
  const { pod, isKept, scenes, hasChanged } = await ask(stop, question, place);
  const what = `${question} of ${pod.metadata.name} on "${stop.name}"`;
  const [first] = scenes as [Scene];
  if (question === 'read') expect(isKept, what).toBe(!has(first, 'lack'));
  if (!isKept || !hasChanged || question === 'read') return;
  expect(new Set(scenes.map(lookOf)).size, `${what} is not seen`).toBeGreaterThan(1);
  if (question === 'power') expect(has(first, `Node//${pod.spec.nodeName}`), what).toBe(true);
  if (question === 'scheduler') expect(has(first, 'scheduler'), what).toBe(true);
}

const LECTURE = lessonAt('src/lessons/course/lectures/architecture.yaml');
const LAB = lessonAt('src/lessons/course/lectures/architecture-lab.yaml');
const CHAIN = 'A chain of controllers';

const only = (...names: string[]): Lesson => ({
  ...LECTURE,
  stops: LECTURE.stops.filter(({ name }) => names.includes(name)),
});

describe('the tree of owners', () => {
  let chain: PlayedStop | undefined;
  const stop = (): PlayedStop => {
    chain ??= stopsOf(only(CHAIN))[0]!;
    return chain;
  };

  it.each<[Question, boolean, RegExp]>([
    ['scale', true, /wants 5 pods/],
    ['relabel', true, /no owner/],
    ['deleteSet', true, /no owner/],
    ['deleteApp', false, /shop/],
    ['otherApp', false, /shop/],
    ['scheduler', false, /shop/],
  ])(
    'after %s it is kept: %s',
    async (question, isKept, words) => {
      const outcome = await ask(stop(), question);
      expect(outcome.isKept).toBe(isKept);
      expect(outcome.scenes.map(({ boxes }) => textOf(boxes)).join()).toMatch(words);
    },
    60_000,
  );

  it('marks the pod whose container has crashed, and no other', async () => {
    const { pod, isKept, scenes } = await ask(stop(), 'crash');
    const isSign = (mark: Mark): boolean => mark.type === 'glyph' && mark.d === GLYPHS.rotateCw;
    const marked = scenes.at(-1)!.boxes.filter(({ marks }) => marks.some(isSign));
    expect([isKept, marked.map(({ id }) => id)]).toEqual([true, [`restarts/${keyIn(pod)}`]]);
  }, 60_000);
});

describe.each<[string, RegExp]>([
  ['A pod is deleted', /no owner/],
  ['kube-proxy: one address for many pods', /no rule/],
])('the stop "%s"', (name, ofReleased) => {
  let own: PlayedStop | undefined;
  const stop = (): PlayedStop => {
    own ??= stopsOf(only(name))[0]!;
    return own;
  };

  it('keeps its picture for a pod that is relabelled and for a deleted ReplicaSet', async () => {
    const { isKept, scenes } = await ask(stop(), 'relabel');
    expect(isKept).toBe(true);
    expect(textOf(scenes.at(-1)!.boxes)).toMatch(ofReleased);
    expect((await ask(stop(), 'deleteSet')).isKept).toBe(true);
  }, 120_000);

  it.each(bySuite<Question[]>({ ci: ['power'], long: ALL }))(
    'does not need the map for %s',
    async (question) => {
      const { address, ...focus } = PLAIN_CLUSTER;
      expect((await ask({ ...stop(), address, focus }, question)).isKept).toBe(true);
    },
    120_000,
  );
});

it.each(
  bySuite({
    ci: [only('Controller manager: the loop', 'kube-proxy: one address for many pods')],
    long: [LECTURE, LAB],
  }),
)(
  'a picture of "$title" is kept only if it shows what happens',
  async (lesson) => {
    const stops = stopsOf(lesson).filter(({ cluster }) => podsOf(cluster).length > 0);
    expect(stops.length).toBeGreaterThan(1);
    for (const [index, stop] of stops.entries()) {
      const questions = fc.sample(fc.tuple(fc.constantFrom(...ALL), fc.nat(2)), { seed: SEED + index, numRuns: 2 });
      for (const [question, place] of questions) await expectFitting(stop, question, place);
    }
  },
  900_000,
);
