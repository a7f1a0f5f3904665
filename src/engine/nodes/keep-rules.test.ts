// @module-tag slow

import { describe, expect, it } from 'vitest';
import { nftList } from '../components/kube-proxy/nftables-table.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { networkOf } from '../packets/machine-network.ts';

function withWeb(mode: string): SimulatedCluster {
  const cluster = createCluster({ workers: 1, proxyConfig: { mode } });
  cluster.run('kubectl create deployment web --image nginx:1.27 --replicas 3');
  cluster.run(
    'kubectl expose deployment web --port 80 --type NodePort --cluster-ip 10.96.7.7 --session-affinity ClientIP',
  );
  cluster.run('kubectl create service clusterip empty --tcp 80');
  cluster.advance(20_000);
  return cluster;
}

function administrator(from: SimulatedCluster) {
  const cluster = from.fork();
  const run = (line: string): string =>
    cluster.run(line).text.split('\n').slice(1).join('\n').replace(/\$ $/, '').trimEnd();
  const on = (script: string, node = 'kind-worker'): string => run(`docker exec ${node} bash -c '${script}'`);
  /** The exit code of curl: 7 is a refusal, and 28 silence. */
  const curl = (url = '10.96.7.7', node = 'kind-worker'): number =>
    Number(on(`curl -s -m 1 -o /dev/null ${url}; echo $?`, node));
  const wait = (ms: number, line?: string): void => {
    if (line) run(line);
    cluster.advance(ms);
  };
  return { cluster, run, on, curl, wait };
}

const NEW_SERVICE = 'kubectl create service clusterip late --tcp 80';
const LOG = 'crictl logs $(crictl ps -q --name kube-proxy)';
const HEALTH = 'kind-worker:10256/healthz';

describe('iptables', () => {
  const base = withWeb('iptables');

  it('restores what it has saved, rule for rule', () => {
    const { cluster, on, curl } = administrator(base);
    const rules = (): string => cluster.iptablesSave('kind-worker').replace(/^#.*/gm, '');
    const before = rules();
    expect(on('iptables-save > /tmp/rules; iptables -t nat -F; iptables -t nat -X; iptables -F')).toBe('');
    expect(curl()).not.toBe(0);
    expect(on('cat /tmp/rules | iptables-restore')).toBe('');
    expect(rules()).toBe(before);
    expect(curl()).toBe(0);
  });

  it('leaves a flushed table broken until the hourly full sync', () => {
    const { cluster, on, curl, wait } = administrator(base);
    on('iptables -t nat -F');
    wait(65_000, NEW_SERVICE);
    expect(on('iptables -t nat -S')).toMatch(/-j KIND-MASQ-AGENT[\s\S]*-A KUBE-SERVICES -d 10.96.7.7/);
    expect(curl()).not.toBe(0);
    expect(networkOf(cluster.kernel, 'kind-worker').state?.editedRules?.lost).toContain('default/web');
    wait(3_600_000);
    expect(curl()).toBe(0);
  });

  it('has its rules back within a sync period when the canary is deleted too', () => {
    const { on, curl, wait } = administrator(base);
    on('for t in nat filter mangle; do iptables -t $t -F; iptables -t $t -X; done');
    expect(on('iptables -t nat -S')).not.toContain('KUBE');
    wait(31_000);
    expect(curl()).toBe(0);
    wait(31_000);
    expect(on('iptables -t mangle -S')).toContain('KUBE-KUBELET-CANARY');
  });

  it('makes a partial sync fail when chains are missing, and a full one follows', () => {
    const { on, curl, wait } = administrator(base);
    on('iptables -t nat -F; iptables -t nat -X');
    wait(5_000, NEW_SERVICE);
    wait(31_000);
    expect(on(LOG)).toContain('Failed to execute iptables-restore');
    expect(curl()).toBe(0);
  });

  it("applies an administrator's rules, also after a sync and a snapshot, until a reboot", () => {
    const { cluster, on, curl, wait } = administrator(base);
    const fromOutside = (): number => curl(HEALTH, 'kind-control-plane');
    on('iptables -I INPUT ! -i lo -p tcp --dport 10255:10257 -j DROP');
    wait(3_000, NEW_SERVICE);
    expect([fromOutside(), curl('localhost:10256/healthz')]).toEqual([28, 0]);
    expect(on('iptables -nvL INPUT')).toMatch(/ [1-9]\d* +\d+ DROP +6 +-- +!lo .* tcp dpts:10255:10257/);
    expect(
      administrator(restore(JSON.parse(JSON.stringify(cluster.snapshot())))).curl(HEALTH, 'kind-control-plane'),
    ).toBe(28);
    on('iptables -R INPUT 1 -p tcp -m multiport --dports 1,10256 -j REJECT');
    expect(fromOutside()).toBe(7);
    on('reboot');
    wait(60_000);
    expect(fromOutside()).toBe(0);
  });

  it('stops replies unless a rule lets them in', () => {
    const { on, curl } = administrator(base);
    const other = 'kind-control-plane:10256/healthz';
    expect(on('iptables -P INPUT DROP')).toContain("would also stop the API server's calls to a kubelet");
    expect(curl(other)).toBe(28);
    on('iptables -A INPUT -m state --state ESTABLISHED,RELATED -j ACCEPT');
    expect(curl(other)).toBe(0);
  });

  it('cuts a node off the API server', () => {
    const { run, on, wait } = administrator(base);
    on('iptables -A OUTPUT -p tcp --dport 6443 -j DROP');
    wait(70_000);
    expect(run('kubectl get node kind-worker')).toContain('NotReady');
    on('iptables -D OUTPUT -p tcp --dport 6443 -j DROP');
    wait(70_000);
    expect(run('kubectl get node kind-worker')).toContain(' Ready');
  });

  it('gives a new pod its host port in edited rules', () => {
    const { run, on, curl, wait } = administrator(base);
    on('iptables -t nat -F');
    run(
      'kubectl run door --image nginx:1.27 --port 80 --overrides \'{"spec":{"containers":[{"name":"door","image":"nginx:1.27","ports":[{"containerPort":80,"hostPort":81}]}]}}\'',
    );
    wait(10_000);
    expect(curl('kind-worker:81', 'kind-control-plane')).toBe(0);
  });

  it.each([
    ['-X KUBE-SERVICES', 'CHAIN_DEL failed (Device or resource busy): chain KUBE-SERVICES'],
    ['-D INPUT -j DROP', 'Bad rule (does a matching rule exist in that chain?).'],
    ['-A INPUT -j NO', "Chain 'NO' does not exist"],
    ['-A INPUT --dport 80', 'unknown option "--dport"'],
    ['-t nat -A OUTPUT -j DROP', 'is not intended for filtering'],
    ['-A KUBE-FORWARD -j KUBE-FORWARD', 'Too many links'],
    ['-A INPUT -m limit --limit 1/s', 'orrery: the match limit is not modelled'],
    ['-A INPUT -j LOG', 'orrery: the target LOG is not modelled'],
  ])('refuses %s', (words, error) => {
    const { cluster, on } = administrator(base);
    expect(on(`iptables ${words}`)).toContain(error);
    expect(networkOf(cluster.kernel, 'kind-worker').state?.editedRules).toBeUndefined();
  });
});

describe('nft', () => {
  const base = withWeb('nftables');

  it('loads what it has listed', () => {
    const { cluster, on, curl } = administrator(base);
    const before = nftList(networkOf(cluster.kernel, 'kind-worker').state?.packetFilter ?? null).trimEnd();
    on('nft list ruleset > /tmp/rules; nft delete table ip kube-proxy');
    expect(curl()).not.toBe(0);
    expect(on('nft -f /tmp/rules; nft list ruleset')).toBe(before);
    expect([curl(), curl('10.96.7.7:81')]).toEqual([0, 7]);
  });

  it('has its table back only after a change has made a sync fail', () => {
    const { on, curl, wait } = administrator(base);
    on('nft flush ruleset');
    wait(90_000);
    expect(curl()).not.toBe(0);
    wait(35_000, NEW_SERVICE);
    expect(on(LOG)).toContain('nftables sync failed');
    expect(curl()).toBe(0);
  });

  it('does not get a deleted element back from a partial sync', () => {
    const { on, curl, wait } = administrator(base);
    expect(on('nft delete element ip kube-proxy service-ips { 10.96.7.7 . tcp . 80 }')).toBe('');
    wait(5_000, 'kubectl expose deployment web --port 80 --name late --cluster-ip 10.96.7.8');
    expect([curl(), curl('10.96.7.8')]).toEqual([7, 0]);
  });

  it("applies an administrator's table", () => {
    const { on, curl } = administrator(base);
    on('nft add table inet own; nft "add chain inet own in { type filter hook input priority 0; }"');
    on('nft add rule inet own in tcp dport { 22, 10256 } counter drop');
    expect(curl(HEALTH, 'kind-control-plane')).toBe(28);
    expect(on('nft -a list chain inet own in')).toMatch(/counter packets [1-9]\d* bytes \d+ drop # handle 2/);
    expect(on('nft add rule inet own in limit rate 1/second accept')).toContain('is not modelled');
    on('nft delete rule inet own in handle 2');
    expect(curl(HEALTH, 'kind-control-plane')).toBe(0);
  });
});
