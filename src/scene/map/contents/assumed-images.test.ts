import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { answered } from '../../../headless/scene.ts';
import { watch } from '../../../testing/scenes/clusters.ts';
import { textOf } from '../../../testing/scenes/flaws.ts';
import '../../../words/index.ts';
import { FREE_PLAY } from '../../../ui/session/free-play.ts';
import { mapAt } from '../index.ts';

const deploymentOf = (name: string, image: string): string => `{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: "${image}"}]}}}}`;

it('marks each assumed image in free play, but not a described one', () => {
  const watched = watch(createCluster({ seed: 1, workers: 2 }));
  const markedAfter = (images: Record<string, string>, isFreePlay = true): string[] => {
    for (const [name, image] of Object.entries(images)) watched.cluster.apply(deploymentOf(name, image));
    watched.cluster.advance(15_000);
    const { boxes } = answered(
      mapAt('machines'),
      watched,
      { staging: isFreePlay ? FREE_PLAY : undefined },
      { width: 1440, height: 750 },
    );
    return boxes.filter((box) => /unknown image|images assumed/.test(textOf([box]))).map(({ id }) => id);
  };
  watched.cluster.apply(
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: orrery-images}, data: {a: "image: my/own"}}',
  );
  const images = { typo: 'orery/shop:1.0', shop: 'orrery/shop:1.0', own: 'my/own:1' };
  expect(markedAfter(images)).toEqual(['Deployment/default/typo']);
  expect(markedAfter({}, false)).toEqual([]);
  expect(markedAfter({ cart: 'acme/cart:1' }).sort()).toEqual(['Deployment/default/cart', 'Deployment/default/typo']);
  expect(markedAfter({ search: 'acme/search:1' })).toEqual(['apiserver']);
});
