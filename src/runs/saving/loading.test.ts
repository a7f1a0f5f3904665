// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import type { Run } from '../../model/runs/run.ts';
import { MAX_FILE_CHARS, readRun, runFromPayload, runToPayload, writeRun } from '../file/run-file.ts';
import { outcomeOf } from './test-outcome.ts';
import { LATER_ENGINES, type LaterEngine, onEngine, open, Player } from './test-runs.ts';

const ENGINES = Object.keys(LATER_ENGINES) as LaterEngine[];
const podsOf = ({ cluster }: Player): Pod[] => cluster.list('Pod', 'default') as Pod[];
const placesOf = (player: Player): string[] => podsOf(player).map((pod) => `${pod.metadata.name} ${pod.spec.nodeName}`);

/** A user who names generated things in every way that there is. */
function busyUser(): { run: Run; player: Player; selected: string } {
  const player = new Player({ seed: 7, profile: 'cloud', workers: 4 });
  const { cluster } = player;
  player.type('kubectl create deployment shop --image=nginx:1.27 --replicas=3 --port=80', 25_000);
  player.type('kubectl expose deployment shop --type=NodePort');
  const [first, second, third] = podsOf(player) as [Pod, Pod, Pod];
  const { name, uid } = first.metadata;
  const { clusterIP, ports } = (cluster.get('Service', 'default', 'shop') as Service).spec;
  const container = third.status?.containerStatuses?.[0]?.containerID?.slice('containerd://'.length, 26);
  const proxy = cluster.list('Pod', 'kube-system').filter(({ metadata }) => metadata.name.startsWith('kube-proxy'));
  player.type(`kubectl label pod ${name} keep=me`);
  player.type(`kubectl get pods -o name | grep ${second.metadata.name.slice(-5)} | xargs kubectl delete`);
  const urls = [clusterIP, `${first.status?.hostIP}:${ports?.[0]?.nodePort}`, third.status?.podIP];
  for (const url of urls) player.type(`kubectl exec ${name} -- curl -sfm2 -o /dev/null ${url}`, 3_000);
  player.type(`ssh ${third.spec.nodeName} crictl stop ${container}`);
  player.type(
    `kubectl get ${cluster
      .list('EndpointSlice', 'default')
      .map((one) => `endpointslice/${one.metadata.name}`)
      .join(' ')}`,
  );
  player.type(`kubectl -n kube-system logs ${proxy[0]?.metadata.name}`);
  player.act({ act: 'inject', fault: { kind: 'container-crash', target: `default/${name}` } });
  const patch = { metadata: { uid, labels: { by: 'api' } } };
  const path = `/api/v1/namespaces/default/pods/${name}`;
  player.act({
    act: 'request',
    request: { method: 'PATCH', path, headers: { 'content-type': 'application/merge-patch+json' }, body: patch },
  });
  const replacement = podsOf(player).find(
    (pod) => ![first, third].some((old) => old.metadata.uid === pod.metadata.uid),
  );
  player.act(
    { act: 'delete', ref: { kind: 'Pod', namespace: 'default', name: replacement?.metadata.name ?? '' } },
    30_000,
  );
  const selected = proxy[1]?.metadata.name ?? '';
  return { run: player.save({ selection: `Pod/kube-system/${selected}` }), player, selected };
}

describe('a run that this engine saved', () => {
  const { run, player, selected } = busyUser();

  it('replays exactly on this engine', () => {
    expect(run.inputs.filter(({ failed, refused }) => failed || refused)).toEqual([]);
    expect(open(run).report).toEqual({});
  });

  it.each(ENGINES)('has the same objects, with the same names, on an engine with %s', (engine) => {
    onEngine(engine, () => {
      const { player: again, report } = open(run);
      expect(report).toEqual({ differsAt: expect.any(Number) });
      expect(outcomeOf(again.cluster)).toEqual(outcomeOf(player.cluster));
      expect(placesOf(again)).toEqual(placesOf(player));
      expect(again.cluster.get('Pod', 'kube-system', selected)).toBeDefined();
      // This shows that the change matters: without its choices the run has other pods.
      expect(placesOf(open({ ...run, choices: {} }).player)).not.toEqual(placesOf(player));
    });
  });

  it('keeps its names when it is rewound, continued and saved again on a later engine', () => {
    onEngine('another DaemonSet, and every random stream shifted', () => {
      const { player: again } = open(run);
      again.history.seek(12_000);
      again.history.seek(Number.MAX_VALUE);
      expect(placesOf(again)).toEqual(placesOf(player));
      again.type('kubectl scale deployment shop --replicas=8');
      expect(open(again.save()).report).toEqual({});
    });
  });

  it('keeps the name of a pod that is one of hundreds, and still fits into a link', async () => {
    const crowd = new Player({ seed: 2, workers: 0 });
    crowd.type('kubectl create deployment many --image=nginx:1.27 --replicas=400', 30_000);
    for (const { metadata } of podsOf(crowd).slice(0, 6)) crowd.type(`kubectl label pod ${metadata.name} a=b`, 500);
    const payload = await runToPayload(crowd.save());
    expect(payload.length).toBeLessThan(4_000);
    const linked = await runFromPayload(payload);
    expect(onEngine('one more Event beside ScalingReplicaSet', () => open(linked).report.missed)).toBeUndefined();
  });
});

describe('a typed command that fails when a run is loaded', () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl create configmap a');
  player.type('kubectl get pdos');
  player.type('kubectl get configmap a; echo done');
  player.type('kubectl get configmap | grep -q "^a "');
  player.type('kubectl get pods -w');
  player.act({ act: 'type', terminal: '1', text: '\x03' });
  const run = player.save();
  const withoutFirst = { ...run, inputs: run.inputs.slice(1) };

  it('is reported only if it did not fail when the run was saved', () => {
    expect(open(run).report).toEqual({});
    expect(open(withoutFirst).report.missed).toEqual([
      { act: 'kubectl get configmap a', why: 'Error from server (NotFound): configmaps "a" not found' },
      { act: 'kubectl get configmap | grep -q "^a "', why: 'exit status 1' },
    ]);
  });

  it('is listed separately when the run does not say what failed then', () => {
    const inputs = withoutFirst.inputs.map(({ at, after, input }) => ({ at, after, input }));
    const { missed, failing } = open({ ...run, inputs, choices: undefined }).report;
    expect(missed).toBeUndefined();
    expect(failing).toEqual([{ act: 'kubectl get configmap | grep -q "^a "', why: 'exit status 1' }]);
  });

  it('is not listed for such a run if it is a mistake that failed in every release', () => {
    const clumsy = new Player({ seed: 1, workers: 1 });
    const mistakes = ['kubeclt get pods', 'kubectl gte pods', 'kubectl get pods --wide', 'kubectl logs shpo'];
    mistakes.push('kubectl apply -f none.yaml', 'kubectl create namespace default', 'kubectl create deployment web');
    for (const line of mistakes) clumsy.type(line);
    const saved = clumsy.save();
    expect(saved.inputs.filter(({ failed }) => failed)).toHaveLength(mistakes.length);
    const inputs = saved.inputs.map(({ at, after, input }) => ({ at, after, input }));
    const { report } = open({ ...saved, inputs, choices: undefined, ending: undefined, digest: 'of another engine' });
    expect(report).toEqual({ differsAt: expect.any(Number) });
  });
});

describe('a run that ends differently', () => {
  it('says what differs', () => {
    const player = new Player({ seed: 1, workers: 1 });
    player.type('kubectl create deployment web --image=nginx:1.27 --replicas=2');
    const run = player.save();
    const [input] = run.inputs as [Run['inputs'][0]];
    const text = 'kubectl create deployment web --image=nginx:1.72 --replicas=2\n';
    const { report } = open({ ...run, inputs: [{ ...input, input: { act: 'type', terminal: '1', text } }] });
    expect(report.differences).toEqual([{ of: 'Pod web', was: '2 Running', is: '2 ImagePullBackOff' }]);
  });

  const reportOn = (name: string) =>
    open(
      readRun(readFileSync(new URL(`../../testing/testdata/released/dcb86e3/${name}.json`, import.meta.url), 'utf8')),
    ).report;

  it('names a command that fails in the middle of a line', () => {
    expect(reportOn('etcdctl').failing).toMatchObject([
      { act: expect.stringMatching(/^kubectl .* etcdctl member list$/) },
    ]);
  });

  it('names an image that cannot be pulled any more, and the command that still waits for it', () => {
    expect(reportOn('example-image')).toMatchObject({
      missed: [{ act: 'pull registry.example.com/shop:1.0' }],
      failing: [{ act: 'kubectl wait --for=condition=ready pod/own --timeout=30s' }],
    });
  });
});

describe('whatever the page saves can be opened:', () => {
  it('more than 5,000 typed lines', { tags: 'long' }, () => {
    const player = new Player({ workers: 0, addons: false });
    for (let i = 0; i < 5_001; i++) player.type(`n=${i}`, 1);
    const { player: again, report } = open(player.save());
    expect(report).toEqual({});
    expect(again.history.script.inputs).toHaveLength(5_001);
  });

  it('more than seven days', () => {
    const until = { at: 30 * 24 * 3_600_000, after: 1e9 };
    expect(readRun(writeRun({ ...new Player({ workers: 0 }).save(), until })).until).toEqual(until);
  });

  it('a run that has grown until it accepts no more acts', () => {
    const player = new Player({ workers: 0, addons: false });
    const large = { act: 'heal', note: ' '.repeat(MAX_FILE_CHARS / 4) } as const;
    const errors: (string | undefined)[] = [];
    for (let i = 0; i < 4; i++) player.history.input(large, ({ error }) => errors.push(error?.message));
    expect(errors).toEqual([undefined, undefined, undefined, expect.stringContaining('save it')]);
    expect(player.save().inputs).toHaveLength(3);
  });
});
