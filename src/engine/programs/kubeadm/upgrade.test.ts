// @module-tag slow

import { describe, expect, it } from 'vitest';
import { restore, type SimulatedCluster } from '../../index.ts';
import { installing } from '../../testing/packages.ts';
import { typist } from '../../testing/typist.ts';

const CONTROL_PLANE = ['apiserver', 'controller-manager', 'scheduler', 'kube-proxy', 'kubelet'];
const IMAGES = "kubectl get pods -n kube-system -o jsonpath='{.items[*].spec.containers[0].image}'";
const FEWER_PODS = `kubectl get cm -n kube-system kubelet-config -o yaml | sed 's/^    kind: Kub.*/&\\n    maxPods: 44/' | kubectl replace -f -`;
const NODES =
  'kubectl get nodes --no-headers -o custom-columns=V:.status.nodeInfo.kubeletVersion,P:.status.capacity.pods';

const versionsOf = ({ kernel }: SimulatedCluster): (string | undefined)[] =>
  CONTROL_PLANE.map((component) => kernel.processes.get(`${component}@kind-control-plane`)?.version);

describe('a cluster of 1.35', () => {
  const { cluster, run } = typist();
  run('kubectl create deployment web --image=nginx; kubectl expose deployment web --port 80; sleep 20');
  run("kubectl run client --image=busybox -- sh -c 'while sleep 1; do wget -qO /dev/null -T 1 web; echo $?; done'");
  run('kubectl scale -n kube-system deployment coredns --replicas 3; sleep 10');
  run('ssh kind-control-plane');

  it('cannot skip a minor version', () => {
    expect(run('kubeadm upgrade apply v1.37.0 --force')).toContain('only 1 minor version at a time');
    run(installing('1.37', 'kubeadm'));
    for (const words of ['plan', 'apply v1.37.0 -f', 'node', 'diff'])
      expect(run(`kubeadm upgrade ${words}`)).toContain('version >= 1.36.0. Current version: v1.35.6');
  });

  it('restarts an API server that is ended beforehand', () => {
    run('killall -s SIGTERM kube-apiserver; sleep 20');
    expect(run('crictl ps -a --name kube-apiserver')).toMatch(/Running.*\n.*Exited/);
    expect(run('pkill kubelet')).toContain('use systemctl');
  });

  it.each([
    ['1.36', 'v1.36.3', /^(\S+coredns:v1.14.2 ){3}\S+etcd:3.6.8-0/],
    ['1.37', 'v1.37.0', /^(\S+coredns:v1.14.6 ){3}\S+etcd:3.7.0-0/],
  ])('goes to %s while its app keeps serving', (minor, version, images) => {
    run(installing(minor, 'kubeadm', 'kubelet'));
    expect(run('kubeadm upgrade plan')).toContain(`kubeadm upgrade apply ${version}`);
    expect(run(`kubeadm upgrade apply ${version} -y`)).toContain('SUCCESS');
    run('systemctl restart kubelet; sleep 90');
    expect(versionsOf(cluster)).toEqual(CONTROL_PLANE.map(() => version));
    expect(run(IMAGES)).toMatch(images);
    expect(run('kubectl logs client | sort -u')).toBe('0');
  });

  it('keeps its versions through a snapshot and a reboot', () => {
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    expect(versionsOf(copy)).toEqual(versionsOf(cluster));
    copy.run('reboot');
    copy.advance(90_000);
    expect(versionsOf(copy)).toEqual(versionsOf(cluster));
    expect(run('etcdctl version')).toBe('etcdctl version: 3.7.0\nAPI version: 3.7');
  });

  it('gives a new node its version and its kubelet-config', () => {
    run(FEWER_PODS);
    cluster.changeMachines({ do: 'add' });
    expect(run(`sleep 40; ${NODES}`)).toMatch(/v1.35.6 +110\nv1.37.0 +44$/);
    expect(run('kubectl get node kind-worker2')).toContain(' Ready');
  });

  it('can be downgraded, except for etcd', () => {
    expect(run('kubeadm upgrade apply v1.36.3 -y')).toContain('Can be bypassed');
    run(installing('1.36', 'kubeadm'));
    expect(run('kubeadm upgrade apply v1.36.3 -y')).toMatch(/Skipping etcd upgrade.*SUCCESS/s);
    expect(versionsOf(cluster)[0]).toBe('v1.36.3');
    expect(run('kubeadm upgrade apply v1.35.7 -f')).toMatch(/Found 1 potential.*SUCCESS/s);
  });
});

describe('the checks and addons of an upgrade', () => {
  const { run } = typist({ workers: 0 });
  run('ssh kind-control-plane');

  it('ends the plan with the component configs, and says that 1.35 runs no Job', () => {
    expect(run('kubeadm upgrade plan')).toMatch(
      /CreateJob is not modelled.*\nkubeproxy.config.k8s.io +v1alpha1 +v1alpha1 +no\nkubelet.config.k8s.io +v1beta1/s,
    );
  });

  it('discards edits to the addons, and brings back one that was deleted', () => {
    const upgrade = 'kubeadm upgrade node phase addon all';
    run(`kubectl -n kube-system set env deploy/coredns ds/kube-proxy EDITED=yes; ${upgrade}`);
    expect(run('kubectl -n kube-system get deploy,ds -o yaml | grep -c EDITED')).toBe('0');
    run(`kubectl -n kube-system delete ds kube-proxy; ${upgrade}`);
    expect(run('kubectl -n kube-system get ds -o name')).toContain('kube-proxy');
  });

  it('refuses a cluster that has lost its scheduler', () => {
    run(`${installing('1.36', 'kubeadm')}; rm /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 10`);
    expect(run('kubeadm upgrade apply v1.36.3 -y')).toMatch(
      /ERROR CreateJob.*did not complete in 1m0s.*\n.*ERROR StaticPodManifest.*kube-scheduler.yaml/,
    );
  });
});

it('the addons wait for the last control-plane node', () => {
  const { run } = typist({ profile: 'ha', workers: 0 });
  const upgrade = (node: string, words: string): string =>
    run(`ssh ${node} '${installing('1.36', 'kubeadm')}; kubeadm upgrade ${words}'`);
  expect(upgrade('kind-control-plane', 'apply v1.36.3 -y')).toContain(
    '[kind-control-plane2 kind-control-plane3] have not',
  );
  upgrade('kind-control-plane2', 'node');
  expect(run(`sleep 30; ${IMAGES}`)).not.toMatch(/proxy:v1.36|coredns:v1.14/);
  upgrade('kind-control-plane3', 'node');
  expect(run(`sleep 90; ${IMAGES}`).match(/:(v1.36.3|v1.14.2|3.6.8-0)/g)).toHaveLength(17);
});

it("a cluster from bare machines gets kube-proxy's mode with 1.37", () => {
  const { run } = typist({ bare: true, version: '1.36' });
  const mode = 'kubectl get cm -n kube-system kube-proxy -o yaml | grep " mode:"';
  run('ssh kind-control-plane');
  run('kubeadm init --pod-network-cidr 10.244.0.0/16; export KUBECONFIG=/etc/kubernetes/admin.conf');
  expect(run(`kubectl apply -f /kind/manifests/default-cni.yaml; sleep 30; ${mode}`)).toContain('mode: ""');
  run(`${installing('1.37', 'kubeadm')}; kubeadm upgrade apply v1.37.0 -y; sleep 60`);
  expect(run(mode)).toContain('mode: iptables');
  expect(run('kubectl logs -n kube-system ds/kube-proxy')).toMatch(/Using iptables Proxier.*v1.37.0/s);
});

it('the node autoscaler adds nodes with the version and the kubelet-config of the cluster', () => {
  const { run } = typist({ profile: 'cloud', nodeAutoscaler: true });
  run(`ssh kind-control-plane '${installing('1.36', 'kubeadm')}; kubeadm upgrade apply v1.36.3 -y'; ${FEWER_PODS}`);
  run(
    'kubectl create deployment big --image=nginx --replicas=0; kubectl set resources deployment big --requests cpu=3',
  );
  run('kubectl scale deployment big --replicas=2; sleep 200');
  expect(run(NODES)).toMatch(/v1.36.3 +44/);
  expect(run('kubectl get deployment big')).toContain('2/2');
});

it("kind and minikube take the version that is asked for, or else the laptop's", () => {
  const { run } = typist({ version: '1.36', workers: 0 });
  for (const [line, said, version] of [
    ['kind create cluster -n a', 'kindest/node:v1.36.3', 'v1.36.3'],
    [
      'kind create cluster -n b --image kindest/node:v1.37.0@sha256:0; docker ps | tail -1',
      ' kindest/node:v1.37.0',
      'v1.37.0',
    ],
    ['kind create cluster -n c --image kindest/node:v1.29.2', 'one of v1.35.6, v1.36.3, v1.37.0', 'v1.36.3'],
    ['minikube start --kubernetes-version 1.35.1', 'uses v1.35.6 instead of v1.35.1', 'v1.35.6'],
  ] as const) {
    expect(run(line)).toContain(said);
    expect(run(NODES)).toContain(version);
  }
});

it('an upgrade is rolled back if the new version has locked a feature gate that is set', () => {
  const { run } = typist({ workers: 0 });
  const gate = 'scheduler: { extraArgs: [{ name: feature-gates, value: UserNamespacesSupport=false }] }';
  run(
    `kubectl get cm -n kube-system kubeadm-config -o yaml | sed 's/^    kind: Clu.*/&\\n    ${gate}/' | kubectl replace -f -`,
  );
  run('ssh kind-control-plane');
  expect(run('kubeadm upgrade apply v1.35.6 -y')).toContain('SUCCESS');
  run(installing('1.36', 'kubeadm'));
  expect(run('kubeadm upgrade apply v1.36.3 -y')).not.toContain('SUCCESS');
  expect(run(`sleep 400; ${IMAGES}`)).toMatch(/apiserver:v1.36.3.*scheduler:v1.35.6/);
});
