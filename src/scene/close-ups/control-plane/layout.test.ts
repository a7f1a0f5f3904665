// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { answered } from '../../../headless/scene.ts';
import { anyCluster, anyFocus, anySize, clusterOf } from '../../../testing/scenes/clusters.ts';
import { flawsOf } from '../../../testing/scenes/flaws.ts';
import type { ControlPlaneComponent } from './context.ts';
import { controlPlaneView } from './index.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and others. */
const clusters = fc.sample(anyCluster, {
  seed: Number(process.env.SCENE_SEED ?? SEED),
  numRuns: Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 2, long: 6 })),
});

const anyPart = fc.constantFrom<(ControlPlaneComponent | undefined)[]>(
  ...([
    undefined,
    undefined,
    'apiserver',
    'etcd',
    'controller-manager',
    'scheduler',
    'cloud-controller-manager',
  ] as const),
);

it.each(clusters.map((spec, i) => [i, JSON.stringify(spec.options), spec.trouble, spec] as const))(
  'the control plane of random cluster %i (%s, %s) is drawn without flaws at any size',
  (i, _options, _trouble, spec) => {
    const watched = clusterOf(spec);
    const anyMessage = fc.constantFrom(...watched.state.messages.map(({ id }) => ({ type: 'message', id }) as const));
    const cases = fc.tuple(anyPart, anyFocus(watched.state), fc.option(anyMessage, { freq: 2 }), fc.nat(9), anySize);
    const flawed = fc.sample(cases, { seed: i, numRuns: 80 }).flatMap(([part, focus, message, page, size]) => {
      const choices = { 'controller-manager/page': `${page}` };
      const scene = answered(
        controlPlaneView(part),
        watched,
        { ...focus, choices, selection: message ?? focus.selection },
        size,
      );
      const ids = scene.boxes.map(({ id }) => id);
      const missing = ['apiserver', part ?? 'apiserver']
        .filter((id) => !ids.includes(id))
        .map((id) => `${id} is missing.`);
      return [...missing, ...flawsOf(scene)].slice(0, 2).map((flaw) => `${size.width}x${size.height} ${part}: ${flaw}`);
    });
    expect(flawed).toEqual([]);
  },
);
