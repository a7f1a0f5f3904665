/** Figures that authors compose of parts, as a build draws them. */
import { expect, it } from 'vitest';
import { sizeOf } from '../model/figures/size.ts';
import { outlinesOf } from '../scene/figure/highlight.ts';
import { overlaps } from '../scene/kit/geometry.ts';
import type { Box } from '../scene/kit/scene.ts';
import { flawsOf, textOf } from '../scene/testing/flaws.ts';
import { checkFigure, type FilmFrame, loadFigures, readFigure, record, stillOf } from './index.ts';

await loadFigures();

function built(apps: string, rest: string) {
  const read = readFigure(
    `prepare: for a in ${apps}; do kubectl create deploy $a --image=nginx:1.27; kubectl expose deploy $a --port=80; done\n${rest}`,
  );
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  const { figure } = read;
  const { mistakes, remarks, fit } = checkFigure(figure);
  expect(mistakes).toEqual([]);
  const [wide = [], narrow = []] = (['wide', 'narrow'] as const).map(
    (layout) => record(figure, { layout, ...fit }).film.frames,
  );
  for (const frames of [wide, narrow]) expect(new Set(frames.map(({ scene }) => scene.height)).size).toBe(1);
  const warnings = remarks.flatMap(({ level, what }) => (level === 'warning' ? what : []));
  return { figure, fit, wide, narrow, warnings, last: (wide.at(-1) as FilmFrame).scene };
}

const linesIn = (boxes: readonly Box[] = []): Box[] =>
  boxes.filter(({ id, layer }) => layer === 'card' && id.includes('>'));

it('a long chain keeps its pipes, and its failing calls are not counted for the users', () => {
  const { figure, fit, wide, narrow, last, warnings } = built(
    'a b c d e',
    `show: [users, pods]
users: users -> a -> b -> c -> d -> e
counter: lost requests
run: kubectl scale deploy/d --replicas=0
until: 3 requests lost`,
  );
  for (const { scene } of [...wide, ...narrow]) expect(linesIn(scene.boxes)).toHaveLength(5);
  expect([...warnings, ...flawsOf(last)]).toEqual([]);
  expect(textOf(last.boxes)).toContain('Users 0 lost');
  expect(textOf(last.boxes)).not.toContain('1.27');
  expect(sizeOf(figure.text, 'wide', stillOf(figure, fit)).height).toBe(last.height);
});

it('a call may pass a tier, and one that closes a circle is reported', () => {
  const { last, warnings } = built('a b c', 'show: [pods]\nusers: a -> b -> c -> a, a -> c\nuntil: request answered');
  expect(linesIn(last.boxes)).toHaveLength(3);
  expect(warnings).toEqual([expect.stringContaining('closes a circle')]);
});

it('pods without an owner show their fields too, with each value once', () => {
  const { last } = built(
    'web',
    `show: [pods]
fields: { pods: tier }
run: for p in a b; do kubectl run $p --image=nginx -l tier=gold; done; kubectl run c --image=nginx -l tier=tin`,
  );
  expect(textOf(last.boxes).match(/tier: \w+/g)).toEqual(['tier: gold', 'tier: tin']);
});

it('cards show notes and live fields inside their namespace, and a name is tinted like its card', () => {
  const { wide, last, warnings } = built(
    'web',
    `show: [ns/default, svc/web, pods]
notes: { service/web: Ours, wbe: Theirs }
fields: { svc/web: [type, colour], pods/web: app }
look: service/web
run: kubectl label ns default team=red`,
  );
  expect(textOf(wide[0]?.scene.boxes ?? [])).not.toContain('team');
  expect(textOf(last.boxes)).toMatch(/team: red.*type: ClusterIP Ours.*app: web/);
  expect(last.boxes[0]?.layer).toBe('frame');
  expect(last.tints).toEqual({ 'service/web': 'var(--app-aqua)' });
  expect(JSON.stringify(last.boxes.find(({ id }) => id === 'Service/default/web')?.marks)).toContain('var(--app-aqua)');
  expect(warnings).toEqual([expect.stringContaining('"wbe"'), expect.stringContaining('"colour"')]);
});

it('users who reach none of the parts are reported', () => {
  const { warnings } = built('a b', 'show: [users, pods/b]\nusers: a 2/s\nuntil: request answered');
  expect(warnings).toEqual([expect.stringContaining('No pipe leads from the users')]);
});

it('when a caption says that a node is not ready, its Service has dropped the pod', () => {
  const { wide } = built(
    'web',
    `show: [users, service/web, nodes]
users: 1/s
run: { break: { kind: node-power-off, target: $node } }
until: node not ready
captions: { node not ready: Noticed. }`,
  );
  const { boxes = [] } = wide.find(({ caption }) => caption === 'Noticed.')?.scene ?? {};
  expect(boxes.find(({ id }) => id === 'Service/default/web')?.label).toContain('0 of 1');
});

it('an ExternalName Service shows the name that it stands for', () => {
  const { last } = built(
    'a',
    'show: [Service/db]\nrun: [kubectl create service externalname db --external-name=db.io]',
  );
  expect(textOf(last.boxes)).toContain('db.io');
  expect(textOf(last.boxes)).not.toContain('no endpoints');
});

it('an object of any kind that is created anew is not old', () => {
  const { last } = built(
    'a b',
    `show: [pods]
run: [kubectl delete svc a, kubectl expose deploy a --port=80]
until: { objects: Service, are: new, count: 1 }
counter: { label: kept, objects: Service, are: old }`,
  );
  expect(textOf(last.boxes)).toContain('2 kept');
});

it('nodes name their apps, and stay in place when pods begin to wait', () => {
  const { wide, narrow, last } = built(
    'shop mail',
    `show: [nodes]
run: [kubectl set resources deploy/mail --requests=cpu=9, sleep 3]`,
  );
  expect(textOf(last.boxes)).toMatch(/(?=.*mail).*too little CPU/);
  for (const frames of [wide, narrow]) {
    expect(new Set(frames.map(({ scene }) => scene.boxes.find(({ id }) => id === 'node/kind-worker')?.y)).size).toBe(1);
    expect(frames.flatMap(({ scene }) => flawsOf(scene))).toEqual([]);
  }
});

it('a crowded row says how many wait', () => {
  const { figure, wide, narrow } = built(
    'shop mail',
    `show: [nodes]
run: [kubectl cordon -l kubernetes.io/os=linux, kubectl scale deploy/shop --replicas=4, sleep 2, kubectl scale deploy/shop --replicas=13, sleep 3]`,
  );
  for (const frames of [wide, narrow, record(figure, {}).film.frames]) {
    expect(textOf(frames.at(-1)?.scene.boxes ?? [])).toContain('12 Pending');
    expect(frames.flatMap(({ scene }) => flawsOf(scene))).toEqual([]);
  }
});

it('requests run to a Deployment only while it has endpoints, and the counter always has a label', () => {
  const { figure, wide } = built(
    'a b',
    `show: [deploy/a, svc/b, deploy/b, counter]
users: a -> b
run: [sleep 3, kubectl scale deploy/b --replicas=0, sleep 3]`,
  );
  expect(record(figure, {}).film.requests.map(({ way }) => way)).toContain('Deployment/default/b');
  expect(wide.at(-1)?.ways).not.toHaveProperty(['Deployment/default/b']);
  expect(textOf(wide[0]?.scene.boxes ?? [])).toContain('0 lost requests');
});

it('a refusal is drawn in the namespace of its commands, with labelled arrows and one whole event', () => {
  const read = readFigure(`prepare:
  - kubectl create namespace team-a
  - kubectl label ns team-a pod-security.kubernetes.io/enforce=restricted
show: [namespace/team-a, deployments, replicasets, apiserver, events]
run: [kubectl -n team-a create deploy web --image=nginx:1.27, sleep 2]`);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  const { mistakes, fit } = checkFigure(read.figure);
  expect(mistakes).toEqual([]);
  expect(stillOf(read.figure, fit).controls.isAtEnd).toBe(true);
  for (const layout of ['wide', 'narrow'] as const) {
    const { scene } = record(read.figure, { layout, ...fit }).film.frames.at(-1) as FilmFrame;
    expect(textOf(scene.boxes)).toMatch(/refuses pods.*FailedCreate \(x\d+\).*seccompProfile owns refused/);
    const framed = scene.boxes.filter((box) => overlaps(box, scene.boxes[0] as Box)).map(({ id }) => id);
    expect(framed).toContain('Deployment/team-a/web');
    expect(framed).not.toContain('apiserver');
    expect(flawsOf(scene)).toEqual([]);
  }
});

it('requests are grey until they are divided, and on a phone a note and each branch keep clear of the others', () => {
  const { narrow } = built(
    'shop-stable-one shop-canary-one',
    `show: [users, svc/shop-stable-one, pods]
users: 5/s
notes: { svc/shop-stable-one: Your team owns this }
run: [kubectl label pods --all all=yes, kubectl set selector svc shop-stable-one all=yes]
until: 15 requests answered`,
  );
  const { scene, ways = {} } = narrow.at(-1) as FilmFrame;
  const branches = Object.entries(ways).flatMap(([id, way]) => (id.startsWith('pods/') && way) || []);
  expect(branches.map(({ undecided = 0 }) => undecided > 0)).toEqual([true, true]);
  expect(new Set(branches.map(({ points }) => points.at(-2)?.x)).size).toBe(2);
  expect(scene.boxes.find(({ id }) => id.startsWith('note/'))?.x).toBeGreaterThan(scene.width / 2);
  expect(narrow.map((frame) => textOf(frame.scene.boxes)).join()).not.toMatch(/of \d+ requests/);
});

it('a highlight does not cover a dashed outline', () => {
  const area = { x: 0, y: 0, width: 200, height: 60 };
  const [ring] = outlinesOf([
    { id: 'Pod/default/a', layer: 'item', ...area, marks: [{ type: 'rect', ...area, isDashed: true }] },
  ]);
  expect(ring?.marks).toMatchObject([{ x: -2.5, strokeWidth: 2 }]);
});

it('fields of pods that have no card are reported', () => {
  const { warnings } = built('web', 'show: [deploy/web]\nfields: { pods: priority }\nrun: none');
  expect(warnings).toEqual([expect.stringContaining('No card of "pods"')]);
});

it('a Service makes the calls of an app that is not drawn', () => {
  const { last } = built(
    'a b c',
    'show: [deployment/a, service/b, service/c]\nusers: a -> b -> c\nuntil: request answered',
  );
  expect(linesIn(last.boxes)).toHaveLength(2);
});

it('the picture of flows has room for users and five apps, and speaks of no policy where there is none', () => {
  const { last, wide, warnings } = built(
    'a b c d e',
    'view: idea/reach\nusers: users -> a -> b, c -> b, c -> e, d -> e\nuntil: request answered',
  );
  expect(last.boxes.filter(({ id }) => id.startsWith('gate/'))).toHaveLength(5);
  expect(wide.at(-1)?.caption).not.toMatch(/policies allow/);
  expect(warnings).toEqual([]);
});
