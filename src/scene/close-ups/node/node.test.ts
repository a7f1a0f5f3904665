// @module-tag slow

import { describe, expect, it } from 'vitest';
import { type ClusterOptions, createCluster } from '../../../engine/index.ts';
import { answered } from '../../../headless/scene.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { manifestsOf, type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Action, Scene, View } from '../../kit/scene.ts';
import { nodeView, podView } from './index.ts';
import { TROUBLED, WEB } from './test-pods.ts';

const SIZE = { width: 1440, height: 728 };

function clusterWith(objects: readonly object[], options: ClusterOptions = {}, ms = 40_000): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  watched.cluster.apply([...objects]);
  watched.cluster.advance(ms);
  return watched;
}

const draw = (view: View, watched: Watched, choices?: Focus['choices']): Scene =>
  answered(view, watched, { choices }, SIZE);

/** The text of each box whose id begins so. */
const read = ({ boxes }: Scene, id = ''): string[] =>
  boxes.filter((box) => box.id.startsWith(id)).map((box) => textOf([box]));

function firstWebPod({ state }: Watched): { name: string; node: string; view: View } {
  const pods = state.keysOfKind('Pod').filter((key) => key.includes('/web-'));
  const pod = pods.map((key) => state.object<Pod>(key)).find((one) => one?.spec.nodeName === 'kind-worker') as Pod;
  return { name: pod.metadata.name, node: 'kind-worker', view: podView('default', pod.metadata.name) };
}

const figuresOf = (scene: Scene): string[] =>
  read(scene, 'rule/').map((line) =>
    line.replace(/^\S+ (on this node|on \S+|the open pod) | (KUBE-SEP|endpoint)-.*/g, ''),
  );

describe('the packet filter', () => {
  it('shows why the chances 1/3, 1/2 and 1 give each pod a third, with the chains that iptables-save prints', () => {
    const watched = clusterWith(WEB);
    const scene = draw(nodeView('kind-worker'), watched);
    expect(figuresOf(scene)).toEqual(['all × 1/3 = 1/3', '2/3 × 1/2 = 1/3', '1/3 × 1 = 1/3']);
    const printed = [
      ...(watched.cluster.rules('kind-worker')?.text ?? '').matchAll(/default\/web -> (\S+)".*-j (\S+)/g),
    ];
    const drawn = read(scene, 'rule/').map((line) => [line.split(' ')[0], line.split(' ').at(-1)]);
    expect(drawn).toEqual(printed.map(([, address, chain]) => [address, chain]));
  });

  it('shows one number and a map in nftables mode', () => {
    const scene = draw(nodeView('kind-worker'), clusterWith(WEB, { proxyConfig: { mode: 'nftables' } }));
    expect(figuresOf(scene)).toEqual(['0 1/3', '1 1/3', '2 1/3']);
    expect(read(scene, 'filter/')[0]).toMatch(/@service-ips.*service-\w+-default\/web\/tcp\/.*numgen random mod 3/);
    expect(textOf(scene.boxes)).not.toContain('KUBE-');
  });

  it('shows before and after when a readiness probe fails, and later only what is left', () => {
    const watched = clusterWith(WEB);
    const { name, view } = firstWebPod(watched);
    watched.cluster.inject({ kind: 'probe-fail', target: `default/${name}`, probe: 'readiness' });
    watched.cluster.advance(8_000);
    const scene = draw(view, watched);
    expect(figuresOf(scene)).toEqual([
      expect.stringContaining('removed 1/3 – 1/3 0'),
      'all 1/2 1/3 1/2',
      '1/2 1 1/3 1/2',
    ]);
    const { label } = scene.boxes.find(({ id }) => id === 'container/nginx') ?? {};
    expect(label).toMatch(/Liveness probe: 12 of the last 12 passed.*Readiness probe: 8 of the last 12 passed, failed/);
    watched.cluster.advance(20_000);
    expect(figuresOf(draw(view, watched))).toEqual(['all × 1/2 = 1/2', '1/2 × 1 = 1/2']);
  });

  it('lights the rule that a followed request took, on the node that chose', () => {
    const watched = clusterWith(WEB);
    watched.cluster.ask({ to: 'Service/default/web', perSecond: 5 });
    watched.cluster.advance(3_000);
    const { action } = draw(nodeView('kind-control-plane'), watched).boxes.find(({ id }) => id === 'follow') ?? {};
    const { view, choices } = action as Extract<Action, { do: 'open' }>;
    const scene = draw(nodeView(view.slice('node/'.length)), watched, choices);
    expect(read(scene, 'filter/')[0]).toMatch(/came by .*KUBE-NODEPORTS,\s+KUBE-EXT-/);
    const lit = scene.boxes.filter(({ isActive }) => isActive);
    expect(lit.map(({ id }) => id.split('/').at(-1))).toEqual([
      watched.cluster.follow(Number(choices?.request))?.endpoint,
    ]);
  });

  it('marks a rule that leads to a pod that is gone while kube-proxy is stopped', () => {
    const watched = clusterWith(manifestsOf({ name: 'web', replicas: 3 }));
    watched.cluster.inject({ kind: 'kube-proxy-stop', target: 'kind-worker' });
    watched.cluster.run('kubectl scale deployment web --replicas=2');
    watched.cluster.advance(10_000);
    const rules = read(draw(nodeView('kind-worker'), watched), 'rule/');
    expect(rules.map((line) => line.includes('no longer an endpoint')).sort()).toEqual([false, false, true]);
  });

  it('says that a Service without endpoints refuses connections', () => {
    const watched = clusterWith(manifestsOf({ name: 'web', replicas: 0 }));
    expect(read(draw(nodeView('kind-worker'), watched), 'filter/')[0]).toContain('REJECT: No ready endpoint');
  });
});

describe('a pod', () => {
  const troubled = clusterWith(TROUBLED, {}, 100_000);
  const reading = (name: string): string => textOf(draw(podView('default', name), troubled).boxes);

  it.each([
    ['exits', /CrashLoopBackOff.*exit code 1\. Last output: DATABASE_URL is not set.*back-off ends in \d+ s/],
    ['completes', /CrashLoopBackOff.*exit code 0\..*restartPolicy Always/],
    ['hungry', /CrashLoopBackOff.*more memory than its limit of 100Mi/],
    ['deaf', /its liveness probe kept failing.*GET :80\/healthz.*statuscode: 404/],
    ['no-image', /nginx:no-such-tag.*not found.*tries the pull again/],
    ['too-big', /has no node yet.*Insufficient cpu/],
    ['nobody', /There is no pod named nobody/],
  ])('%s says why it does not run', (name, cause) => {
    expect(reading(name)).toMatch(cause);
  });

  it('with 12 containers has one open, and fits the stage', () => {
    const scene = answered(podView('default', 'twelve'), troubled, {}, { width: 1440, height: 860 });
    expect(read(scene, 'container/').map((words) => words.includes('Memory'))).toEqual([
      true,
      ...Array(11).fill(false),
    ]);
    expect(scene.height).toBe(860);
  });

  it('counts its back-off down to the restart', () => {
    const { cluster, state } = troubled;
    const restarts = () => state.object<Pod>('Pod/default/exits')?.status?.containerStatuses?.[0]?.restartCount ?? 0;
    const before = restarts();
    const left = Number(/back-off ends in (\d+) s/.exec(reading('exits'))?.[1]);
    cluster.advance((left - 2) * 1000);
    expect([restarts(), reading('exits')]).toEqual([before, expect.stringContaining('back-off ends in 2 s')]);
    cluster.advance(6_000);
    expect(restarts()).toBe(before + 1);
  });

  it('shows its termination as a timeline, also after it is gone', () => {
    const watched = clusterWith(WEB);
    const { name, view } = firstWebPod(watched);
    watched.cluster.run(`kubectl delete pod ${name} --wait=false`);
    watched.cluster.advance(2_000);
    expect(read(draw(view, watched), 'termination')[0]).toMatch(/2[89] s left.*30 s SIGKILL to whatever still runs/);
    watched.cluster.advance(40_000);
    const scene = draw(view, watched);
    expect(textOf(scene.boxes)).toContain(`Pod ${name} has been deleted.`);
    expect(read(scene, 'termination')[0]).toMatch(
      /preStop hook of nginx \S+ s Endpoint removed from Service web 5 s SIGTERM to nginx 5.1 s nginx exited with code 0 5.1 s SIGTERM to log-shipper 30 s SIGKILL to log-shipper$/,
    );
  });
});

describe('a node', () => {
  it("shows only the half that a lesson names, and fits the lesson's stage", () => {
    const watched = clusterWith(WEB);
    const size = { width: 720, height: 500 };
    const cards = (only: readonly string[]) => {
      const { boxes, height } = answered(nodeView('kind-worker'), watched, { only }, size);
      return [height, ...boxes.flatMap(({ id }) => /^(.*)@kind-worker$/.exec(id)?.[1] ?? [])];
    };
    expect(cards(['workers', 'kubelet'])).toEqual([size.height, 'kubelet', 'containerd']);
    expect(cards(['workers', 'kube-proxy'])).toEqual([size.height, 'kube-proxy']);
  });

  it('says when it has no power, and still shows its pods', () => {
    const watched = clusterWith(WEB);
    const { name, node, view } = firstWebPod(watched);
    watched.cluster.inject({ kind: 'node-power-off', target: node });
    watched.cluster.advance(1_000);
    for (const scene of [draw(nodeView(node), watched), draw(view, watched)]) {
      expect(read(scene, 'notice')[0]).toContain('This machine has no power.');
      expect(read(scene, `Pod/default/${name}`)[0]).toContain(name);
      expect(read(scene, 'rule/')).toEqual([]);
    }
  });

  it('with 110 pods and 1,000 Services fits the stage, and any Service is a few presses away', { tags: 'long' }, () => {
    const services = Array.from({ length: 1000 }, (_, i) => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: `s-${1000 + i}` },
      spec: { ports: [{ port: 80 }] },
    }));
    const objects = [...manifestsOf({ name: 'web', replicas: 108 }), ...services];
    const watched = clusterWith(objects, { workers: 1 }, 90_000);
    const view = nodeView('kind-worker');
    const first = draw(view, watched);
    expect([read(first, 'Pod/').length, first.height, flawsOf(first)]).toEqual([110, SIZE.height, []]);
    const choices: Record<string, string> = {};
    const holds = ({ label = '' }): boolean => {
      const [, from = '', to = ''] = /from (\S+) to (\S+)/.exec(label) ?? [];
      return label.startsWith('s-1617 ') || (from <= 's-1617' && (to >= 's-1617' || to.includes('/')));
    };
    for (let presses = 0; presses < 7 && choices.service === undefined; presses++) {
      const { action } = draw(view, watched, choices).boxes.find(holds) ?? {};
      if (action?.do === 'choose') choices[action.name] = action.value;
    }
    expect(read(draw(view, watched, choices), 'Service/')[0]).toContain('Service s-1617');
  });
});
