// @module-tag slow

/** Load has consequences: queues, throttling, shared CPUs and the end of memory, in whole clusters. */
import { describe, expect, it } from 'vitest';
import type { Event, Pod } from '../../model/api/generated/types.ts';
import type { ContainerLoad } from '../../model/pictures/resources.ts';
import type { UsersSpec } from '../../model/views/users.ts';
import { type ClusterOptions, perform, restore } from '../index.ts';
import { typist } from './typist.ts';

const NODE = 'kind-worker';
const BURNER = { image: 'polinux/stress', command: ['stress', '--cpu', '8'] };
const requesting = (cpu: string) => ({ resources: { requests: { cpu } } });
const limited = (limits: object) => ({ resources: { limits } });

/** A node with pods. A string describes the pod's image, and an object is the rest of its container. */
function node(pods: Record<string, readonly [description: string, container?: object]>, options?: ClusterOptions) {
  const { cluster, run } = typist(options);
  const add = (more: typeof pods): void => {
    const entries = Object.entries(more);
    const data = Object.fromEntries(entries.map(([name, [text]]) => [name, `{image: ${name}, ports: [80], ${text}}`]));
    cluster.apply([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'orrery-images' }, data }]);
    cluster.advance(100);
    cluster.apply(
      entries.map(([name, [, container]]) => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: { containers: [{ name, image: `${name}:1`, ...container }] },
      })),
    );
    cluster.advance(10_000);
  };
  add(pods);
  const pod = (name: string) => cluster.get('Pod', 'default', name) as Pod;
  const loads = () => cluster.forPicture({ name: 'nodeLoad', about: { node: NODE } }) as ContainerLoad[];
  return {
    cluster,
    run,
    add,
    pod,
    status: (name: string) => pod(name).status?.containerStatuses?.[0],
    load: (name: string) => loads().find(({ container }) => container === name) as ContainerLoad,
    users: (name: string) => cluster.users().find((one) => one.name === name),
    ask: (name: string, perSecond: number, more: Partial<UsersSpec> = {}) =>
      perform(cluster, {
        act: 'ask',
        users: { name, to: `http://${pod(name).status?.podIP}`, from: NODE, perSecond, ...more },
      }),
    stat: (name: string): Record<string, number> =>
      Object.fromEntries(
        run(`kubectl exec ${name} -- cat /sys/fs/cgroup/cpu.stat`)
          .split('\n')
          .map((line) => [line.split(' ')[0], Number(line.split(' ')[1])]),
      ),
    events: (reason: string) => (cluster.list('Event') as Event[]).filter((event) => event.reason === reason),
  };
}

describe('CPU', () => {
  it('a limit throttles answers although the average use is far below it', () => {
    const { cluster, ask, users, stat } = node({
      tight: ['answerCpuMs: 50', limited({ cpu: '200m' })],
      free: ['answerCpuMs: 50'],
    });
    for (const name of ['tight', 'free']) ask(name, 1);
    cluster.advance(29_900);
    expect(users('free')?.latency?.p50).toBeCloseTo(50, -1);
    expect(users('tight')?.latency?.p50).toBeGreaterThan(120);
    const { usage_usec = 0, nr_throttled = 0, nr_periods = 0 } = stat('tight');
    expect(usage_usec / 1e6).toBeCloseTo(1.55, 1);
    expect(nr_throttled / nr_periods).toBeGreaterThan(0.5);
    expect(stat('free')).toMatchObject({ nr_periods: 0, nr_throttled: 0 });
  });

  it('a busy loop is throttled in every period, and cpu.stat follows a resize', () => {
    const loop = { image: 'busybox:1.36', command: ['sh', '-c', 'while true; do :; done'] };
    const { cluster, run, stat } = node({ loop: ['', { ...loop, ...limited({ cpu: '250m' }) }] });
    const inTenSeconds = (name: string): number => {
      const [before = 0, since] = [stat('loop')[name], cluster.now];
      cluster.advance(10_000);
      return (((stat('loop')[name] ?? 0) - before) * 10_000) / (cluster.now - since);
    };
    expect(inTenSeconds('nr_throttled')).toBeCloseTo(100, -1);
    expect(inTenSeconds('usage_usec') / 1e6).toBeCloseTo(2.5, 1);
    run(
      `kubectl patch pod loop --subresource=resize -p '{"spec":{"containers":[{"name":"loop","resources":{"limits":{"cpu":"500m"}}}]}}'`,
    );
    cluster.advance(5_000);
    expect(inTenSeconds('usage_usec') / 1e6).toBeCloseTo(5, 1);
  });

  it('ten cores of requests do not fit on four, which are shared by the pods’ requests', () => {
    const { cluster, ask, users, stat } = node({
      big: ['answerCpuMs: 100', requesting('1500m')],
      small: ['answerCpuMs: 100', requesting('500m')],
    });
    for (const name of ['big', 'small']) ask(name, 50);
    cluster.advance(10_000);
    const used = () => ['big', 'small'].map((name) => (stat(name).usage_usec ?? 0) / 1e6);
    const before = used();
    cluster.advance(20_000);
    const [big = 0, small = 0] = used().map((seconds, n) => (seconds - (before[n] ?? 0)) / 20);
    expect(big).toBeCloseTo(3, 0.7);
    expect(small).toBeCloseTo(1, 0.7);
    expect(users('small')?.failure).toMatchObject({ because: 'too-late', slowedBy: 'node-cpu' });
  });

  it('a burner starves a server without a request, and not one that has one', () => {
    const { cluster, add, ask, users, load } = node({
      poor: ['answerCpuMs: 20'],
      safe: ['answerCpuMs: 20', requesting('500m')],
    });
    for (const name of ['poor', 'safe']) ask(name, 20);
    add({ burner: ['', { ...BURNER, ...requesting('2') }] });
    cluster.advance(20_000);
    expect(users('safe')?.total.lost).toBe(0);
    expect(users('poor')?.failure).toMatchObject({ slowedBy: 'node-cpu' });
    expect(load('burner').cpuMillis).toBeCloseTo(3530, -2);
    cluster.run('kubectl delete pod burner --now');
    cluster.advance(30_000);
    expect(load('poor').waitMs).toBe(0);
  });

  it('one long request holds nobody up while cores are free', () => {
    const { cluster, ask, load } = node({ app: ['answerCpuMs: 8000', limited({ cpu: '2' })] });
    ask('app', 1, { times: 1 });
    cluster.advance(1_000);
    expect(load('app')).toMatchObject({ queued: 1, waitMs: 0, throttledPeriods: 0 });
  });

  it('a server that is warming up is overloaded by what it later bears', () => {
    const { cluster, ask, load } = node({ app: ['answerCpuMs: 20, concurrency: 1, warmUpMs: 40000'] });
    ask('app', 20);
    cluster.advance(10_000);
    expect(load('app')).toMatchObject({ slowedBy: 'workers', waitMs: expect.toSatisfy((ms) => ms > 1_000) });
    cluster.advance(60_000);
    expect(load('app').queued).toBeLessThan(2);
  });
});

describe('a queue', () => {
  it('is bounded, is worked off although its clients have left, and continues from a snapshot', () => {
    const { cluster, ask, load } = node({ app: ['answerCpuMs: 20, concurrency: 1'] });
    ask('app', 1000, { times: 3000, patienceMs: 500 });
    cluster.advance(2_990);
    expect(load('app').queued).toBeCloseTo(1025, -1);
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(10_000);
    expect(load('app')).toMatchObject({ cpuMillis: expect.closeTo(1000, -2), queued: expect.closeTo(525, -1) });
    expect(copy.digest()).toBe(cluster.digest());
  });

  it('with a stated limit rejects the excess at once, and answers the rest in time', () => {
    const { cluster, ask, users } = node({ app: ['answerCpuMs: 20, concurrency: 1, queueLimit: 10'] });
    ask('app', 100, { times: 1000 });
    cluster.advance(11_000);
    expect(users('app')?.total).toMatchObject({ answered: expect.closeTo(510, -1), lost: 0 });
    expect(users('app')?.failure).toEqual({ because: 'shed', slowedBy: 'workers' });
  });

  it('fills when the workers wait for a slow dependency', () => {
    const { cluster, add, pod, ask, load } = node({ slow: ['routes: [{delayMs: 1000}]'] });
    add({ front: [`concurrency: 4, routes: [{calls: "http://${pod('slow').status?.podIP}"}]`] });
    ask('front', 8);
    cluster.advance(10_000);
    expect(load('front')).toMatchObject({ slowedBy: 'workers', waitMs: expect.toSatisfy((ms) => ms > 5_000) });
  });

  it('takes memory, until the container is killed at its limit', () => {
    const { cluster, ask, status, users } = node({
      app: ['answerCpuMs: 50, concurrency: 1, requestMemoryKiB: 1024, startMs: 5000', limited({ memory: '64Mi' })],
    });
    ask('app', 40);
    cluster.advance(6_000);
    expect(status('app')?.lastState?.terminated?.reason).toBe('OOMKilled');
    expect(users('app')?.failure).toMatchObject({ isOutOfMemory: true });
  });

  it('a slow server fills its own memory and that of its callers, which a fast one does not', () => {
    const { cluster, run, add, ask, status, load } = node({
      slow: ['routes: [{path: /fast}, {delayMs: 20000}]', { ports: [{ containerPort: 80 }] }],
    });
    run('kubectl label pod slow app=slow; kubectl expose pod slow');
    const calling = (path: string) => [`routes: [{calls: "http://slow${path}"}]`, limited({ memory: '12Mi' })] as const;
    add({ stuck: calling('/'), fine: calling('/fast') });
    for (const name of ['stuck', 'fine']) ask(name, 30, { times: 210, patienceMs: 30_000 });
    cluster.advance(8_000);
    expect(['stuck', 'fine'].map((name) => status(name)?.lastState?.terminated?.reason)).toEqual([
      'OOMKilled',
      undefined,
    ]);
    const held = load('slow').memoryBytes;
    cluster.advance(25_000);
    expect((held - load('slow').memoryBytes) / 2 ** 20).toBeGreaterThan(5);
  });
});

describe.each([true, false])('with shortcuts %s, probes', (shortcuts) => {
  const probed = (probe: object) => ({ livenessProbe: { periodSeconds: 2, ...probe }, ...limited({ cpu: '200m' }) });

  it('wait in the queue, unless they only connect', () => {
    const cost = 'answerCpuMs: 20';
    const pods = {
      http: [cost, probed({ httpGet: { port: 80 } })],
      exec: [cost, probed({ exec: { command: ['true'] } })],
      tcp: [cost, probed({ tcpSocket: { port: 80 } })],
    } as const;
    const { cluster, ask, events } = node(pods, { shortcuts });
    cluster.advance(20_000);
    expect(events('Unhealthy')).toEqual([]);
    for (const name of Object.keys(pods)) ask(name, 20);
    cluster.advance(12_000);
    expect(
      events('Killing')
        .map(({ involvedObject }) => involvedObject.name)
        .sort(),
    ).toEqual(['exec', 'http']);
  });

  it('fail when only the neighbours are busy', () => {
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 2 };
    const { cluster, add, status } = node(
      { app: ['', { readinessProbe }] },
      { shortcuts, nodeResources: { cpu: '1' } },
    );
    cluster.advance(20_000);
    expect(status('app')?.ready).toBe(true);
    const burners = Array.from({ length: 40 }, (_, n) => [`burner-${n}`, ['', BURNER] as const]);
    add({ ...Object.fromEntries(burners), strong: ['', { ...BURNER, ...requesting('800m') }] });
    cluster.advance(60_000);
    expect(status('app')?.ready).toBe(false);
  });
});

describe('a node’s memory', () => {
  const small = { nodeResources: { memory: '2Gi' } };
  const guaranteed = limited({ cpu: '100m', memory: '700Mi' });

  it('is kept free by eviction when it fills slowly', () => {
    const { cluster, pod, events } = node({ leak: ['memoryMiB: 1400, leakMiBPerMinute: 120'] }, small);
    cluster.advance(90_000);
    expect([pod('leak').status?.reason, events('SystemOOM')]).toEqual(['Evicted', []]);
  });

  it('runs out before the kubelet looks, and the kernel kills by QoS class rather than by size', () => {
    const { cluster, add, status, events, run } = node(
      { database: ['memoryMiB: 650', guaranteed], cache: ['memoryMiB: 300'] },
      small,
    );
    add({ report: ['memoryMiB: 800', { resources: { requests: { memory: '800Mi' } } }] });
    cluster.advance(20_000);
    expect(events('SystemOOM')[0]).toMatchObject({
      involvedObject: { kind: 'Node', name: NODE },
      message: expect.stringMatching(/^System OOM encountered, victim process: app, pid: \d+$/),
    });
    expect(status('cache')?.lastState?.terminated).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
    expect([status('database')?.restartCount, status('report')?.restartCount]).toEqual([0, 0]);
    expect(run('kubectl exec database -- cat /sys/fs/cgroup/memory.events')).toContain('oom_kill 0');
  });

  it('is not touched by a container that its own limit stops', () => {
    const { status, events } = node({ hog: ['memoryMiB: 9000', guaranteed], bystander: [''] }, small);
    expect(status('hog')?.lastState?.terminated?.reason).toBe('OOMKilled');
    expect([...events('SystemOOM'), ...events('Evicted')]).toEqual([]);
  });
});
