// @module-tag slow

import { describe, expect, it } from 'vitest';
import { restore } from '../index.ts';
import { typist } from '../testing/typist.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const ETCDCTL = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key';

describe('the files of a node', () => {
  const { run } = typist();
  run('ssh kind-control-plane');

  it('start and end static pods', () => {
    run(`kubectl run s --image=nginx --dry-run=client -o yaml > ${MANIFESTS}/s.yaml; sleep 15`);
    expect(run('kubectl get pods')).toMatch(/s-kind-control-plane +1\/1/);
    expect(run(`mv ${MANIFESTS}/s.yaml /root; sleep 10; kubectl get pods`)).toContain('No resources');
  });

  it('give the API server its flags', () => {
    run(
      `cp ${MANIFESTS}/kube-apiserver.yaml /root; sed -i s/-mode=/-modus=/ ${MANIFESTS}/kube-apiserver.yaml; sleep 15`,
    );
    expect(run('kubectl get nodes')).toContain('was refused');
    expect(run('crictl logs $(crictl ps -a --name apiserver -q | head -1)')).toContain(
      'unknown flag: --authorization-modus',
    );
    expect(run(`cp /root/kube-apiserver.yaml ${MANIFESTS}; sleep 40; kubectl get nodes`)).toContain(' Ready');
  });

  it('change the kubelet only after daemon-reload', () => {
    run('ssh kind-worker');
    run('sed -i s#/usr/bin/#/usr/local/bin/# /etc/systemd/system/kubelet.service.d/10-kubeadm.conf');
    expect(run('systemctl restart kubelet; sleep 3; systemctl is-active kubelet')).toMatch(/daemon-reload.*\nactive/);
    expect(run('systemctl daemon-reload; systemctl restart kubelet; sleep 3; journalctl -u kubelet')).toContain(
      '203/EXEC',
    );
    run('exit');
  });

  it('hold certificates that expire and are renewed', () => {
    expect(run('faketime -2y kubeadm certs renew apiserver; kubectl get nodes')).toContain('certificate has expired');
    expect(run('kubeadm certs check-expiration')).toMatch(/apiserver .*<invalid>/);
    expect(run('kubeadm certs renew apiserver; sleep 1; kubectl get nodes')).toContain(' Ready');
  });
});

it('a restored snapshot takes the cluster back', () => {
  const { cluster, run } = typist();
  run('ssh kind-control-plane');
  expect(run('etcdctl snapshot save /opt/a.db')).toContain('context deadline exceeded');
  run(`kubectl create deployment old --image=nginx; sleep 10; ${ETCDCTL} snapshot save /opt/a.db`);
  run('kubectl delete deployment old; kubectl create deployment new --image=nginx; sleep 10');
  run('etcdutl snapshot restore /opt/a.db --data-dir /var/lib/restored');
  run(`sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' ${MANIFESTS}/etcd.yaml`);
  const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
  for (const one of [cluster, copy]) one.advance(90_000);
  expect(copy.digest()).toBe(cluster.digest());
  expect(run('kubectl get deployments -o name')).toBe('deployment.apps/old');
  expect(run('ssh kind-worker crictl ps --name nginx').split('\n').slice(1)).toEqual([
    expect.stringContaining(' old-'),
  ]);
});

describe('kubeadm on bare machines', () => {
  const { cluster, run } = typist({ bare: true, workers: 2 });
  const nodes = (): string => run('kubectl get nodes');
  run('ssh kind-control-plane');

  it('makes a cluster that is Ready once it has a pod network', () => {
    expect(run('kubeadm init --pod-network-cidr 10.244.0.0/16 --control-plane-endpoint kind-control-plane')).toContain(
      'initialized successfully',
    );
    run('export KUBECONFIG=/etc/kubernetes/admin.conf');
    expect(nodes()).toContain('NotReady');
    run('kubectl apply -f /kind/manifests/default-cni.yaml; sleep 30');
    expect(nodes()).toContain(' Ready');
    expect(run('kubeadm init')).toContain('[ERROR Port-6443]');
  });

  it('lets workers and control planes join with a token', () => {
    run('JOIN=$(kubeadm token create --print-join-command)');
    expect(run('ssh kind-worker "$JOIN"0')).toContain('none of the public keys');
    expect(run('ssh kind-worker $JOIN')).toContain('has joined');
    run('KEY=$(kubeadm init phase upload-certs --upload-certs | tail -1)');
    run('ssh kind-worker2 $JOIN --control-plane --certificate-key $KEY; sleep 30');
    expect(nodes()).toMatch(/kind-worker +Ready +<none>.*\nkind-worker2 +Ready +control-plane/);
    expect(run(`${ETCDCTL} member list | grep -c started`)).toBe('2');
    // Each kube-proxy has reached the endpoint that its kubeconfig names.
    for (const node of ['kind-control-plane', 'kind-worker', 'kind-worker2'])
      expect(cluster.iptablesSave(node)).toContain('default/kubernetes:https');
  });

  it('resets a node, and takes its member out of etcd', () => {
    run('ssh kind-worker2 kubeadm reset -f; sleep 90');
    expect(nodes()).toMatch(/kind-worker2 +NotReady/);
    expect(run(`${ETCDCTL} member list | grep -c started`)).toBe('1');
  });

  it('upgrades the control plane, and leaves the kubelets to apt', () => {
    run('kubectl delete node kind-worker2');
    expect(run('kubeadm upgrade apply v1.35.7 -y')).toContain('Upgrade kubeadm first');
    run('apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm=1.35.7-1.1 kubelet=1.35.7-1.1');
    expect(run('kubeadm upgrade apply v1.35.7 -y')).toContain('SUCCESS');
    run('systemctl restart kubelet; sleep 20');
    expect(nodes()).toMatch(/v1\.35\.7\n.*v1\.35\.6/);
  });

  it('has a new machine join by itself', () => {
    cluster.changeMachines({ do: 'add' });
    expect(run('sleep 40; kubectl get node kind-worker3')).toContain(' Ready');
  });
});

it('machines come, reboot and go', () => {
  const { cluster, run } = typist();
  cluster.changeMachines({ do: 'add' });
  cluster.changeMachines({ do: 'addBare' });
  run('sleep 15; ssh kind-worker3 $(ssh kind-control-plane kubeadm token create --print-join-command)');
  run('ssh kind-worker2 reboot; sleep 90');
  expect(run('kubectl get nodes | grep -c " Ready"')).toBe('4');
  cluster.changeMachines({ do: 'remove', name: 'kind-worker2' });
  expect(run('sleep 1; kubectl get nodes')).not.toContain('kind-worker2');
  expect(() => cluster.changeMachines({ do: 'remove', name: 'kind-control-plane' })).toThrow('cannot do without');
});
