// @module-tag slow

/** Figures that are the map, among them the first tries of an author. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Figure } from '../model/figures/figure.ts';
import { forSlide } from '../model/figures/size.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { flawsOf, textOf } from '../testing/scenes/flaws.ts';
import { checkFigure, type FilmFrame, loadFigures, readFigure, record, stillOf } from './index.ts';

await loadFigures();

const FOLDER = 'src/figures/testdata';
const FILES = Object.fromEntries(
  readdirSync(FOLDER).map((name) => [`./${name}`, readFileSync(`${FOLDER}/${name}`, 'utf8')]),
);
const saved = (name: string): string => FILES[`./${name}.figure.yaml`] ?? '';

function figureOf(text: string): Figure {
  const read = readFigure(text, FILES);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

function onPhone(text: string): { first: Scene; last: Scene; scenes: Scene[] } {
  const figure = figureOf(text);
  const { mistakes, remarks, fit } = checkFigure(figure);
  const warnings = remarks.filter(({ level, what }) => level === 'warning' && !what.includes('guess'));
  expect([...mistakes, ...warnings]).toEqual([]);
  const scenes = record(figure, { layout: 'narrow', ...fit }).film.frames.map(({ scene }) => scene);
  expect(new Set(scenes.map(({ height }) => height)).size).toBe(1);
  // A highlight tints the words below it.
  expect(scenes.flatMap(flawsOf).filter((flaw) => !flaw.startsWith('outline/'))).toEqual([]);
  expect(scenes.some(({ boxes }) => boxes.some(({ action }) => action))).toBe(Boolean(figure.interactive));
  return { first: scenes[0] as Scene, last: scenes.at(-1) as Scene, scenes };
}

const idsIn = ({ boxes }: Scene, start: string): string[] =>
  boxes.flatMap(({ id }) => (id.startsWith(start) ? id : []));

it.each([
  ['', ['traffic']],
  ['run: { unplug: $node }', ['traffic']],
  ['button: { label: Stop, run: { stop: scheduler } }', ['traffic', 'components']],
  ['run: { stop: kube-proxy@$node }', ['traffic', 'components', 'rules']],
  ['run: kubectl set resources deploy/api --requests=cpu=3', ['traffic', 'capacity']],
  ['run: { apply: ./tiers.yaml }', ['traffic', 'storage']],
  ['view: map\nlayers: rules', ['rules']],
  ['show: [pods]', undefined],
])('a manifest with %j has the layers %j', (rest, layers) => {
  expect(figureOf(`manifest: ./api.yaml\n${rest}`).layers).toEqual(layers);
});

it('a manifest alone has users at its Ingress, and controls where the reader may act', () => {
  const { first } = onPhone('manifest: [./images.yaml, ./tiers.yaml]\ninteractive: true');
  expect(textOf(first.boxes)).toMatch(/Ingress.*web.*api.*postgres.*100\s% served/);
  expect(textOf(first.boxes)).not.toMatch(/System|nginx|orrery-images/);
  for (const control of ['plug/', 'scale-up/']) expect(idsIn(first, control)).toHaveLength(3);
});

it.each([
  ['ingress-nginx', 'kind-control-plane'],
  ['ingress-nginx-on-worker', 'kind-worker'],
])('with %s, the users come in through %s', { tags: 'long' }, (addOn, node) => {
  const text = `manifest: [./images.yaml, ./tiers.yaml]
view: map
install: ${addOn}
prepare: kubectl get pods -n ingress-nginx --field-selector spec.nodeName=${node} -o name | grep controller`;
  expect(textOf(onPhone(text).first.boxes)).toMatch(/100\s% served/);
});

it('three tiers have each pod once, and lose all requests with the database', {
  tags: 'long',
  timeout: 240_000,
}, () => {
  const { first, last } = onPhone(saved('three-tiers'));
  expect(idsIn(first, 'Pod/')).toHaveLength(5);
  expect(textOf(last.boxes)).toMatch(/\b0\s% served/);
});

it('a migration has no Job before it is applied, and its versions differ', { tags: 'long' }, () => {
  const { first, last } = onPhone(saved('migration'));
  expect([first, last].map((scene) => idsIn(scene, 'Job/').length)).toEqual([0, 1]);
  const [before, after] = [first, last].map(({ boxes }) => boxes.filter(({ id }) => id.startsWith('Pod/default/api')));
  expect(textOf(before ?? [])).toMatch(/(1\.0.*){3}/);
  expect(textOf(after ?? [])).toMatch(/(2\.0.*){3}/);
  expect(JSON.stringify(before)).toContain('app-aqua');
  expect(JSON.stringify(after)).not.toContain('app-aqua');
});

it('a node joins, and a guess at that action is told its form', { tags: 'long' }, () => {
  const { first, last } = onPhone(saved('node-joins'));
  for (const start of ['node/', 'Pod/']) expect([first, last].map((one) => idsIn(one, start).length)).toEqual([2, 3]);
  expect(readFigure(saved('node-joins').replace('add-node', 'act: { act: add-node }'), FILES)).toEqual({
    mistakes: [{ line: 5, what: expect.stringContaining('form is "add-node"') }],
  });
});

const appsNamed = (...names: string[]): string =>
  names
    .map((name) => `  - kubectl create deploy ${name} --image=nginx\n  - kubectl expose deploy ${name} --port=80`)
    .join('\n');

/** The names of each caller and of its Service. */
const callsIn = ({ boxes }: Scene, mustFail = false): string[] =>
  boxes
    .filter(
      ({ id, marks }) => id.startsWith('call/') && (!mustFail || JSON.stringify(marks).includes('"isDashed":true')),
    )
    .map(({ id }) => id.replace(/ node\S+/, '').replace(/\S*\//g, ''))
    .sort();

it('every flow has a pipe from the first frame, below its caller, and those that fail are dashed', {
  tags: 'long',
}, () => {
  const { first, last } = onPhone(`view: map
prepare:
${appsNamed('a', 'b', 'c', 'd')}
users: d -> c -> b -> a, d -> a, c -> a
run: kubectl scale deploy/b --replicas=0
until: request lost`);
  expect(callsIn(first)).toEqual(['b a', 'c a', 'c b', 'd a', 'd c']);
  expect(idsIn(first, 'Service/').map((id) => id.at(-1))).toEqual(['d', 'c', 'b', 'a']);
  expect(callsIn(first, true)).toEqual([]);
  expect(callsIn(last, true)).toContain('c b');
  expect(callsIn(last, true)).not.toContain('c a');
});

it('the first frame has what later ones need: the capacity, a struck control plane, and room for pods that wait', {
  tags: 'long',
}, () => {
  const { first, scenes } = onPhone(`view: map
cluster: { workers: 1, nodeResources: { cpu: '2' } }
manifest: ./hungry.yaml
run: [kubectl scale deploy/hungry --replicas=3, sleep 5, { unplug: kind-control-plane }]
until: { faults: node-power-off }`);
  expect(textOf(first.boxes)).toMatch(/control-plane.*of 2 CPUs/);
  expect(first.boxes.find(({ id }) => id === 'node/kind-worker')?.label).toMatch(/\b1 pod$/);
  const pods = scenes.map(({ boxes }) => boxes.find(({ id }) => id === idsIn(first, 'Pod/')[0]));
  expect(new Set(pods.map((pod) => `${pod?.y} ${pod?.height}`)).size).toBe(1);
});

it('two buttons stop the scheduler and scale', () => {
  expect(checkFigure(figureOf(saved('two-buttons'))).mistakes).toEqual([]);
});

it('the map takes the words of its author', () => {
  const { last } = onPhone(`manifest: [./api.yaml, ./ds.yaml]
show: [deployment/api, nodes, output]
notes: { deployment/api: Ours, node/kind-worker2: Rented }
fields: { deployment/api: spec.replicas }
words: { Deployment: Rollout }
hide: log-collector
look: deployment/api
counter: ready pods
run: kubectl scale deploy/api --replicas=4
until: new pod ready`);
  expect(textOf(last.boxes)).toMatch(/Rollout api(?=.*Ours)(?=.*replicas: 4)(?=.*Rented)(?=.*7 ready pods).*scaled/);
  expect(idsIn(last, 'stem/note/')).toEqual(['stem/note/deployment/api']);
  expect(textOf(last.boxes)).not.toContain('log-collector');
  expect(idsIn(last, 'outline/')).toContain('outline/Deployment/default/api');
});

it('a flow goes on from the new pod when its pod is replaced', { tags: 'long' }, () => {
  const { film, cluster } = record(
    figureOf(`prepare:\n${appsNamed('a', 'b')}\nusers: a -> b\nrun: kubectl delete pod -l app=a`),
  );
  const last = film.frames.at(-1)?.scene as Scene;
  expect([callsIn(last), callsIn(last, true)]).toEqual([['a b'], []]);
  expect(cluster.users()).toMatchObject([{ isAsking: true, served: { percent: 100 } }]);
});

it('the row that users call comes first, and an empty Service counts its pods once', { tags: 'long' }, () => {
  const { first, last } = onPhone(`prepare:\n${appsNamed('a', 'queue')}
users: queue
run: kubectl scale deploy/queue --replicas=0
until: request lost`);
  expect(idsIn(first, 'Service/')[0]).toBe('Service/default/queue');
  expect(textOf(last.boxes).match(/0 of 0/g)).toHaveLength(1);
});

it('without a build, a map keeps room for a row only if one may come', { tags: 'long' }, () => {
  const heightWith = (command: string): number =>
    stillOf(figureOf(`manifest: ./api.yaml\ninteractive: true\nbutton: { label: Go, run: ${command} }`)).wide.height;
  expect(heightWith('kubectl delete pod $pod')).toBeLessThan(heightWith('kubectl run more --image=nginx') - 50);
});

it('narration uses the words of the author', { tags: 'long' }, () => {
  const { film } = record(
    figureOf('manifest: ./api.yaml\nwords: { kind-worker: rack-a }\nrun: { unplug: kind-worker }\nuntil: request lost'),
  );
  const said = film.frames.map(({ caption }) => caption).join(' ');
  expect(said).toContain('rack-a');
  expect(said).not.toMatch(/kind-worker\b/);
});

it('an autoscaler at its maximum is not called healthy', { tags: 'long' }, () => {
  const manifest = readFileSync('src/figures/gallery/autoscaler.yaml', 'utf8').replace(
    'maxReplicas: 10',
    'maxReplicas: 2',
  );
  const { caption } = stillOf(figureOf(`manifest: ${JSON.stringify(manifest)}\nusers: 8/s`));
  expect(caption).toMatch(/add pods to shop.*maximum of 2/);
});

it('a kubelet that is down is red', () => {
  const { film } = record(
    figureOf('manifest: ./api.yaml\nrun: { stop: kubelet@kind-worker }\nuntil: { faults: kubelet-stop }'),
  );
  const isRed = (frame: number): boolean =>
    JSON.stringify(film.frames.at(frame)?.scene.boxes.find(({ id }) => id === 'kubelet@kind-worker')).includes('--bad');
  expect([isRed(0), isRed(-1)]).toEqual([false, true]);
});

const WEB = `prepare:
  - kubectl create deployment web --image=nginx:1.27 --replicas=2
  - kubectl expose deployment web --port=80 --type=NodePort`;

it('moves its headings above the rows rather than fold four nodes', { tags: 'long' }, () => {
  const [first] = record(figureOf(`layers: traffic, rules\n${WEB}`)).film.frames;
  const scene = first?.scene as Scene;
  expect([idsIn(scene, 'node/').length, idsIn(scene, 'nodes/'), flawsOf(scene)]).toEqual([4, [], []]);
});

it('has lines from a Deployment to each ReplicaSet, and from those that have pods to these', { tags: 'long' }, () => {
  const text = `${WEB}\nshow: [deployment/web, replicasets, pods]\nrun: kubectl set image deployment/web nginx=nginx:1.28`;
  const linesIn = (scene: Scene): number[] => [idsIn(scene, 'owner/').length, idsIn(scene, 'owned/').length];
  const wide = record(figureOf(text)).film.frames.map(({ scene }) => scene);
  for (const scenes of [wide, onPhone(text).scenes])
    expect([...new Set(scenes.map((scene) => linesIn(scene).join()))]).toEqual(
      expect.arrayContaining(['1,1', '2,2', '2,1']),
    );
  expect(wide.flatMap(flawsOf).filter((flaw) => !flaw.startsWith('outline/'))).toEqual([]);
});

it('fills a slide with a single row', () => {
  const text = forSlide(`${WEB}\nshow: [deployment/web, replicasets, pods, service/web]`);
  const { boxes, width, height } = (record(figureOf(text)).film.frames[0] as FilmFrame).scene;
  const tray = boxes.find(({ id }) => id === 'tray/pool');
  expect(tray?.width).toBeGreaterThan(0.8 * width);
  const lowest = Math.max(...boxes.filter(({ id }) => id.startsWith('Pod/')).map((pod) => pod.y + pod.height));
  expect(lowest).toBeGreaterThan(0.66 * height);
});
