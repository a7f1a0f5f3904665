// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { callsThatLookHealthy, HueWatch, hueOf, namelessRows } from '../../testing/map/hues-and-names.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest } from '../../testing/scenes/random-apps.ts';
import { callsCutOff } from '../../ui/session/diagnosis/store.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import { appNames } from '../../ui/stage/band/names.ts';
import type { Focus } from '../kit/focus.ts';
import type { Size } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { mapAt } from './index.ts';

const DESK = { width: 1440, height: 748 };
/** A phone above its details, and a desk between the editor, the details and the terminal. */
const TIGHT = [
  { width: 388, height: 360 },
  { width: 660, height: 546 },
];

const BASE = createCluster({ seed: 1 });
BASE.apply(appManifest([{ name: 'shop', replicas: 1 }]));
BASE.advance(2_000);
BASE.apply(
  appManifest([
    { name: 'bike-web', replicas: 3, service: 'NodePort' },
    { name: 'bike-api', replicas: 3 },
    { name: 'bike-db', kind: 'StatefulSet', replicas: 1 },
  ]),
);
BASE.advance(30_000);

const RELEASE = 'kubectl set image deployment/bike-api main=nginx:1.28';
const TYPO = `kubectl patch service bike-api -p '{"spec":{"selector":{"app":"bike-apl"}}}'`;

const look = (watched: Watched, size: Size, focus: Focus = {}): Scene =>
  answered(mapAt('map'), watched, { staging: FREE_PLAY, isLive: true, hasControls: true, ...focus }, size);

function after(...commands: string[]): Watched {
  const watched = watch(BASE.fork());
  for (const command of commands) watched.cluster.run(command);
  watched.cluster.advance(30_000);
  return watched;
}

it('workloads and versions keep their hues while others come and go, and pipes and names have those of the pods', () => {
  const hueWatch = new HueWatch();
  let hues: Scene['hues'] = {};
  const check = (watched: Watched): void => {
    const scene = look(watched, DESK, { memory: { hues } });
    hues = scene.hues;
    expect(hueWatch.flawsOf(scene, watched)).toEqual([]);
    for (const name of ['bike-web', 'bike-api']) {
      const [pod, pipe] = [`Pod/default/${name}`, `pipe/Service/default/${name}`].map((start) =>
        hueOf(scene.boxes.find(({ id }) => id.startsWith(start))),
      );
      const [chip] = appNames(watched.state, [`Service/default/${name}`], { hues }, true);
      expect([pipe, chip?.colour]).toEqual([pod, `var(--app-${pod})`]);
    }
  };
  const watched = after();
  check(watched);
  for (const command of [
    RELEASE,
    'kubectl set image deployment/bike-web main=nginx:1.28',
    'kubectl delete deployment shop',
    'kubectl delete statefulset bike-db',
    'kubectl create deployment stock --image=nginx',
    'kubectl rollout undo deployment/bike-api',
  ]) {
    watched.cluster.run(command);
    watched.cluster.advance(20_000);
    check(watched);
  }
  check(after());
});

it('a call that cannot succeed is red, although no request comes as far', () => {
  const watched = after(TYPO, 'kubectl scale statefulset bike-db --replicas=0');
  const cutOff = callsCutOff(watched.cluster.diagnosis());
  expect(cutOff).toContain('Deployment/default/bike-api>Service/default/bike-db');
  const scene = look(watched, DESK, { cutOff });
  expect(scene.boxes.some(({ id }) => id.startsWith('call/Deployment/default/bike-api'))).toBe(true);
  expect(callsThatLookHealthy(scene, cutOff)).toEqual([]);
  expect(hueOf(scene.boxes.find(({ id }) => id === 'pipe/Service/default/bike-db'))).toBeUndefined();
  for (const size of TIGHT) {
    const tight = look(watched, size, { cutOff });
    expect(textOf(tight.boxes.filter(({ id }) => id === 'Service/default/bike-db'))).toContain('bike-db');
    expect(falseClaims(tight, watched)).toEqual([]);
  }
});

it.each(TIGHT)(
  'in $width × $height px, a workload keeps its name after a rollout, and so does its broken Service',
  (size) => {
    const watched = after('kubectl delete deployment,service shop', RELEASE);
    const before = look(watched, size);
    const wordsOf = ({ boxes }: Scene, start: string): string => textOf(boxes.filter(({ id }) => id.startsWith(start)));
    expect(wordsOf(before, 'word/Pod/default/bike-api')).toContain('bike-api');
    watched.cluster.run(TYPO);
    watched.cluster.advance(5_000);
    const scene = look(watched, size, { memory: { homes: before.homes } });
    expect(wordsOf(scene, 'Service/default/bike-api')).toContain('bike-api');
    expect([...namelessRows(scene, watched), ...falseClaims(scene, watched)]).toEqual([]);
  },
);
