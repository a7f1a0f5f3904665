// @module-tag slow

/** The users' faces, their speech, the percentage, the total and the timeline agree, and say what happens to requests. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../engine/index.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { answered } from '../../headless/scene.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { isFailingNow, unservedBy, unservedOf } from '../../model/traffic/tallies.ts';
import { type UsersView, WITH_CALLS } from '../../model/views/users.ts';
import '../../words/index.ts';
import { besideTask } from '../../lessons/format/stop-picture.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { percentOnMap } from '../../testing/scenes/health-claims.ts';
import { appManifest, denyAll } from '../../testing/scenes/random-apps.ts';
import { BAD } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import type { Scene } from '../kit/scene.ts';
import { pictureView } from '../kit/sheet/frame.ts';
import { illustration } from '../kit/staging.ts';
import { mapAt } from './index.ts';
import { picture } from './lesson/picture.ts';

const SIZE = { width: 1176, height: 692 };
/** The customers speak only where the street has room for its scenery. */
const TALL = { width: 1200, height: 1300 };
const LESSON = pictureView(picture, '');
const BESIDE_TASK: Focus = {
  staging: besideTask(),
  only: ['workers', 'users'],
};

const INGRESS = 'kubectl create ingress web --class=nginx --rule=/*=web:80';

function serving(hasIngress: boolean, perSecond: number): Watched {
  const cluster = createCluster({ seed: 1, workers: 2 });
  cluster.apply(appManifest([{ name: 'web', service: 'NodePort' }, { name: 'api' }, { name: 'db', replicas: 1 }]));
  if (hasIngress) {
    cluster.apply(ingressNginx('kind', {}));
    cluster.advance(60_000);
    cluster.run(INGRESS);
  }
  cluster.advance(30_000);
  const to = hasIngress ? 'Service/ingress-nginx/ingress-nginx-controller' : 'Service/default/web';
  cluster.ask({ to, via: '*', perSecond, ...WITH_CALLS });
  cluster.advance(3_000);
  return watch(cluster);
}

type Move = (cluster: SimulatedCluster) => unknown;
const typing =
  (command: string): Move =>
  (cluster) =>
    expect(cluster.run(command).status).toBe(0);
const isolating = (app: string): [Move, Move] => [
  (cluster) => cluster.apply(denyAll(app, { app })),
  typing(`kubectl delete networkpolicy isolate-${app}`),
];
const setting = (url: string): Move => typing(`kubectl set env deployment/api NEXT_URL=${url}`);
const routing = (path: string): Move =>
  typing(
    `kubectl patch ingress web --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"${path}"}]'`,
  );

/** Each makes every request fail, until its second move undoes it. */
const OUTAGES = {
  frontPolicy: isolating('web'),
  databasePolicy: isolating('db'),
  noDatabase: [typing('kubectl scale deployment db --replicas=0'), typing('kubectl scale deployment db --replicas=1')],
  noService: [typing('kubectl delete service db'), typing('kubectl expose deployment db --port=80')],
  typo: [setting('http://bd:80'), setting('http://db:80')],
  wrongPort: [setting('http://db:81'), setting('http://db:80')],
  wrongPath: [routing('/shop'), routing('/')],
} satisfies Record<string, [Move, Move]>;

const wordsIn = ({ boxes }: Scene, id: string): string =>
  textOf(boxes.filter((box) => box.id === id)).replaceAll('\u00a0', ' ');

/** Checks one moment, and returns the total of failures that is drawn. */
function check(watched: Watched): number {
  const { state } = watched;
  const users = state.users[0] as UsersView;
  const map = answered(mapAt('machines'), watched, { hasControls: true }, SIZE);
  const street = answered(LESSON, watched, BESIDE_TASK, TALL);
  const percent = percentOnMap(map);
  if (percent === undefined) return users.unserved;
  expect(percent).toBe(users.served?.percent);
  for (const { boxes } of [map, street]) {
    const marks = boxes.find(({ id }) => id === 'users')?.marks ?? [];
    const sad = marks.filter((mark) => 'd' in mark && 'fill' in mark && mark.fill === BAD).length;
    expect([sad > 0, sad === 3]).toEqual([percent < 100, percent === 0]);
  }
  const voice = wordsIn(street, 'voice');
  if (voice !== '') voices.add(voice);
  if (voice.includes('Thank you')) expect([percent, isFailingNow(users)]).toEqual([100, false]);
  else expect(voice !== '').toBe(percent < 100 && isFailingNow(users));
  const [, failed] = /(\d+) failed/.exec(wordsIn(map, 'users')) ?? [];
  if (failed !== undefined) expect(Number(failed)).toBe(users.unserved);
  expect(users.unserved).toBeLessThanOrEqual(unservedOf(users.total));
  const whole = users.seconds.filter(({ at }) => at + 1_000 <= state.now && at >= users.since);
  const colours = whole.map(({ at }) => state.record.requests?.findLast(({ from }) => from <= at)?.isBad);
  expect(colours).toEqual(whole.map((second) => unservedOf(second) > 0));
  if (percent < 100) expect(users.seconds.some((second) => unservedOf(second) > 0)).toBe(true);
  return users.unserved;
}

const voices = new Set<string>();

it('agree at every moment of random outages, and show each of them', () => {
  const anyOutage = fc.record({
    name: fc.constantFrom(...(Object.keys(OUTAGES) as (keyof typeof OUTAGES)[])),
    // A short one ends while lost requests are still being sent again.
    seconds: fc.constantFrom(2, 14),
  });
  const anyOutages = fc.array(anyOutage, { minLength: 1, maxLength: 3 });
  const property = fc.property(fc.boolean(), fc.constantFrom(3, 10), anyOutages, (isRouted, perSecond, outages) => {
    const watched = serving(isRouted || outages.some(({ name }) => name === 'wrongPath'), perSecond);
    const { cluster, state } = watched;
    let total = 0;
    const percentAfter = (seconds: number): number | undefined => {
      for (let ms = 0; ms < seconds * 1_000; ms += 700) {
        cluster.advance(700);
        expect(check(watched)).toBeGreaterThanOrEqual(total);
        total = state.users[0]?.unserved ?? 0;
      }
      return state.users[0]?.served?.percent;
    };
    for (const { name, seconds } of outages) {
      const [begin, end] = OUTAGES[name];
      begin(cluster);
      const percent = percentAfter(seconds);
      if (seconds > 10) expect(percent).toBe(0);
      end(cluster);
      expect(percentAfter(20)).toBe(100);
      expect(total).toBe(unservedOf((state.users[0] as UsersView).total));
    }
  });
  const examples: [boolean, number, { name: keyof typeof OUTAGES; seconds: number }[]][] = [
    [
      true,
      3,
      [
        { name: 'frontPolicy', seconds: 14 },
        { name: 'wrongPath', seconds: 14 },
      ],
    ],
  ];
  fc.assert(property, { seed: SEED, numRuns: bySuite({ ci: 1, long: 10 }), examples, endOnFailure: true });
  expect([...voices]).toEqual(expect.arrayContaining(['Hello? Anybody there?', 'At last! Thank you!']));
});

const retargeting = (port: number): Move =>
  typing(
    `kubectl patch service db --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":${port}}]'`,
  );
const selecting = (app: string): Move => typing(`kubectl set selector service db app=${app}`);
const CLOSURES = {
  ...OUTAGES,
  targetPort: [retargeting(8080), retargeting(80)],
  selector: [selecting('bd'), selecting('db')],
} satisfies Record<string, [Move, Move]>;

it.each(['targetPort', 'selector', 'noService', 'noDatabase', 'databasePolicy', 'frontPolicy'] as const)(
  'wherever the clock is paused, a call that cannot work never stands beside a full share: %s',
  (name) => {
    const watched = serving(false, 3);
    const { cluster, state } = watched;
    CLOSURES[name][0](cluster);
    for (let ms = 0; ms < 3_000; ms += 100) {
      cluster.publish();
      const isCallBroken = cluster
        .diagnosis()
        .findings.some(({ symptoms }) => symptoms.some(({ of }) => of.includes('>')));
      const map = answered(mapAt('machines'), watched, { hasControls: true }, SIZE);
      if (isCallBroken) expect(percentOnMap(map), `after ${ms} ms`).not.toBe(100);
      cluster.advance(100);
    }
    expect(state.users[0]?.served?.percent).toBeLessThan(100);
  },
);

it('a harmless change leaves the share as it is', () => {
  const { cluster, state } = serving(true, 3);
  cluster.run('kubectl scale deployment db --replicas=2');
  for (let ms = 0; ms < 3_000; ms += 100) {
    cluster.advance(100);
    cluster.publish();
    expect(state.users[0]?.served).toEqual({ percent: 100 });
  }
});

it('a call that has never worked is named beside the share, and one click makes requests depend on it', () => {
  const watched = serving(false, 3);
  watched.cluster.run('kubectl set env deployment/web ADS_SERVER=ads');
  watched.cluster.advance(30_000);
  const scene = answered(mapAt('machines'), watched, { hasControls: true }, SIZE);
  expect(wordsIn(scene, 'users/assumption')).toBe('if ads is optional');
  expect(scene.boxes.find(({ id }) => id === 'users/assumption')?.action).toEqual({
    do: 'switch-calls',
    ids: ['Deployment/default/web>Service/default/ads'],
    isOn: true,
  });
  expect(flawsOf(scene)).toEqual([]);
  watched.cluster.run('kubectl set env deployment/web ADS_SERVER=shoppingassistantservice');
  watched.cluster.advance(30_000);
  // A total of failures would take the second line.
  watched.cluster.ask({ to: 'Service/default/web', ...WITH_CALLS });
  watched.cluster.advance(3_000);
  const long = answered(mapAt('machines'), watched, { hasControls: true }, SIZE);
  expect(wordsIn(long, 'users/assumption')).toBe('if shoppingassist… is optional');
  expect(flawsOf(long)).toEqual([]);
  expect(wordsIn(answered(LESSON, watched, BESIDE_TASK, TALL), 'users/verdict')).toContain('if shopping');
});

it('a detour counts only its own failures', () => {
  const watched = serving(false, 3);
  const { cluster, state } = watched;
  const [begin, end] = OUTAGES.noDatabase;
  begin(cluster);
  cluster.advance(10_000);
  end(cluster);
  cluster.advance(20_000);
  const baseline = { faults: [], etcdRevision: state.etcdRevision, unserved: unservedBy(state.users) };
  const said = (focus: Focus): string => wordsIn(answered(mapAt('machines'), watched, focus, SIZE), 'users');
  expect(said({})).toMatch(/failed earlier/);
  expect(said({ staging: illustration(['*']), memory: { baseline } })).toBe('100 % served');
});
