// @module-tag slow

/** Texts that were written before the map became the default, and before captions ended with their conditions. */
import { expect, it } from 'vitest';
import { galleryFiles } from '../../scripts/build/gallery-page.ts';
import type { Figure } from '../model/figures/figure.ts';
import { checkFigure, type Film, loadFigures, readFigure, record } from './index.ts';

await loadFigures();

const FILES = Object.fromEntries(Object.entries(galleryFiles()).map(([name, text]) => [`./${name}`, text]));
const SHOP = 'manifest: ./shop.yaml';
const INGRESS = `${SHOP}\nprepare: kubectl create ingress shop --class=nginx --rule=shop.test/*=shop:80`;
const SCALED = 'manifest: ./autoscaler.yaml\nrun: kubectl scale deploy/shop --replicas=5';

function figureOf(text: string): Figure {
  const read = readFigure(text, FILES);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

/** The last frame stays. */
const shownMs = ({ frames }: Film, sentence: string): number =>
  frames.reduce(
    (ms, { caption, startMs }, i) => ms + (caption === sentence ? (frames[i + 1]?.startMs ?? Infinity) - startMs : 0),
    0,
  );

it.each([
  ['manifest: ./autoscaler.yaml', 'metrics-server'],
  [SCALED, 'metrics-server'],
  [`${INGRESS}\nrun: kubectl get ingress\nuntil: output shop`, 'ingress-nginx'],
  [`${INGRESS}\nrun: kubectl logs $pod`, 'ingress-nginx'],
  [`${SCALED}\nview: map`, 'metrics-server'],
  [`${SCALED}\nshow: [map, output]`, 'metrics-server'],
  [`${SCALED}\ninteractive: true`, 'metrics-server'],
  [`${INGRESS}\nrun: kubectl delete pod $pod`, 'ingress-nginx'],
])('%j gets the usual users and %s', (text, addOn) => {
  expect(figureOf(text)).toMatchObject({ install: [addOn], users: undefined });
});

it('a figure that wants neither says so', () => {
  expect(figureOf(`${SCALED}\ninstall: none\nusers: none`)).toMatchObject({ install: [], users: [] });
});

it.each([
  `${SHOP}
show: [users, service/shop, pods]
users: 10/s
run: [kubectl exec $pod -- nginx -s stop, sleep 0.5, kubectl cordon $node, kubectl uncordon $node]
captions: { node cordoned: The node is cordoned. }`,
  `${SHOP}
run: [{ break: { kind: node-power-off, target: $node } }, sleep 3, kubectl cordon $node, kubectl uncordon $node]
until: 12 requests lost
captions: { node cordoned: The node is cordoned. }`,
  `${SHOP}
still: end
run: kubectl scale deploy/shop --replicas=4
captions:
  start: Nobody has read this before Play, because the figure showed its last frame.
  new pod: A fourth is created.
  pod pending: It waits for a node.
  4 pods ready: It is ready.
  end: Four pods run.`,
])('each caption of %j is shown for long enough to be read', (text) => {
  const figure = figureOf(text);
  expect(checkFigure(figure).mistakes).toEqual([]);
  const { film } = record(figure);
  for (const { say } of figure.captions) expect(shownMs(film, say), say).toBeGreaterThan(45 * say.length);
});
