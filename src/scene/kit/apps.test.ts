import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { watch } from '../../testing/scenes/clusters.ts';
import { Apps, type KeptColours } from './apps.ts';
import { APP_COLOURS } from './colours.ts';
import { workload } from './sheet/examples.ts';

it.each(APP_COLOURS)('%s is too saturated to be taken for the grey of what is off or done', (colour) => {
  const tokens = readFileSync(new URL('tokens.css', import.meta.url), 'utf8');
  const [, hex = ''] = new RegExp(`${colour.slice('var('.length, -1)}: #(\\w{6});`).exec(tokens) ?? [];
  const channels = [...Buffer.from(hex, 'hex')];
  expect(channels).toHaveLength(3);
  expect(Math.max(...channels) - Math.min(...channels)).toBeGreaterThan(60);
});

it('the shop keeps its colour among older apps, and the others differ, as does its namesake in another namespace', () => {
  const { cluster, state } = watch(createCluster({ seed: 1 }));
  cluster.apply([
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod' } },
    ...['a', 'b', 'c', 'd', 'e'].map((name) => workload(name, { replicas: 0 })),
    ...['default', 'prod'].map((namespace) => workload('shop', { namespace, replicas: 0 })),
  ]);
  cluster.advance(1_000);
  cluster.publish();
  const own = new Apps(state).all.filter(({ isSystem }) => !isSystem);
  const shops = own.filter(({ object }) => object.metadata.name === 'shop');
  expect(shops.map(({ colour }) => colour === APP_COLOURS[0])).toEqual([true, false]);
  expect(new Set(own.map(({ colour }) => colour)).size).toBe(6);
});

it('an app keeps its colour when another one goes, unless an older one has had the same', () => {
  const { cluster, state } = watch(createCluster({ seed: 1 }));
  const coloursAfter = (command: string, kept?: KeptColours): KeptColours => {
    cluster.run(command);
    cluster.advance(2_000);
    cluster.publish();
    return new Apps(state, undefined, { colours: kept }).colours;
  };
  cluster.apply(['shop', 'baker', 'cook'].map((name) => workload(name, { replicas: 0 })));
  const { 'default/baker': _, ...others } = coloursAfter('kubectl create deployment waiter --image=nginx --replicas=0');
  expect(coloursAfter('kubectl delete deployment baker', others)).toEqual(others);
  expect(new Apps(state).colours).not.toEqual(others);
  const twins = { ...others, 'default/waiter': others['default/cook'] as string };
  expect(new Set(Object.values(new Apps(state, undefined, { colours: twins }).colours)).size).toBe(3);
});
