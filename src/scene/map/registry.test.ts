// @module-tag slow

import { expect, it } from 'vitest';
import { Lookahead } from '../../engine/cluster.ts';
import { type ClusterOptions, createCluster } from '../../engine/index.ts';
import { giveImage, imageFrom } from '../../engine/testing/built-images.ts';
import { answered } from '../../headless/scene.ts';
import type { OwnImage } from '../../model/views/registry.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import '../../words/index.ts';
import { BAD } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import type { Size } from '../kit/geometry.ts';
import type { Box, Scene, Wire } from '../kit/scene.ts';
import { mapAt } from './index.ts';

const DESKTOP = { width: 1440, height: 560 };
const ROOMS = [
  DESKTOP,
  { width: 1280, height: 380 },
  { width: 1280, height: 300 },
  { width: 760, height: 600 },
  { width: 390, height: 560 },
  { width: 320, height: 480 },
];

const site = (text: string) => imageFrom('nginx:1.27', {}, { '/usr/share/nginx/html/index.html': { text } });
const PUSH = 'docker login -u me -p any; docker push me/hello:1';

function withImages(options: ClusterOptions = {}): Watched {
  const watched = watch(createCluster({ seed: 1, workers: 3, ...options }));
  for (const tag of ['1', '2']) giveImage(watched.cluster, `me/hello:${tag}`, site(tag));
  return watched;
}

function mapOf(watched: Watched, room: Size = DESKTOP, focus: Focus = {}): Scene {
  watched.cluster.publish();
  return answered(mapAt('map'), watched, { staging: FREE_PLAY, hasControls: true, ...focus }, room);
}

const boxIn = ({ boxes }: Scene, id: string): Box | undefined => boxes.find((one) => one.id === id);
const pullsIn = ({ wires }: Scene): Wire[] => wires.filter(({ from }) => from === 'registry');
const traysIn = ({ boxes }: Scene): Box[] => boxes.filter(({ id }) => id.startsWith('tray/'));

it('shows the registry once an image is pushed, moves no column for it, and draws no pull of another image', () => {
  const watched = withImages();
  const before = ROOMS.map((room) => mapOf(watched, room));
  expect(before.filter((scene) => boxIn(scene, 'registry'))).toEqual([]);
  watched.cluster.run(PUSH);
  expect(ROOMS.map((room) => traysIn(mapOf(watched, room)))).toEqual(before.map(traysIn));
  expect(textOf([boxIn(mapOf(watched), 'registry') as Box])).toBe('Registry me/hello:1');
  watched.cluster.run('kubectl create deployment web --image redis:7');
  watched.cluster.advance(1_200);
  expect(mapOf(watched).table?.rows[0]?.cells.join()).toContain('pulling its image');
  expect(pullsIn(mapOf(watched))).toEqual([]);
});

it('moves the dot with the download, and ends a failed pull at the registry', () => {
  const watched = withImages({ workers: 1 });
  const { cluster } = watched;
  cluster.run(`${PUSH}; kubectl create deployment hello --image me/hello:1`);
  const heights = [900, 100, 100].map((ms) => {
    cluster.advance(ms);
    return boxIn(mapOf(watched), 'pull/node/kind-worker')?.y ?? 0;
  });
  expect(heights[1]).toBeGreaterThan(heights[0] as number);
  expect(heights[2]).toBeGreaterThan(heights[1] as number);
  expect(pullsIn(mapOf(watched))).toMatchObject([{ to: 'containerd@kind-worker' }]);
  expect(textOf(mapOf(watched).boxes)).toContain('waits for its image');
  cluster.advance(10_000);
  expect(pullsIn(mapOf(watched))).toEqual([]);

  cluster.run('kubectl set image deployment/hello hello=me/hello:2; sleep 5');
  const failed = mapOf(watched);
  expect(pullsIn(failed)).toMatchObject([{ colour: BAD, isDashed: true }]);
  expect(textOf([boxIn(failed, 'registry') as Box])).toBe('Registry has no me/hello:2');
  expect(failed.table?.rows.at(-1)?.cells).toContain('kind-worker cannot pull me/hello:2');
  expect(boxIn(mapOf(watched, DESKTOP, { staging: { secrets: { causes: true } } }), 'registry')).toBeUndefined();

  cluster.run('docker push me/hello:2; sleep 1');
  expect(textOf([boxIn(mapOf(watched), 'registry') as Box])).not.toContain('has no');
});

it.each<ClusterOptions>([{}, { profile: 'ha', workers: 2 }, { profile: 'cloud' }, { workers: 8 }, { workers: 0 }])(
  'makes no false claim while images are pulled and refused in %j',
  { tags: 'long' },
  (options) => {
    const watched = withImages(options);
    const { cluster } = watched;
    cluster.run(`${PUSH}; kubectl create service loadbalancer hello --tcp 80:80; sleep 40`);
    cluster.ask({ to: 'Service/default/hello', perSecond: 2 });
    cluster.run('kubectl create deployment hello --image me/hello:1 --replicas 8');
    cluster.run('kubectl create deployment next --image me/hello:2');
    cluster.inject({ kind: 'image-pull-error', target: 'redis:7' });
    for (const ms of [1_000, 700, 400, 8_000]) {
      cluster.advance(ms);
      for (const room of ROOMS) {
        const scene = mapOf(watched, room);
        expect.soft(falseClaims(scene, watched), `${ms} ms, ${room.width} × ${room.height}`).toEqual([]);
        expect.soft(pullsIn(scene).length).toBeGreaterThan(0);
      }
    }
  },
);

it.each([
  ['me/hello:1', 'pods-placed images-fetched containers-started'],
  ['me/hello:2', 'pods-placed images-fetched image-missing'],
])('gives the pull of %s a step, before which it is not seen', (image, steps) => {
  const watched = withImages();
  const { cluster } = watched;
  cluster.run(PUSH);
  cluster.submitTyped('main', `kubectl create deployment hello --image ${image} --replicas 3\n`);
  const look = new Lookahead(cluster.fork(), 'gist', Number.POSITIVE_INFINITY, true);
  look.goOn(() => look.beats.length > 8);
  expect(look.beats.map(({ fact }) => fact.say).join(' ')).toContain(steps);
  const place = look.beats.findIndex(({ fact }) => fact.say === 'images-fetched');
  const wires = look.beats.slice(0, place + 1).map((step) => {
    cluster.advanceTo(Math.max(step.to, cluster.now));
    return pullsIn(mapOf(watched, DESKTOP, { step })).map(({ colour }) => colour === BAD);
  });
  expect(wires.pop()).toEqual([false, false, false]);
  expect(wires.flat()).toEqual([]);
});

it('knows where each image is, for the details', () => {
  const { cluster } = withImages({ workers: 1 });
  cluster.run(`${PUSH}; docker pull redis:7; kind load docker-image me/hello:2 --nodes kind-worker`);
  giveImage(cluster, 'me/hello:1', site('new'));
  expect(cluster.forPicture({ name: 'ownImages', about: {} }) as OwnImage[]).toEqual([
    { name: 'me/hello:1', laptop: site('new').id, registry: site('1').id, nodes: {} },
    { name: 'me/hello:2', laptop: site('2').id, registry: undefined, nodes: { 'kind-worker': site('2').id } },
  ]);
});
