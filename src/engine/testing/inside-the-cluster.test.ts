// @module-tag slow

import { describe, expect, it } from 'vitest';
import { typist } from './typist.ts';

describe('the API from a pod', () => {
  const { cluster, run } = typist();
  run('kubectl run c --image=curlimages/curl --command -- sleep 9999');
  run('kubectl run k --image=bitnami/kubectl --command -- sleep 9999');
  run('kubectl run q --image=registry.k8s.io/kubectl:v1.35.0 --restart=Never -- get pods');
  cluster.advance(30_000);
  const curl = (args: string) =>
    run(
      `kubectl exec c -- sh -c 'A=/var/run/secrets/kubernetes.io/serviceaccount; curl -sS --cacert $A/ca.crt -H "Authorization: Bearer $(cat $A/token)" ${args}'`,
    );
  const PODS = 'https://kubernetes.default.svc/api/v1/namespaces/default/pods';

  it('answers with a token, and refuses what RBAC does not allow', () => {
    expect(curl('https://kubernetes.default.svc/api')).toContain('"kind": "APIVersions"');
    expect(curl(PODS)).toContain('User \\"system:serviceaccount:default:default\\" cannot list resource \\"pods\\"');
    expect(run('kubectl logs q')).toContain('Error from server (Forbidden): pods is forbidden');
    expect(run('kubectl get pod q')).toContain('Error');
  });

  it('needs TLS, the CA and a token', () => {
    expect(run(`kubectl exec c -- curl -sS ${PODS}`)).toContain('(60) SSL certificate problem');
    expect(run(`kubectl exec c -- curl -sk ${PODS}`)).toContain('system:anonymous');
    expect(run(`kubectl exec c -- curl -sk -H 'Authorization: Bearer x' ${PODS}`)).toContain('Unauthorized');
    expect(run('kubectl exec c -- curl -s http://kubernetes:443')).toContain('an HTTPS server');
  });

  it('reads, writes, waits and watches with a role', () => {
    run('kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default');
    expect(curl(PODS)).toContain('"kind": "PodList"');
    const script =
      'kubectl create deploy web --image=nginx && kubectl rollout status deploy/web && kubectl get po -l app=web -o name | wc -l; kubectl logs deploy/web | head -1; kubectl delete deploy web';
    expect(run(`kubectl exec k -- sh -c '${script}'`)).toMatch(
      /web created\n(Waiting.*\n)+.*successfully rolled out\n1\n\/docker-entrypoint.*\n.*"web" deleted/,
    );
    run(`(sleep 3; kubectl label pod c seen=yes >/dev/null) & true`);
    const watched = curl(`-m 8 "${PODS}?watch=true"`);
    expect(watched).toMatch(/^\{"type":"ADDED".*"type":"MODIFIED".*"seen":"yes".*curl: \(28\)/s);
    expect(run('kubectl exec k -- kubectl exec c -- ls')).toContain('is not modelled');
  });

  it('is behind network policies, like any other server', () => {
    cluster.apply(
      '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: none}, spec: {podSelector: {}, policyTypes: [Egress]}}',
    );
    cluster.advance(5_000);
    expect(run('kubectl exec k -- kubectl get pods')).toContain('dial tcp 10.96.0.1:443: i/o timeout');
  });

  it.each(['ha', 'cloud'] as const)('works in the profile %s', (profile) => {
    const other = typist({ profile });
    other.run('kubectl run q --image=bitnami/kubectl --restart=Never -- auth whoami');
    other.cluster.advance(30_000);
    expect(other.run('kubectl logs q')).toContain('system:serviceaccount:default:default');
  });
});

describe('the Corefile', () => {
  const { cluster, run } = typist();
  run('kubectl run d --image=registry.k8s.io/e2e-test-images/jessie-dnsutils:1.7 -- sleep 99999');
  run('kubectl -n kube-system get cm coredns -o yaml | grep -v resourceVersion > cm.yaml');
  const logs = () => run('kubectl -n kube-system logs -l k8s-app=kube-dns --tail=30');
  const dig = (name: string) => run(`kubectl exec d -- dig +short ${name}`);
  const edit = (script: string, restarts = true) => {
    run(`sed '${script}' cm.yaml | kubectl replace -f -`);
    if (restarts) run('kubectl -n kube-system delete pod -l k8s-app=kube-dns');
    cluster.advance(restarts ? 30_000 : 150_000);
  };
  const adding = (lines: string) =>
    `s#^        ready#        ready\\n        ${lines.replaceAll('; ', '\\n        ')}#`;

  it('is obeyed after a reload: hosts, rewrite and log', () => {
    edit(
      adding('log; hosts {; 10.9.8.7 printer.office.lan; fallthrough; }; rewrite name suffix .cka .cluster.local'),
      false,
    );
    expect(dig('printer.office.lan')).toBe('10.9.8.7');
    expect(dig('kubernetes.default.svc.cka')).toBe('10.96.0.1');
    expect(dig('example.com')).toBe('192.0.2.10');
    expect(run('kubectl exec d -- nslookup kubernetes.default')).toContain('Address: 10.96.0.1');
    expect(logs()).toMatch(/\[INFO\] Reloading complete/);
    expect(logs()).toMatch(/\[INFO\] 10\.244\.\S+ - \d+ "A IN printer\.office\.lan\. udp \d+ false 512" NOERROR/);
  });

  it('keeps the old one when a reload fails, and crashes with it after a restart', () => {
    edit('s/ready/redy/', false);
    expect(dig('printer.office.lan')).toBe('10.9.8.7');
    expect(logs()).toContain('Corefile changed but reload failed');
    edit('s/ready/redy/');
    expect(run('kubectl -n kube-system get pods -l k8s-app=kube-dns')).toMatch(/CrashLoopBackOff|Error/);
    expect(logs()).toContain("/etc/coredns/Corefile:6 - Error during parsing: Unknown directive 'redy'");
  });

  it.each([
    ['s#/etc/resolv.conf#127.0.0.1#', '[FATAL] plugin/loop'],
    ['s#/etc/resolv.conf#dns.google#', 'plugin/forward: not an IP address or file: "dns.google"'],
    [
      's/pods insecure/pod insecure/',
      "plugin/kubernetes: /etc/coredns/Corefile:8 - Error during parsing: unknown property 'pod'",
    ],
    [adding('autopath @kubernetes'), 'the directive autopath is not modelled'],
  ])('%s', (script, line) => {
    edit(script);
    expect(logs()).toContain(line);
  });

  it('fails all names with hosts but no fallthrough, and those of a zone whose upstream is silent', () => {
    edit(adding('hosts {; 10.9.8.7 printer.lan; }'));
    expect(run('kubectl exec d -- nslookup kubernetes.default')).toContain('SERVFAIL');
    edit('s#^    .:53 {#    corp.lan:53 {\\n      errors\\n      forward . 10.150.0.1\\n    }\\n&#');
    expect(run('kubectl exec d -- host db.corp.lan.')).toContain('2(SERVFAIL)');
    expect(logs()).toContain('[ERROR] plugin/errors: 2 db.corp.lan. A: read udp 10.150.0.1:53: i/o timeout');
    expect(dig('kubernetes.default.svc.cluster.local')).toBe('10.96.0.1');
  });

  it('is never ready without the directive', () => {
    edit('/ ready/d');
    expect(run('kubectl -n kube-system get pods -l k8s-app=kube-dns')).not.toContain('1/1');
  });
});

describe('limits and pressure', () => {
  const pod = (name: string, image: string, more: string, spec = '') =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: c, image: "${image}", ${more}}], ${spec}}}`;

  it('a low CPU limit makes a container start late', () => {
    const { cluster, run } = typist();
    for (const [name, cpu] of [
      ['slow', '10m'],
      ['fast', '2'],
    ] as const)
      cluster.apply(
        pod(name, 'tomcat:10', `resources: {limits: {cpu: ${cpu}}}, readinessProbe: {tcpSocket: {port: 8080}}`),
      );
    cluster.advance(120_000);
    expect(run('kubectl get pods')).toMatch(/fast +1\/1.*\nslow +0\/1 +Running/);
    cluster.advance(180_000);
    expect(run('kubectl get pod slow')).toContain('1/1');
  });

  it('and answer late when it is asked more than it can work off', () => {
    const { cluster, run } = typist();
    cluster.apply(pod('php', 'registry.k8s.io/hpa-example', 'resources: {limits: {cpu: 20m}}'));
    run('kubectl expose pod php --port=80; kubectl run c --image=curlimages/curl --command -- sleep 9999');
    cluster.advance(90_000);
    const seconds = Number(run("kubectl exec c -- curl -s -o /dev/null -w '%{time_total}' php"));
    // Its 8 ms need the quota of four periods, and it arrives during the first of them.
    expect(seconds).toBeGreaterThan(0.2);
    expect(seconds).toBeLessThan(0.32);
  });

  it('a full disk taints the node and evicts pods in order, until space is free again', () => {
    const { cluster, run } = typist();
    run('kubectl create priorityclass high --value=1000');
    cluster.apply(pod('idle', 'nginx', ''));
    cluster.apply(pod('important', 'nginx', '', 'priorityClassName: high'));
    cluster.apply(pod('hog', 'busybox', 'command: [sh, -c, "sleep 20; fallocate -l 95G /big; sleep 9999"]'));
    cluster.advance(90_000);
    expect(run('kubectl get pods')).toMatch(
      /hog +0\/1 +(Error|Evicted|ContainerStatusUnknown).*\nidle +1\/1.*\nimportant +1\/1/,
    );
    expect(run('kubectl describe pod hog')).toContain('The node was low on resource: ephemeral-storage');
    expect(run('kubectl describe node kind-worker')).toMatch(/disk-pressure:NoSchedule.*DiskPressure +True/s);
    cluster.advance(330_000);
    expect(run('kubectl describe node kind-worker')).toMatch(/DiskPressure +False/);
    run('ssh kind-worker fallocate -l 95G /var/big');
    cluster.advance(60_000);
    const evicted = run('kubectl get events --field-selector reason=Evicted --sort-by=.lastTimestamp -o name');
    expect(evicted.match(/hog|idle|important/g)).toEqual(['hog', 'idle', 'important']);
  });
});

describe('the logs of components', () => {
  it('tell of elections and failed syncs', () => {
    const { cluster, run } = typist();
    const logs = (name: string) => run(`kubectl -n kube-system logs ${name}-kind-control-plane`);
    expect(logs('kube-scheduler')).toContain('"Successfully acquired lease" lock="kube-system/kube-scheduler"');
    expect(logs('etcd')).toMatch(/raft.node: \w+ elected leader \w+ at term/);
    run('kubectl create quota none --hard=pods=0; kubectl create deployment web --image=nginx');
    cluster.advance(5_000);
    expect(logs('kube-controller-manager')).toMatch(
      /"Unhandled Error" err="sync \\"default\/web-\w+\\" failed with .*exceeded quota/,
    );
  });

  it('tell why metrics-server has no figures, and CoreDNS no Services', () => {
    const { cluster, run } = typist();
    run('kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml');
    run('kubectl delete clusterrolebinding system:coredns; kubectl -n kube-system delete pod -l k8s-app=kube-dns');
    cluster.advance(60_000);
    expect(run('kubectl -n kube-system logs deploy/metrics-server')).toContain(
      "for 172.18.0.3 because it doesn't contain any IP SANs",
    );
    expect(run('kubectl -n kube-system logs deploy/coredns')).toContain(
      'failed to list *v1.Service: services is forbidden',
    );
  });
});
