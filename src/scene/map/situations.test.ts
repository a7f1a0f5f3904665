// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED, sampleInCi } from '../../engine/testing/effort.ts';
import { answered } from '../../headless/scene.ts';
import { MAP_LAYERS } from '../../model/map-layers.ts';
import { isSystemKey } from '../../model/objects/keys.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { falseClaims, orderOf } from '../../testing/map/claims.ts';
import { anyFocus, anySize } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { inEachLanguage } from '../../testing/scenes/languages.ts';
import { anySituation, momentsOf } from '../../testing/scenes/situations.ts';
import { shortfallOf } from '../health/shortfall.ts';
import { TYPE } from '../kit/scales.ts';
import type { Box, Scene } from '../kit/scene.ts';
import { pictureView } from '../kit/sheet/frame.ts';
import { mapAt } from './index.ts';
import { picture } from './lesson/picture.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and `SCENE_MANIFESTS=FOLDER` tries other apps. */
const folder = process.env.SCENE_MANIFESTS ?? 'src/engine/testdata/field/manifests';
const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
const seed = Number(process.env.SCENE_SEED ?? SEED);
const situations = fc
  .sample(anySituation, {
    seed,
    numRuns: files.length + Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 2, long: 10 })),
  })
  .map((one, i) => (files[i] ? { ...one, manifest: readFileSync(`${folder}/${files[i]}`, 'utf8') } : one));

const STEADY = [
  ['traffic', { width: 1440, height: 750 }],
  ['traffic,components,rules', { width: 1440, height: 750 }],
  ['traffic,components', { width: 390, height: 600 }],
] as const;

const isPlace = ({ id }: Box) => /^(ground|tray)\//.test(id);
const placesIn = ({ boxes }: Scene) =>
  Object.fromEntries(boxes.filter(isPlace).map(({ id, x, y, width, height }) => [id, [x, y, width, height]]));

/** All that may move a row or a column: which of them there are, the reader's objects, and whether users come. */
function structureOf(state: ClusterState, { boxes }: Scene) {
  const kinds = state
    .kinds()
    .filter((kind) => !/^(Pod|ReplicaSet|Event|Lease|Job|ControllerRevision|Endpoint.*)$/.test(kind));
  const objects = kinds.flatMap((kind) => state.keysOfKind(kind)).filter((key) => !isSystemKey(key));
  return [
    boxes
      .filter(isPlace)
      .map(({ id }) => id)
      .sort(),
    objects.sort(),
    state.users.length,
  ].join();
}

const views = await inEachLanguage(async () => (await import('./index.ts')).mapAt('map'));

it.each(
  sampleInCi(
    situations.map((one, i) => [i, files[i] ?? 'a random app', one.incidents.map(({ name }) => name), one] as const),
    3,
  ),
)('situation %i is drawn truly at any moment and size: %s with %j', (i, _app, _incidents, situation) => {
  let before: Scene | undefined;
  const wrong: string[] = [];
  const placesBefore = new Map<string, ReturnType<typeof placesIn>>();
  for (const watched of momentsOf(situation)) {
    for (const parts of ['workers users', 'workers users services workloads', 'kubectl scheduler kubelet']) {
      const [size] = fc.sample(anySize, { seed: seed + i + parts.length, numRuns: 1 });
      const { boxes } = answered(pictureView(picture, ''), watched, { choices: { parts } }, size!);
      const shown = boxes.flatMap(({ pods = [] }) => pods).filter((key) => !watched.state.unboundPods().includes(key));
      const placed = watched.state.machineNames().flatMap((node) => watched.state.podsOnNode(node));
      expect(shown.sort(), `a lesson's map with ${parts}`).toEqual(placed.filter((key) => !isSystemKey(key)).sort());
    }
    for (const [layers, size] of STEADY) {
      const scene = answered(mapAt('map'), watched, { choices: { layers }, memory: { order: before?.order } }, size);
      const isShort = scene.boxes.some((box) =>
        [...textOf([box]).matchAll(/(\d+)\sof\s(\d+)\sready/g)].some(
          ([, ready, wanted]) => /^(Deployment|StatefulSet|DaemonSet)\//.test(box.id) && Number(ready) < Number(wanted),
        ),
      );
      if (isShort || /no\sendpoints|REJECT/.test(textOf(scene.boxes)))
        expect(shortfallOf(watched.state), 'all seems well').toBeDefined();
      const places = placesIn(scene);
      const key = `${layers} ${size.width} ${structureOf(watched.state, scene)}`;
      expect(places, `${layers}, ${size.width} px`).toEqual(placesBefore.get(key) ?? places);
      placesBefore.set(key, places);
    }
    const looks = fc.tuple(fc.constantFrom(...views), anyFocus(watched.state), anySize, fc.subarray([...MAP_LAYERS]));
    const sampled = fc.sample(fc.noBias(looks), { seed: seed + i + Math.floor(watched.state.now), numRuns: 5 });
    for (const [[language, view], focus, size, layers] of sampled) {
      const scene = answered(
        view,
        watched,
        { ...focus, isLive: true, choices: { layers: layers.join() }, memory: { order: before?.order } },
        size,
      );
      const where = `${language} ${size.width}x${size.height} ${layers}`;
      wrong.push(...falseClaims(scene, watched).map((claim) => `${where}: ${claim}`));
      const sizes = scene.boxes.flatMap(({ marks }) =>
        marks.flatMap((mark) => (mark.type === 'text' ? mark.size : [])),
      );
      expect(Math.min(...sizes), where).toBeGreaterThanOrEqual(TYPE.s);
      expect(scene.width, where).toBeLessThanOrEqual(size.width + 1);
      const now = orderOf(scene);
      const then = orderOf(before ?? scene);
      expect(now.filter((id) => then.includes(id))).toEqual(then.filter((id) => now.includes(id)));
      before = scene;
    }
  }
  expect(wrong.slice(0, 4)).toEqual([]);
});
