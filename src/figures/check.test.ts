// @module-tag slow

import { expect, it } from 'vitest';
import { galleryFiles } from '../../scripts/build/gallery-page.ts';
import { sampleInCi } from '../engine/testing/effort.ts';
import { loadAllViews } from '../headless/scene.ts';
import type { Figure } from '../model/figures/figure.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { findingsOf as findingsInLesson } from '../server/commands/lesson-findings.ts';
import { pictureFlaws } from '../testing/pictures/flaws.ts';
import { flawsOf, textOf } from '../testing/scenes/flaws.ts';
import { flowsIn } from './flows.ts';
import { checkFigure, loadFigures, readFigure, record, sceneAt } from './index.ts';

await loadFigures();

const FILES = Object.fromEntries(Object.entries(galleryFiles()).map(([name, text]) => [`./${name}`, text]));

function figureOf(text: string): Figure {
  const read = readFigure(text, FILES);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

function findingsOf(text: string): string {
  const { mistakes, remarks } = checkFigure(figureOf(text));
  return [...mistakes, ...remarks].map(({ line, level = 'mistake', what }) => `${line} ${level}: ${what}`).join('\n');
}

const endOf = (text: string, options = {}) => record(figureOf(text), options).film.frames.at(-1)!;
const outlined = ({ boxes }: Scene): string[] => boxes.flatMap(({ id }) => /^outline\/(.*)/.exec(id)?.[1] ?? []);
const pipedPods = ({ boxes }: Scene): string[] => boxes.flatMap(({ id }) => /^drop\/(.*)/.exec(id)?.[1] ?? []);

it.each([
  ['10/s', [{ perSecond: 10 }]],
  ['-> web 2/s', [{ to: 'web', perSecond: 2 }]],
  ['shop.test/api', [{ to: 'shop.test/api' }]],
  [
    'a -> b -> c:8080, a -> c 3/s',
    [
      { from: 'a', to: 'b' },
      { from: 'b', to: 'c:8080' },
      { from: 'a', to: 'c', perSecond: 3 },
    ],
  ],
  ['a ->', undefined],
  ['a to b', undefined],
  ['5000/s', undefined],
])('the flows of %j', (text, flows) => {
  expect(flowsIn(text)).toEqual(flows);
});

it.each(
  sampleInCi(
    [
      [
        'users: { from: Pod/default/frontend, to: api }',
        /^2 mistake: The sender Pod.default.frontend never exists.*api, frontend, stock/,
      ],
      ['users: frontnd -> api', /^2 mistake: .*sender "frontnd" does not exist/],
      ['users: { to: Service/default/db }', /^2 mistake: The target Service.default.db never exists/],
      ['users: frontend -> http://apy', /^2 warning: No request of frontend → apy is answered/],
      ['view: idea/jobs', /^2 mistake: This picture never has anything to show/],
      ['captions: { start: The **bananas** wait. }', /^2 warning: Nothing is highlighted for "bananas"/],
    ],
    2,
  ),
)('the check finds what is wrong with %j', (line, wanted) => {
  expect(findingsOf(`manifest: ./tiers.yaml\n${line}`)).toMatch(wanted);
});

it('an unknown image that gets requests is a guess, in a figure and in a lesson', async () => {
  const commands = '[kubectl create deployment pay --image=acme.io/pay:1 --port=80, kubectl expose deployment pay]';
  expect(findingsOf(`prepare: ${commands}\nusers: 2/s`)).toMatch(/^1 warning: .* guess.*acme.io.pay,/);
  const lesson = (from: string): string => `lesson: 1\ntitle: x\nstops:
  - { name: a, prepare: ${commands} }
  - { name: b, do: [users: { from: ${from}, to: pay }], until: { requests: ended, count: 3.. } }`;
  const checking = { seeds: 1, views: await loadAllViews() };
  expect(findingsInLesson(lesson('kind-worker'), checking)).toMatchObject([{ line: 4, level: 'warning' }]);
  expect(findingsInLesson(lesson('Pod/default/ghost'), checking)).toMatchObject([{ line: 5, what: /never exists/ }]);
});

it('several flows are drawn with their verdicts, and a switch takes the policies away', { tags: 'long' }, () => {
  const text = `view: idea/reach
manifest: ./tiers.yaml
prepare: [kubectl create deployment db --image=postgres:16 --port=5432, kubectl set env deploy/db POSTGRES_PASSWORD=x, kubectl expose deploy db]
users: frontend -> api -> stock -> db, frontend -> stock
switch: ./policies.yaml
look: stock`;
  expect(findingsOf(text)).toMatch(
    /^4 note: With "policies" at on: \d+ requests are lost \(frontend → stock\).*to-stock\)\.$/,
  );
  for (const layout of ['wide', 'narrow']) {
    const { scene, caption } = endOf(text, { layout });
    expect(caption).toMatch(/allow 3 of these 4/);
    expect(outlined(scene)).toEqual(['Deployment/default/stock']);
    expect(pictureFlaws({ ...scene, situation: { lead: caption, rest: '' } })).toEqual([]);
  }
  expect(endOf(text, { value: 0 }).caption).toMatch(/no NetworkPolicy/);
});

it('a switch removes several fields, and each position has its ending', { tags: 'long' }, () => {
  const text = `view: idea/shutdown
manifest: ./checkout.yaml
switch: preStop, readinessProbe
captions: { end: Lost., end on: Kept. }`;
  const [on, off] = [1, 0].map((value) => endOf(text, { value }));
  expect([on?.caption, textOf(on!.scene.boxes)]).toEqual(['Kept.', expect.stringContaining('No request lost')]);
  expect([off?.caption, textOf(off!.scene.boxes)]).toEqual(['Lost.', expect.stringMatching(/\d requests lost/)]);
  expect(findingsOf(text)).toMatch(/at off: .* pod that was stopping/);
});

it.each(['idea/cluster', 'machines'])(
  'messages travel in %s, and a caption highlights who acts',
  { tags: 'long' },
  (view) => {
    const { film } = record(
      figureOf(`view: ${view}
run:
  - kubectl create deployment web --image=nginx:1.27
  - say: It runs.
captions: { pod scheduled: The **scheduler** has chosen. }`),
    );
    const first = film.frames.find(({ scene }) => scene.boxes.some(({ id }) => id.startsWith('message/')));
    const places = [0, 200, 400].map((ms) =>
      sceneAt(film, first!.startMs + ms).boxes.find(({ id }) => id.startsWith('message/')),
    );
    expect(new Set(places.map((box) => `${box!.x} ${box!.y}`)).size).toBe(3);
    expect(outlined(film.frames.find(({ caption }) => caption.includes('chosen'))!.scene)).toEqual([
      expect.stringMatching(/^scheduler/),
    ]);
    expect(film.frames.at(-1)?.caption).toBe('It runs.');
  },
);

const SHOP = 'prepare: kubectl create deployment shop --image=nginx --replicas=2\nrun: none\n';

it('an author rewords a picture and hides parts of it, and hears of what is not there', { tags: 'long' }, () => {
  const text = `view: idea/capacity\ncluster: { workers: 2 }\n${SHOP}`;
  expect(textOf(endOf(text).scene.boxes)).toMatch(/assumed use.*kind-worker2|kind-worker2.*assumed use/s);
  const own = textOf(endOf(`${text}hide: assumed use\nwords: { kind-worker: node-a, Node: Host }`).scene.boxes);
  expect(own).toMatch(/Host\s+node-a.*Host\s+kind-worker2/s);
  expect(own).not.toContain('assumed use');
  expect(findingsOf(`${text}hide: etcd\nwords: { Node: Host, Cluster: Farm }`)).toMatch(
    /^5 warning: "etcd" is not in the picture.*\n6 warning: "Cluster" is not in the picture.*$/,
  );
});

it('nodes say in which zone they are', () => {
  const { scene } = endOf(`show: [nodes]\ncluster: { zones: [a, b, c] }\n${SHOP}`);
  expect(textOf(scene.boxes)).toMatch(/worker a .*worker2 b .*worker3 c\b/s);
});

it('zones hold their nodes’ pods, and say when they have no power', { tags: 'long' }, () => {
  const text = `show: [zones]\ncluster: { workers: 4, zones: [a, b] }\nmanifest: ./shop.yaml\nrun:\n  - break: { kind: zone-outage, target: b }\n  - sleep 5\n`;
  expect(textOf(endOf(text).scene.boxes)).toMatch(/Zone a 2 nodes.*Zone b No power: 2/s);
  expect(findingsOf(`show: [zones]\n${SHOP}`)).toMatch(/^1 mistake/);
});

it('both versions behind a Service get a pipe, and say which share of the requests they get', { tags: 'long' }, () => {
  const text = `prepare:
  - kubectl create deployment stable --image=nginx --replicas=3
  - kubectl create deployment canary --image=nginx
  - kubectl label pods --all tier=web
  - kubectl expose deployment stable --name=payments-gateway --port=80 --selector=tier=web
show: [users, service/payments-gateway, pods/stable, pods/canary, clock]
users: 10/s
look: canary
until: 60 requests answered`;
  const { scene } = endOf(text);
  expect(textOf(scene.boxes)).toMatch(/stable.* 75% of requests.*canary.* 25% of requests.*payments-gateway/);
  expect(pipedPods(scene)).toHaveLength(4);
  expect(outlined(scene)).toEqual(['Deployment/default/canary', expect.stringMatching(/^Pod.default.canary/)]);
  // A highlight tints the words below it.
  expect(flawsOf(scene).filter((flaw) => !flaw.startsWith('outline/'))).toEqual([]);
  expect(new Set(record(figureOf(text)).film.requests.map(({ way }) => way)).size).toBe(4);
});

it('a route has a pipe to the pods behind its Service, and to no others', { tags: 'long' }, () => {
  const { scene } = endOf(`prepare:
  - kubectl create deployment web --image=nginx
  - kubectl create deployment other --image=nginx
  - kubectl expose deployment web --port=80
  - kubectl create ingress front --class=nginx --rule=/*=web:80
show: [users, ingress/front, pods/web, pods/other]
look: [ingress/front, other pods]
users: 5/s
until: request answered`);
  expect(pipedPods(scene)).toEqual([expect.stringContaining('web')]);
  expect(outlined(scene).join()).toMatch(/entrance.Ingress.default.front.*Deployment.default.other/);
});

it('the check warns of cut words, and of a counter that never counts', () => {
  const findings = findingsOf(`manifest: ./tiers.yaml
show: [users, service/api, pods/stock]
words: { api: Onlineshopforallourcustomersinallcountriesoftheworld }
counter: pending pods
users: api 2/s, frontend -> stock
until: request answered`);
  expect(findings).toMatch(/^3 warning: "Onlineshop\w+" is cut.*\n4 warning: This counter/);
});

it('the flows of one caller each have a row, with whole names', { tags: 'long' }, () => {
  const text = `view: idea/reach
manifest: [./tiers.yaml, ./policies.yaml]
users: frontend -> api, frontend -> stock
words: { frontend: order-processor }
until: request lost`;
  for (const layout of ['wide', 'narrow']) {
    const { scene, caption } = endOf(text, { layout });
    expect(textOf(scene.boxes)).toMatch(/order- ?processor/);
    expect(pictureFlaws({ ...scene, situation: { lead: caption, rest: '' } })).toEqual([]);
  }
});

it('a quota shows what is used up, and the Deployment how many pods that keeps out', { tags: 'long' }, () => {
  const { scene } = endOf(`manifest: ./shop.yaml
prepare: kubectl create quota team --hard=configmaps=9,pods=4
show: [quota/team, deployment/shop]
run: kubectl scale deploy/shop --replicas=6`);
  expect(textOf(scene.boxes)).toMatch(/2 over the quota.*4 of 4 pods/);
});

it('an author hears that a picture draws only one of several flows', { tags: 'long' }, () => {
  const text = 'view: idea/rules\nmanifest: ./shop.yaml\nusers: ';
  expect(findingsOf(`${text}2/s, 3/s`)).toMatch(/^3 warning: This picture draws only one flow/m);
  expect(findingsOf(`${text}2/s`)).not.toContain('only one flow');
});

it('what is hidden leaves no empty card, and no line that leads nowhere', { tags: 'long' }, () => {
  const mount = 'volumeMounts: [{ name: html, mountPath: /html }]';
  const text = `view: idea/pod
run: none
manifest: |
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    volumes: [{ name: html, emptyDir: {} }]
    containers:
    - { name: server, image: nginx, ${mount} }
    - { name: writer, image: busybox, command: [sleep, '9999'], ${mount} }
`;
  const countsIn = ({ boxes }: Scene): number[] => {
    const marksOf = (id: string) => boxes.find((one) => one.id === id)?.marks ?? [];
    return [marksOf('container/server').filter(({ type }) => type === 'rect').length, marksOf('mounts').length];
  };
  const [cards = 0, lines] = countsIn(endOf(text).scene);
  expect(lines).toBe(2);
  expect(countsIn(endOf(`${text}hide: own files, volume`).scene)).toEqual([cards - 1, 0]);
});

it('suggests idea/reach for a NetworkPolicy, unless the author has chosen what to show', () => {
  const text = 'manifest: [./shop.yaml, ./deny-all.yaml]\nusers: none\n';
  expect(findingsOf(text)).toMatch(/^1 note: .*"view: idea\/reach"/m);
  expect(findingsOf(`${text}show: [pods]`)).not.toContain('idea/reach');
});
