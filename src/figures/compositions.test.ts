// @module-tag slow

/** Figures that authors compose of parts, as a build draws them. */
import { expect, it } from 'vitest';
import { sizeOf } from '../model/figures/size.ts';
import { outlinesOf } from '../scene/figure/highlight.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { flawsOf, textOf } from '../testing/scenes/flaws.ts';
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

const idsIn = ({ boxes }: Scene, start: string): string[] =>
  boxes.flatMap(({ id }) => (id.startsWith(start) ? id : []));

it('a long chain keeps its pipes, and its failing calls are not counted for the users', { tags: 'long' }, () => {
  const { figure, fit, wide, narrow, last, warnings } = built(
    'a b c d e',
    `show: [users, pods]
users: users -> a -> b -> c -> d -> e
counter: lost requests
run: kubectl scale deploy/d --replicas=0
until: 3 requests lost`,
  );
  for (const [first] of [wide, narrow]) expect(idsIn(first?.scene as Scene, 'call/')).toHaveLength(4);
  expect([...warnings, ...flawsOf(last)]).toEqual([]);
  expect(textOf(last.boxes)).toContain('0 lost requests');
  expect(textOf(last.boxes)).not.toContain('1.27');
  expect(sizeOf(figure.text, 'wide', stillOf(figure, fit)).height).toBe(last.height);
});

it('a call may pass a row, or close a circle', { tags: 'long' }, () => {
  const { last, warnings } = built('a b c', 'show: [pods]\nusers: a -> b -> c -> a, a -> c\nuntil: request answered');
  expect(idsIn(last, 'call/')).toHaveLength(4);
  expect(textOf(last.boxes)).not.toContain('%');
  expect(warnings).toEqual([]);
});

it('pods without an owner show their fields too, with each value once', { tags: 'long' }, () => {
  const { last } = built(
    'web',
    `show: [pods]
fields: { pods: tier }
run: for p in a b; do kubectl run $p --image=nginx -l tier=gold; done; kubectl run c --image=nginx -l tier=tin`,
  );
  expect(textOf(last.boxes).match(/tier: \w+/g)).toEqual(['tier: gold', 'tier: tin']);
});

it('parts show notes and live fields, and a name is tinted like its part', () => {
  const { wide, last, warnings } = built(
    'web',
    `show: [ns/default, svc/web, pods]
notes: { service/web: Ours, wbe: Theirs }
fields: { svc/web: [type, colour], pods/web: app }
look: service/web
run: kubectl label ns default team=red`,
  );
  expect(textOf(wide[0]?.scene.boxes ?? [])).not.toContain('team');
  expect(textOf(last.boxes)).toMatch(/app: web.*Ours.*type: ClusterIP.*team: red/);
  expect(last.tints).toEqual({ 'service/web': 'var(--app-aqua)' });
  expect(JSON.stringify(last.boxes.find(({ id }) => id === 'Service/default/web')?.marks)).toContain('var(--app-aqua)');
  expect(warnings).toEqual([expect.stringContaining('"wbe"'), expect.stringContaining('"colour"')]);
});

it('only the named parts are drawn, with those that their requests pass, and without machines', () => {
  const { last } = built('a b c', 'show: [users, pods/b]\nusers: a 2/s\nuntil: request answered');
  expect(idsIn(last, 'Deployment/')).toEqual(['Deployment/default/a', 'Deployment/default/b']);
  expect(textOf(last.boxes)).not.toMatch(/Service|worker/);
});

it('users who send nothing are reported', () => {
  expect(built('a', 'show: [users, pods]\nrun: none').warnings).toEqual([expect.stringContaining('Nobody sends')]);
});

it('a rollout has two ReplicaSets, in the colours of their pods', { tags: 'long' }, () => {
  const { wide } = built('web', 'show: [deploy/web, rs]\nrun: kubectl set image deploy/web nginx=nginx:1.28');
  const { scene } = wide.find((frame) => idsIn(frame.scene, 'Pod/').length === 2) as FilmFrame;
  const huesOf = (start: string): unknown[] =>
    scene.boxes.flatMap(({ id, marks }) => (id.startsWith(start) ? /app-\w+/.exec(JSON.stringify(marks))?.[0] : []));
  expect(huesOf('ReplicaSet/').sort()).toEqual(['app-aqua', 'app-lime']);
});

it('cards say what their objects are for', { tags: 'long' }, () => {
  const { last } = built(
    'web',
    `show: [configmap/settings, rolebindings]
run:
  - kubectl create configmap settings --from-literal=a=b
  - kubectl set env deploy/web --from=configmap/settings
  - kubectl create rolebinding look --clusterrole=view --user=ann`,
  );
  expect(textOf(last.boxes)).toBe('ConfigMap settings a=b used by web RoleBinding look grants view to ann');
});

it('when a caption says that a node is not ready, its Service has dropped the pod', { tags: 'long' }, () => {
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

it('an object of any kind that is created anew is not old', { tags: 'long' }, () => {
  const { last } = built(
    'a b',
    `show: [pods]
run: [kubectl delete svc a, kubectl expose deploy a --port=80]
until: { objects: Service, are: new, count: 1 }
counter: { label: kept, objects: Service, are: old }`,
  );
  expect(textOf(last.boxes)).toContain('2 kept');
});

it('nodes name their apps, and stay in place when pods begin to wait', { tags: 'long' }, () => {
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

it('a crowded row says how many wait', { tags: 'long' }, () => {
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

it('requests run to a Deployment only while it has endpoints, and the counter always has a label', {
  tags: 'long',
}, () => {
  const { figure, wide } = built(
    'a b',
    `show: [deploy/a, svc/b, deploy/b, counter]
users: a -> b
run: [sleep 3, kubectl scale deploy/b --replicas=0, sleep 3]`,
  );
  expect(record(figure, {}).film.requests).not.toEqual([]);
  expect([0, -1].map((i) => idsIn(wide.at(i)?.scene as Scene, 'drop/Pod/default/b').length)).toEqual([1, 0]);
  expect(textOf(wide[0]?.scene.boxes ?? [])).toContain('0 lost requests');
});

it('a refusal is drawn in the namespace of its commands, with one whole event', { tags: 'long' }, () => {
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
    expect(textOf(scene.boxes)).toMatch(/API server.*1 refused.*ReplicaSet.*FailedCreate \(x\d+\).*seccompProfile/);
    expect(idsIn(scene, 'Deployment/')).toEqual(['Deployment/team-a/web']);
    expect(flawsOf(scene)).toEqual([]);
  }
});

it('a highlight does not cover a dashed outline', { tags: 'long' }, () => {
  const area = { x: 0, y: 0, width: 200, height: 60 };
  const [ring] = outlinesOf([
    { id: 'Pod/default/a', layer: 'item', ...area, marks: [{ type: 'rect', ...area, isDashed: true }] },
  ]);
  expect(ring?.marks).toMatchObject([{ x: -2.5, strokeWidth: 2 }]);
});

it('a field that no pod has is reported', () => {
  const { warnings } = built('web', 'show: [deploy/web]\nfields: { pods: colour }\nrun: none');
  expect(warnings).toEqual([expect.stringContaining('"colour"')]);
});

it('a Service brings the app behind it, with its calls', { tags: 'long' }, () => {
  const { last } = built(
    'a b c',
    'show: [deployment/a, service/b, service/c]\nusers: a -> b -> c\nuntil: request answered',
  );
  expect(idsIn(last, 'call/')).toHaveLength(2);
});

it('the picture of flows has room for users and five apps, and speaks of no policy where there is none', {
  tags: 'long',
}, () => {
  const { last, wide, warnings } = built(
    'a b c d e',
    'view: idea/reach\nusers: users -> a -> b, c -> b, c -> e, d -> e\nuntil: request answered',
  );
  expect(last.boxes.filter(({ id }) => id.startsWith('gate/'))).toHaveLength(5);
  expect(wide.at(-1)?.caption).not.toMatch(/policies allow/);
  expect(warnings).toEqual([]);
});
