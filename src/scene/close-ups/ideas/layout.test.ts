// @module-tag slow
// @module-tag first

/**
 * Every picture on clusters that were not made for it: random ones, real apps, and the examples of the others.
 * CI takes a sample of the clusters, unless `IDEAS` names pictures. `SCENE_CLUSTERS=100 SEED=7` tries more, and others.
 * It calls `vi.resetModules`, so it runs in a process of its own.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { pictureFlaws } from '../../../testing/pictures/flaws.ts';
import { picturesByLanguage, TESTED_IDEAS } from '../../../testing/pictures/languages.ts';
import { DESK, Reader } from '../../../testing/pictures/reader.ts';
import { anyCluster, anyFocus, anySize, clusterOf, manifestsOf } from '../../../testing/scenes/clusters.ts';
import { apply } from '../../kit/sheet/examples.ts';

const pictures = await Promise.all(TESTED_IDEAS.map(async (idea) => [idea, (await Reader.of(idea)).picture] as const));
const languages = await picturesByLanguage();

const ALL = { clusters: 6, trials: 6, replicas: [0, 1, 200], examples: Infinity };
const SAMPLE = { clusters: 1, trials: 1, replicas: [1], examples: 1 };
const EFFORT = process.env.IDEAS ? ALL : bySuite({ ci: SAMPLE, long: ALL });

const SUBJECT_KINDS =
  /^(Pod|Service|Deployment|StatefulSet|DaemonSet|Job|CronJob|Node|Ingress|ServiceAccount|ConfigMap|Persistent\w+)$/;

function flawsIn(reader: Reader, seed: number, numRuns = EFFORT.trials) {
  const { state } = reader.watched;
  const keys = state.kinds().flatMap((kind) => (SUBJECT_KINDS.test(kind) ? state.keysOfKind(kind) : []));
  const subjects = [...keys.filter((key) => !isSystemKey(key)), ...keys.slice(0, 3)].map((key) =>
    key.replace('//', '/'),
  );
  const anySubject = fc.oneof(fc.constant(''), fc.constantFrom('Deployment/default/absent', ...subjects));
  const trials = fc.sample(fc.tuple(anyFocus(state), anySize, anySubject, fc.constantFrom(...languages)), {
    seed,
    numRuns,
  });
  return pictures.flatMap(([idea]) =>
    [[{}, DESK, '', languages[0]!] as const, ...trials].flatMap(([focus, size, subject, [code, views]]) =>
      pictureFlaws(reader.scene(size, { choices: {}, ...focus }, views.get(idea)!(subject)))
        .slice(0, 3)
        .map((flaw) => `${idea}/${subject} ${code} ${size.width}x${size.height}: ${flaw}`),
    ),
  );
}

const examples = new Map();
const anyReader = () => new Reader(pictures[0]![1]);
const seed = Number(process.env.SCENE_SEED ?? SEED);
const clusters = fc.sample(anyCluster, { seed, numRuns: Number(process.env.SCENE_CLUSTERS ?? EFFORT.clusters) });

it.each(clusters.map((spec, i) => [i, JSON.stringify(spec.options), spec.trouble, spec] as const))(
  'random cluster %i (%s, %s) is drawn without flaws',
  (i, _options, _trouble, spec) =>
    expect(flawsIn(anyReader().start(clusterOf(spec)), seed + i, 2 * EFFORT.trials)).toEqual([]),
);

it.each(EFFORT.replicas)('%i pods are drawn without flaws', (replicas) => {
  const reader = anyReader().start({ workers: 4 });
  reader.act(apply(...manifestsOf({ name: 'web', replicas }))).wait(40_000);
  reader.act({ act: 'ask', users: { to: 'Service/default/web', perSecond: 5 } }).wait(3_000);
  expect(flawsIn(reader, seed + replicas)).toEqual([]);
});

it('an empty cluster is drawn without flaws', () => expect(flawsIn(anyReader(), seed)).toEqual([]));

const allExamples = pictures.flatMap(([idea, picture]) =>
  picture.examples.map(({ name }) => [idea, name, picture] as const),
);

it.each(allExamples.slice(0, EFFORT.examples))(
  'the example %s/%s is drawn without flaws by every picture',
  (_idea, name, picture) =>
    expect(flawsIn(new Reader(picture, examples).example(name).wait(5_000), seed, 2)).toEqual([]),
);

it.each(pictures.slice(0, EFFORT.examples))('%s says so when its subject is missing', (idea, picture) => {
  const reader = new Reader(picture, examples).example();
  reader.subject = 'Deployment/default/absent';
  expect(reader.words, idea).toContain('There is no Deployment named absent in the namespace default.');
});
