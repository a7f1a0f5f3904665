import { expect, it } from 'vitest';
import { PACKAGE_SOURCE } from '../../os/node/given-files.ts';
import { installing } from '../../testing/packages.ts';
import { typist } from '../../testing/typist.ts';
import { kubeletProblem, skewErrors } from './versions.ts';

it.each([
  ['v1.35.6', 'v1.36.3', 'v1.36.3', [], []],
  ['v1.36.3', 'v1.35.6', 'v1.35.6', [], []],
  ['v1.35.6', 'v1.37.0', 'v1.35.6', ['is too high', '(37 > 35)'], ['too old that have these versions [v1.33.1]']],
  ['v1.37.0', 'v1.35.6', 'v1.35.6', ['is too low'], []],
  ['v1.35.6', 'v1.36.3', 'v1.36.1', [], ['Upgrade kubeadm first']],
  ['v1.35.6', 'v1.35.7', 'v1.36.3', [], ['can only be used to upgrade to Kubernetes version 1.36']],
])('judges an upgrade from %s to %s with kubeadm %s', (cluster, target, kubeadm, fatal, skippable) => {
  expect(skewErrors({ cluster, target, kubeadm, kubelets: ['v1.33.1', cluster] })).toEqual({
    fatal: fatal.map((text) => expect.stringContaining(text)),
    skippable: skippable.map((text) => expect.stringContaining(text)),
  });
});

it('lets a kubelet join that is up to three minor versions behind', () => {
  expect(kubeletProblem('v1.33.0', 'v1.36.3')).toBeUndefined();
  expect(kubeletProblem('v1.32.9', 'v1.36.3')).toContain('lower than kubeadm can support');
});

const { run } = typist({ bare: true, version: '1.36' });
run('ssh kind-control-plane');

it.each(['init', 'join', 'reset', 'upgrade'])('accepts its own %s-defaults without a warning', (name) => {
  expect(run(`kubeadm config print ${name}-defaults | tee /root/defaults.yaml`)).toContain('tlsBootstrap: 5m0s');
  expect(run('kubeadm config validate --config /root/defaults.yaml')).toBe('ok');
});

it('the journal of a bare machine has valid times from before the run began', () => {
  expect(run('journalctl -u kubelet')).toMatch(/E1231 23:5\d:\d\d\.\d{6} /);
});

it('apt offers a minor version once its repository is named and fetched', () => {
  expect(run('apt-get install kubeadm=1.37.0-1.1')).toMatch(/was not found\n.*its own repository/);
  expect(run(`sed -i s/1.36/1.37/ ${PACKAGE_SOURCE}; apt-cache madison kubeadm`)).toBe('');
  expect(run('apt-get update; apt-cache madison kubeadm')).toContain('kubeadm | 1.37.0-1.1 |');
  expect(run('apt-get install -y kubeadm')).toContain('Held packages were changed');
  expect(run(`sed -i s/1.37/1.31/ ${PACKAGE_SOURCE}; apt-get update`)).toContain('repositories of 1.35, 1.36, 1.37');
  expect(run(`sed -i s/1.31/1.35/ ${PACKAGE_SOURCE}; apt update; apt install kubeadm`)).toContain(
    'newest version (1.36.3',
  );
});

it.each([
  ['config images list', /apiserver:v1.36.3.*coredns:v1.14.2.*pause:3.10.2.*etcd:3.6.8-0/s],
  ['config images list --kubernetes-version stable-1.35', /apiserver:v1.35.7.*etcd:3.6.8-0/s],
  ['init --kubernetes-version 1.34.0', /control plane version >= 1.35.0/],
  ['init --kubernetes-version 1.36.9', /only the versions v1.35.0 to v1.35.7, v1.36.0 to/],
  ['init --kubernetes-version 1.35.6', /ERROR KubeletVersion\]: the kubelet version is higher/],
  ['init --kubernetes-version 1.37.0 --dry-run', /WARNING KubernetesVersion.*etcd:3.6.8-0.*apiserver:v1.37.0/s],
])('kubeadm %s', (words, output) => {
  expect(run(`kubeadm ${words}`)).toMatch(output);
});

it.each([
  ['1.35', /^ok$/, /unknown flag/, '""', false],
  ['1.36', /deprecated API spec.*\nok$/, /^ok$/, '""', false],
  ['1.37', /old API spec/, /old API spec/, 'iptables', true],
])('kubeadm %s has its own rules for v1beta3 and kube-proxy', (minor, plain, allowed, mode, warns) => {
  run(installing(minor, 'kubeadm'));
  run("printf 'apiVersion: kubeadm.k8s.io/v1beta3\\nkind: ClusterConfiguration' > old");
  run("printf 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: ipvs' > ipvs");
  expect(run('kubeadm config validate --config old')).toMatch(plain);
  expect(run('kubeadm config validate --config old --allow-deprecated-api')).toMatch(allowed);
  const proxy = 'kubeadm init phase addon kube-proxy --print-manifest';
  expect(run(proxy)).toContain(`mode: ${mode}`);
  expect(run(`${proxy} --config ipvs`).includes('deprecated')).toBe(warns);
});
