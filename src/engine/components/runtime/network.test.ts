import { describe, expect, it } from 'vitest';
import { restore } from '../../index.ts';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();
run('kubectl create service externalname billing --external-name=pay.example.org');
run('kubectl run tools --image=busybox:1.36 -- sleep 3600; kubectl run big --image=nicolaka/netshoot -- sleep 3600');
cluster.apply(`{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {containers: [{name: site, image: "nginx:1.28",
  livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}}]}}`);
cluster.advance(40_000);
run('IP=$(kubectl get pod site -o jsonpath={.status.podIP}); NAME=billing.default.svc.cluster.local');
const inPod = (pod: string, command: string): string => run(`kubectl exec ${pod} -- ${command}`);

describe('names', () => {
  it.each([
    [
      'tools',
      'nslookup $NAME',
      'cluster.local\tcanonical name = pay.example.org\nName:\tpay.example.org\nAddress: 192.0.2.10',
    ],
    [
      'tools',
      'nslookup -type=cname $NAME',
      '53\n\nbilling.default.svc.cluster.local\tcanonical name = pay.example.org',
    ],
    ['big', 'dig +short $NAME', 'pay.example.org.\n192.0.2.10'],
    ['big', 'host $NAME', 'is an alias for pay.example.org.\npay.example.org has address 192.0.2.10'],
    ['big', 'dig AAAA kubernetes.default.svc.cluster.local', 'status: NOERROR'],
    ['big', 'dig TXT $NAME', 'orrery: the record type TXT is not modelled'],
  ])('in %s: %s', (pod, command, printed) => expect(inPod(pod, command)).toContain(printed));

  it("BusyBox's nslookup asks for A and AAAA, and for every name of the search list", () => {
    expect(inPod('tools', 'nslookup ledger.nowhere').match(/NXDOMAIN/g)).toHaveLength(2);
    expect(inPod('tools', 'nslookup kubernetes')).toMatch(
      /kubernetes\.svc\.cluster\.local: NXDOMAIN.*Address: 10\.96\.0\.1\n.*exit code 1/s,
    );
    expect(inPod('big', 'nslookup ledger.nowhere').match(/NXDOMAIN/g)).toHaveLength(1);
  });

  it("a node can ask the cluster's name server", () => {
    expect(run('ssh kind-worker dig +short @10.96.0.10 kubernetes.default.svc.cluster.local')).toBe('10.96.0.1');
  });
});

it('kube-proxy reports its own health on port 10256', () => {
  expect(JSON.parse(run('ssh kind-worker curl -s localhost:10256/healthz'))).toMatchObject({
    healthy: true,
    nodeEligible: true,
  });
});

describe('ping', () => {
  it.each([
    [
      'kubectl exec tools -- ping -c 1 -W 1 10.96.0.10',
      /1 packets transmitted, 0 packets received, 100% packet loss\n.*\n1$/,
    ],
    ['kubectl exec tools -- ping -c 2 $IP', /seq=1 ttl=63.*2 packets received, 0% packet loss.*\n0$/s],
    ['ssh kind-worker ping -c 1 $IP', /1 packets received.*\n0$/s],
    ['ping -c 1 172.18.0.2', /1 packets received.*\n0$/s],
    ['ping -c 1 -W 1 $IP', /100% packet loss\n1$/],
  ])('%s', (line, printed) => expect(run(`${line}; echo $?`)).toMatch(printed));
});

describe('nginx', () => {
  it('logs each probe', () => {
    const lines = (): string[] => run('kubectl logs site').match(/.*kube-probe.*/g) ?? [];
    const before = lines();
    expect(before[0]).toMatch(
      /^10\.244\.1\.1 - - \[01\/Jan\/2026:.*\] "GET \/ HTTP\/1.1" 200 615 "-" "kube-probe\/1.35" "-"$/,
    );
    cluster.advance(30_000);
    expect(new Set(lines()).size).toBe(before.length + 10);
  });

  it('sends the usual headers, to a pod and to a node alike', () => {
    const names = 'HTTP/1.1 200 OK Server Date Content-Type Content-Length Last-Modified Connection ETag Accept-Ranges';
    for (const where of ['kubectl exec site --', 'ssh kind-worker'])
      expect(run(`${where} curl -sI $IP | cut -d: -f1 | xargs`)).toBe(names);
    expect(inPod('site', 'grep -c listen /etc/nginx/conf.d/default.conf')).toBe('2');
  });

  it('does not log a connection without a request', () => {
    const count = (): string => run('kubectl logs site | grep -vc kube-probe');
    const before = count();
    expect(run('kubectl exec tools -- nc -z $IP 80; ssh kind-worker nc -z $IP 80; echo $?')).toBe('0');
    expect(count()).toBe(before);
  });
});

it('a node has the fields, the journal and the devices of a real one', () => {
  const fields = run(
    'kubectl get node kind-worker -o jsonpath="{.metadata.annotations}{.status.features}{.status.runtimeHandlers[*].name}"',
  );
  expect(fields).toMatch(/"node.alpha.kubernetes.io\/ttl":"0".*"supplementalGroupsPolicy":true.* runc$/);
  expect(run(`docker exec kind-worker journalctl -u kubelet | grep -c 'Started kubelet"'`)).toBe('1');
  expect(run('docker exec kind-worker ip addr show eth0')).toMatch(
    /group default\n.* brd ff.*\n.* brd 172.18.255.255 .*\n +valid_lft forever/,
  );
});

it('jq in a container is jq', () => {
  expect(inPod('big', "sh -c 'echo 1 | jq . | grep -q banana || echo 2 | jq .+1'")).toBe('3');
});

it('a program that waits in a container goes on from a snapshot, without doing anything twice', () => {
  cluster.submitTyped('2', 'kubectl exec tools -- ping -c 4 127.0.0.1\n');
  cluster.advance(1500);
  const restored = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
  for (const one of [cluster, restored]) one.advance(5000);
  expect(restored.terminal('2').text).toBe(cluster.terminal('2').text);
  expect(restored.terminal('2').text.match(/seq=/g)).toHaveLength(4);
});
