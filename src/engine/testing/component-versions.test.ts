// @module-tag slow

import { describe, expect, test } from 'vitest';
import { VERSIONS } from '../../model/versions/releases.ts';
import { statefulSetController } from '../components/controllers/statefulset/index.ts';
import { WorkloadCluster } from '../components/controllers/testing.ts';
import { typist } from './typist.ts';
import { CLAIM_TEMPLATES, job, statefulSet, told } from './workloads.ts';

describe.each(VERSIONS)('the components of %s', (version) => {
  const from36 = version !== '1.35';
  const from37 = version === '1.37';
  const { cluster, run } = typist({ version, proxyConfig: { mode: 'nftables', conntrack: { maxPerCore: 500_000 } } });
  const field = (object: string, path: string): string => run(`kubectl get ${object} -o jsonpath='{${path}}'`);
  const onNode = (line: string): string => run(`docker exec kind-worker ${line}`);
  const change = (line: string, ms = 10_000): void => {
    run(line);
    cluster.advance(ms);
  };

  test('a suspended Job and its start time', () => {
    cluster.apply(job('work', 'sleep 999'));
    cluster.advance(2_000);
    change(`kubectl patch job work -p '{"spec":{"suspend":true}}'`);
    expect(field('job work', '.status.conditions[0].type')).toBe('Suspended');
    expect(field('job work', '.status.startTime') === '').toBe(from36);
  });

  test('the current revision with OnDelete, and the use of a claim', () => {
    cluster.apply(
      statefulSet('db', { replicas: 1, updateStrategy: { type: 'OnDelete' }, volumeClaimTemplates: CLAIM_TEMPLATES }),
    );
    cluster.advance(30_000);
    change('kubectl set env sts/db A=b; kubectl delete pod db-0');
    expect(field('sts db', '.status.currentRevision') === field('sts db', '.status.updateRevision')).toBe(from37);
    const use = (): string => field('pvc', '.items[0].status.conditions[*].reason');
    expect(use()).toBe(from37 ? 'PodUsingPVC' : '');
    change('kubectl delete sts db');
    expect(use()).toBe(from37 ? 'NoPodsUsingPVC' : '');
    expect(field('clusterrole system:controller:pvc-protection-controller', '.rules').includes('claims/status')).toBe(
      from36,
    );
  });

  test('a StatefulSet deletes a pod that is already gone', () => {
    const world = new WorkloadCluster([statefulSetController]);
    world.version = version;
    world.put({ ...statefulSet('db', { replicas: 1 }), metadata: { name: 'db', namespace: 'default' } });
    world.bringUp();
    world.intercept = ({ method }) => (method === 'DELETE' ? { status: 404 } : undefined);
    world.setPhase(world.pods()[0]!, 'Failed');
    world.run();
    expect(world.events.at(-1)).toContain(from36 ? 'SuccessfulDelete' : 'FailedDelete');
  });

  test('an autoscaler is created and edited', () => {
    change('kubectl create deployment web --image=nginx:1.27; kubectl autoscale deployment web --min=2 --max=5', 1_000);
    expect(field('deploy web', '.spec.replicas')).toBe(from37 ? '2' : '1');
    change(`kubectl patch hpa web -p '{"spec":{"minReplicas":3}}'`, 1_000);
    expect(field('deploy web', '.spec.replicas')).toBe(from37 ? '3' : '1');
    cluster.advance(20_000);
    expect(field('hpa web', '.status.observedGeneration')).toBe(from37 ? '2' : '');
    expect(field('hpa web', '.status.conditions[*].reason').includes('NotScaledToZero')).toBe(from37);
  });

  test('the table of nftables carries requests, also after an edit', () => {
    change('kubectl expose deployment web --port 80');
    const table = onNode('nft list table ip kube-proxy');
    expect(table.includes('chain endpoint-')).toBe(!from36);
    expect(/dnat ip to numgen random mod 3 map \{ 0 : [\d.]+ \. 80, 1 : /.test(table)).toBe(from36);
    expect(table.includes('numgen random mod 1 ')).toBe(!from37);
    const endpoints = cluster.rules('kind-worker')?.ports.flatMap(({ ways }) => ways.flatMap((way) => way.endpoints));
    expect(endpoints?.filter(({ line }) => !line.includes('dnat'))).toEqual([]);
    expect(run('kubectl exec deploy/web -- curl -s web')).toContain('Welcome');
    expect(onNode('nft add chain ip kube-proxy mine')).toBe('');
    expect(run('kubectl exec deploy/web -- curl -s web')).toContain('Welcome');
  });

  test('the size of the connection table', () => {
    expect(onNode('cat /proc/sys/net/netfilter/nf_conntrack_max')).toBe(from36 ? '1048576' : '2000000');
  });

  test('kube-proxy sees its node get another address', () => {
    change(
      `kubectl patch node kind-worker --subresource=status --type=json -p '[{"op":"replace","path":"/status/addresses/0/address","value":"172.18.0.99"}]'`,
      5_000,
    );
    const exits = field('pod -n kube-system -l k8s-app=kube-proxy', '..terminated.exitCode');
    expect(exits.includes('1')).toBe(from37);
  });

  test('kube-proxy starts without a mode, and with IPVS', () => {
    for (const edit of ['s/mode: nftables/mode: ipvs/', '/mode: ipvs/d']) {
      run(`kubectl -n kube-system get cm kube-proxy -o yaml | sed '${edit}' | kubectl replace -f -`);
      change('kubectl -n kube-system delete pod -l k8s-app=kube-proxy');
    }
    expect(told(cluster, 'IPVSDeprecation')[0]).toContain(from37 ? 'removed in Kubernetes 1.43' : 'a future release');
    expect(told(cluster, 'KubeProxyDefaultMode').length > 0).toBe(from37);
  });

  test('a node without power becomes NotReady', () => {
    cluster.advance(120_000);
    change('docker kill kind-worker', 60_000);
    expect(run('kubectl get node kind-worker')).toContain('NotReady');
  });
});
