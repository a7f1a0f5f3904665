// @module-tag slow

/** The event that a figure is about can be seen in it, and nothing in the picture contradicts it. */
import { expect, it } from 'vitest';
import type { FilmRequest } from '../scene/figure/film.ts';
import { BAD } from '../scene/kit/colours.ts';
import { bottom } from '../scene/kit/geometry.ts';
import type { Box } from '../scene/kit/scene.ts';
import { workload } from '../scene/kit/sheet/examples.ts';
import { textOf } from '../testing/scenes/flaws.ts';
import { figureAt } from './controls/values.ts';
import { withField } from './files.ts';
import { loadFigures, readFigure, record } from './index.ts';

await loadFigures();

function filmOf(text: string, ...objects: object[]) {
  const files = { './a.yaml': objects.map((one) => JSON.stringify(one)).join('\n---\n') };
  const read = readFigure(`manifest: ./a.yaml\n${text}`, files);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return record(read.figure, { layout: 'narrow' }).film;
}

const framesOf = (text: string, ...objects: object[]): (readonly Box[])[] =>
  filmOf(text, ...objects).frames.map(({ scene }) => scene.boxes);

const app = (name: string, replicas: number, pod: object = {}): object =>
  workload(name, {
    image: 'nginx:1.27',
    spec: { replicas },
    container: { resources: { requests: { cpu: '1600m' } } },
    pod,
  });

it('a preemption rings its victim and the replacement that waits, and calls no old pod new', () => {
  const frames = framesOf(
    `view: idea/capacity
cluster: { workers: 2 }
run: kubectl scale deploy/pay --replicas=2
captions: { pod evicted: One goes., end: A **batch** pod had to go. }`,
    { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'high' }, value: 9 },
    app('batch', 3),
    app('pay', 1, { priorityClassName: 'high' }),
  );
  const [first = [], last = []] = [frames[0], frames.at(-1)];
  expect(textOf(first)).not.toMatch(/new|Placed/);
  const ringed = last.filter((one) => last.some(({ id }) => id === `outline/${one.id}`));
  expect(ringed.map(({ label }) => label).sort()).toEqual([
    expect.stringMatching(/batch.*Pending/),
    'Pod batch: evicted',
  ]);
  expect(textOf(ringed)).toMatch(/batch priority 0 evicted/);
  expect(textOf(ringed)).toMatch(/batch replacement/);
  const victim = ringed.find(({ label }) => label?.endsWith('evicted'));
  expect(frames.filter((boxes) => !boxes.some(({ id }) => id === victim?.id))).toHaveLength(0);
  for (const boxes of frames) expect(textOf(boxes)).toMatch(/CPUs\sfree/);
});

it('on a phone each Service stands above its pods, and only one that is called has a pipe from the users', () => {
  const [boxes = []] = framesOf(
    `show: [users, service/one, service/two, pods/one, pods/two]
prepare: kubectl expose deploy one two --port=80
users: 2/s`,
    app('one', 1),
    app('two', 1),
  );
  for (const name of ['one', 'two']) {
    const [service, pod] = [`Service/default/${name}`, `Pod/default/${name}`].map((start) =>
      boxes.find(({ id }) => id.startsWith(start)),
    ) as [Box, Box];
    expect(bottom(service)).toBeLessThan(pod.y);
  }
  expect(boxes.flatMap(({ id }) => /^way\/Service.default.(\w+)/.exec(id)?.[1] ?? [])).toEqual(['one']);
});

it('the picture of probes has no rows for what the figure lacks', () => {
  const container = { livenessProbe: { httpGet: { port: 80 } } };
  const [boxes = []] = framesOf('view: idea/probes', workload('web', { image: 'nginx:1.27', container }));
  expect(textOf(boxes)).toMatch(/liveness/);
  expect(textOf(boxes)).not.toMatch(/readiness|Requests/);
});

it.each(['refs.1.weight', 'rules.refs[1].weight'])('the field %s is that of one item in a list', (field) => {
  expect(withField('rules: [{ refs: [{ weight: 1 }, { weight: 2 }] }]', field, () => 7)).toBe(
    '{"rules":[{"refs":[{"weight":1},{"weight":7}]}]}',
  );
});

it('a dead node gets its share of the dots, until one of several phrases comes true', () => {
  const { requests, frames } = filmOf(
    `prepare: kubectl expose deploy web --port=80
cluster: { workers: 3 }
show: [users, pods]
users: 10/s
run: { break: { kind: node-power-off, target: kind-worker } }
until: { any: [100 requests lost, new pod ready] }`,
    app('web', 3),
  );
  const isBad = ({ way }: FilmRequest): boolean => frames.some(({ ways }) => ways?.[way]?.colour === BAD);
  const since = requests.slice(requests.findIndex(isBad));
  expect(since.length).toBeGreaterThan(12);
  expect(since.filter(isBad).length / since.length).toBeLessThan(0.5);
});

it('users do not come in by the machine that is broken, and an outage has a clock', () => {
  const frames = framesOf(
    `prepare: kubectl expose deploy web --port=80
show: [users, pods]
users: 2/s
run: { break: { kind: node-power-off, target: kind-control-plane } }
until: 20 requests answered`,
    app('web', 1),
  );
  expect(textOf(frames.at(-1) ?? [])).toMatch(/100\s% served.*Time 0:1\d/);
});

it('a slider gives the rest of 100 to another field', () => {
  const read = readFigure(`manifest: '{ kind: A, refs: [{ weight: 90 }, { weight: 10 }] }'
slider: { label: Canary, field: refs.1.weight, rest: refs.0.weight, from: 0, to: 100 }`);
  expect('figure' in read && Object.values(figureAt(read.figure, 30).files).join()).toContain(
    '[{"weight":70},{"weight":30}]',
  );
});

it('a startup probe holds back the liveness probe, also after its first checks are forgotten', () => {
  const probe = { httpGet: { port: 81 }, periodSeconds: 2, failureThreshold: 200 };
  const container = { startupProbe: probe, livenessProbe: probe };
  const [boxes = []] = framesOf(
    'view: idea/probes\nuntil: pod running',
    workload('web', { image: 'nginx:1.27', container }),
  );
  expect(textOf(boxes)).toMatch(/startup probe.*still starting.*held back/);
});

it('the way in is not closed while some requests are answered', () => {
  const { frames } = filmOf(
    `cluster: { profile: cloud, workers: 3 }
prepare: [kubectl expose deploy web --port=80 --type=LoadBalancer, sleep 40]
show: [users, service/web, pods]
users: 10/s
run: { break: { kind: node-power-off, target: kind-worker } }
until: 30 requests lost`,
    app('web', 3),
  );
  expect(frames.flatMap(({ scene }) => scene.boxes).filter(({ id }) => id.startsWith('lost/'))).toEqual([]);
});

it('a victim is marked on its node, and is gone before another pod has its room', () => {
  const frames = framesOf(
    'show: [nodes]\ncluster: { workers: 1 }\nrun: kubectl scale deploy/pay --replicas=1',
    { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'high' }, value: 9 },
    app('batch', 2),
    app('pay', 0, { priorityClassName: 'high' }),
  );
  expect(textOf(frames.flat())).toContain('evicted');
  for (const boxes of frames)
    expect(
      boxes.filter(({ id, label }) => id.startsWith('Pod/') && label?.includes('kind-worker')).length,
    ).toBeLessThan(3);
});

it('shares follow the weights, and a backend without pods keeps its share and fails', () => {
  const apiVersion = 'gateway.networking.k8s.io/v1';
  const listeners = [{ name: 'http', port: 80, protocol: 'HTTP' }];
  const backendRefs = Object.entries({ one: 90, two: 10 }).map(([name, weight]) => ({ name, port: 80, weight }));
  const frames = framesOf(
    `show: [users, httproute/shop, pods]
prepare: kubectl expose deploy one two --port=80
users: shop.example/
run: kubectl scale deploy/two --replicas=0
until: request lost`,
    app('one', 1),
    app('two', 1),
    { apiVersion, kind: 'Gateway', metadata: { name: 'edge' }, spec: { gatewayClassName: 'orrery', listeners } },
    {
      apiVersion,
      kind: 'HTTPRoute',
      metadata: { name: 'shop' },
      spec: { parentRefs: [{ name: 'edge' }], hostnames: ['shop.example'], rules: [{ backendRefs }] },
    },
  );
  for (const boxes of frames) expect(textOf(boxes).match(/\d+%/g)).toEqual(['90%', '10%']);
  expect(frames.at(-1)?.filter(({ id }) => id === 'lost/Service/default/two')).toHaveLength(1);
});
