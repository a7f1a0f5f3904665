/** What the map calls pods and Services, and what it says that they are doing. */
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { manifestsOf, type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import '../../words/index.ts';
import type { Size } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { mapAt } from './index.ts';

const DESK = { width: 1440, height: 540 };
const LOW = { width: 1280, height: 376 };

const podOf = (name: string, container: object = {}, labels: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels },
  spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }] },
});

function running(...objects: object[]): Watched {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(objects);
  watched.cluster.advance(20_000);
  return watched;
}

/** Two Deployments, of which `shop` has users, and these pods. */
function crowded(...pods: object[]): Watched {
  const watched = running(...['shop', 'web'].flatMap((name) => manifestsOf({ name, replicas: 3 })));
  watched.cluster.apply(pods);
  watched.cluster.ask({ to: 'Service/default/shop', perSecond: 2 });
  watched.cluster.advance(10_000);
  return watched;
}

function look(watched: Watched, room: Size): Scene {
  const scene = answered(mapAt('map'), watched, { staging: FREE_PLAY, hasControls: true, isLive: true }, room);
  expect(falseClaims(scene, watched)).toEqual([]);
  return scene;
}

const wordsOf = ({ boxes }: Scene, prefix: string): string[] =>
  boxes.filter(({ id }) => id.startsWith(prefix)).map((box) => textOf([box]).replaceAll('\u00a0', ' '));

it('counts down to SIGKILL only once a pod lingers', () => {
  const watched = running(podOf('slow', { lifecycle: { preStop: { sleep: { seconds: 20 } } } }));
  watched.cluster.run('kubectl delete pod slow --wait=false');
  watched.cluster.advance(500);
  expect(wordsOf(look(watched, DESK), 'word/')).toEqual(['Pod slow Terminating']);
  watched.cluster.advance(5_000);
  expect(wordsOf(look(watched, DESK), 'word/').join()).toMatch(/killed in 0:2\d/);
});

it('says that a pod which was ready fails its probe', () => {
  const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 };
  const watched = running(podOf('page', { readinessProbe }));
  watched.cluster.run('kubectl exec page -- rm /usr/share/nginx/html/index.html');
  for (const ms of [4_000, 1_000, 60_000]) {
    watched.cluster.advance(ms);
    expect(wordsOf(look(watched, DESK), 'word/')).toEqual(['Pod page fails its probe']);
  }
});

it('names the pod without an owner that has no node, and cuts no word for that', () => {
  const scene = look(crowded(podOf('solo'), podOf('big', { resources: { requests: { cpu: '64' } } })), LOW);
  expect(wordsOf(scene, 'record/Pod/default/big')).toEqual(['big: too little CPU']);
  expect(wordsOf(scene, 'bare-pods/').join()).toMatch(/^Pods 1 of 2/);
});

it('never names a Service only in a later one of its rows', () => {
  const watched = crowded(podOf('solo'), podOf('extra', {}, { app: 'web' }));
  expect(wordsOf(look(watched, LOW), 'Service/default/web')).toEqual(['Service web', 'Service web']);
  watched.cluster.run('kubectl scale deployment web --replicas=9');
  watched.cluster.advance(10_000);
  expect(wordsOf(look(watched, LOW), 'Service/default/web')).toEqual(['', '']);
});

it('three rows of one line each keep the names of their pods and Services', () => {
  const watched = crowded(podOf('solo'));
  const scene = look(watched, LOW);
  expect(wordsOf(scene, 'Service/default/web')).toEqual(['Service web']);
  for (const key of watched.state.keysOfKind('Pod').filter((one) => /\/(shop|web)-/.test(one)))
    expect(wordsOf(scene, `word/${key}`).join()).toContain(key.slice(-5));
});

it('shortens the whole names of a row alike', () => {
  const watched = running(...manifestsOf({ name: 'shop', replicas: 4 }));
  const focus = { staging: { ...FREE_PLAY, controls: { ...FREE_PLAY.controls, areTyped: true } }, isLive: true };
  const forms = new Set<number>();
  for (let width = 700; width <= 1900; width += 60) {
    const names = wordsOf(answered(mapAt('map'), watched, focus, { width, height: 500 }), 'word/Pod/');
    const lengths = new Set(names.flatMap((words) => /\S*[-…]\w{5}\b/.exec(words)?.[0].length ?? []));
    expect(lengths.size, names.join()).toBeLessThanOrEqual(1);
    for (const length of lengths) forms.add(length);
  }
  expect(forms.size).toBeGreaterThan(1);
});
