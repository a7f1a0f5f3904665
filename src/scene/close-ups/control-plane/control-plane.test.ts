// @module-tag slow

import { describe, expect, it } from 'vitest';
import { type ClusterOptions, createCluster } from '../../../engine/index.ts';
import { answered } from '../../../headless/scene.ts';
import type { Lease } from '../../../model/api/generated/types.ts';
import { type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import type { Focus } from '../../kit/focus.ts';
import type { ControlPlaneComponent } from './context.ts';
import { controlPlaneView } from './index.ts';

const LAPTOP = { width: 1440, height: 728 };
const PHONE = { width: 390, height: 600 };

function clusterAfter(commands: readonly string[], options: ClusterOptions = {}): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  for (const command of commands) {
    watched.cluster.run(command);
    watched.cluster.advance(2_000);
  }
  return watched;
}

/** What can be read in the boxes whose ids begin with `id`. */
function read(watched: Watched, part: ControlPlaneComponent, id: string, focus: Focus = {}, size = LAPTOP): string {
  const scene = answered(controlPlaneView(part), watched, focus, size);
  expect(flawsOf(scene)).toEqual([]);
  return textOf(scene.boxes.filter((box) => box.id.startsWith(id)));
}

const stage = (watched: Watched, name: string, focus?: Focus): string =>
  read(watched, 'apiserver', `findings/${name}`, focus);

describe('the API server', () => {
  it('shows what each stage added to a new pod, and who heard of it', () => {
    const watched = clusterAfter(['kubectl run p --image=nginx:1.27']);
    const { uid } = watched.cluster.get('Pod', 'default', 'p')?.metadata ?? {};
    expect(stage(watched, 'request')).toMatch(/^Pod p .*POST .*image: nginx:1.27/);
    expect(stage(watched, 'authentication')).toContain('user: kubernetes-admin');
    expect(stage(watched, 'authorization')).toContain('ClusterRoleBinding kubeadm:cluster-admins');
    expect(stage(watched, 'decoding')).toContain('schedulerName: default-scheduler');
    expect(stage(watched, 'mutating')).toContain('serviceAccountName: default ServiceAccount');
    expect(stage(watched, 'validation')).toContain(`uid: ${uid}`);
    expect(stage(watched, 'storage')).toMatch(/resourceVersion: "\d+" 201 Created/);
    expect(read(watched, 'apiserver', 'watch/')).toBe(
      'Controller manager ADDED Scheduler ADDED Other clients nothing new',
    );
  });

  it('names the mutating policy that has added a field, and its ignored error', () => {
    const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'owner' } };
    const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };
    const mutations = ['Object{data: {"team": "shop"}}', 'Object{no: 1}'].map((expression) => ({
      patchType: 'ApplyConfiguration',
      applyConfiguration: { expression },
    }));
    const spec = {
      matchConstraints: { resourceRules: [rule] },
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'Never',
      mutations,
    };
    const commands = [
      { ...head, kind: 'MutatingAdmissionPolicy', spec },
      { ...head, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: 'owner' } },
    ].map((object) => `echo '${JSON.stringify(object)}' | kubectl create -f -`);
    const watched = clusterAfter([...commands, 'kubectl create configmap c'], { version: '1.36' });
    expect(stage(watched, 'mutating')).toMatch(/team: shop owner .*The policy owner has failed/);
  });

  it('shows the request behind a selected message, also through a load balancer', () => {
    const watched = clusterAfter(['kubectl run p --image=nginx:1.27'], { profile: 'ha' });
    const { id = 0 } = watched.state.messages.find(({ label }) => label === 'POST pods/p/binding') ?? {};
    const focus = { selection: { type: 'message', id } } as const;
    expect(stage(watched, 'request', focus)).toMatch(/from scheduler .*nodeName: kind-worker/);
    expect(read(watched, 'apiserver', 'watch/others', focus)).toBe('kubelet ADDED');
  });

  it('shows only what a patch changes, and a deletion', () => {
    const commands = ['kubectl create configmap c --from-literal=a=1', 'kubectl label configmap c team=shop'];
    const watched = clusterAfter(commands);
    expect(stage(watched, 'request')).toMatch(/PATCH \S+ metadata.labels.team: shop$/);
    const { resourceVersion } = watched.cluster.get('ConfigMap', 'default', 'c')?.metadata ?? {};
    expect(stage(watched, 'storage')).toContain(`"${resourceVersion}"`);
    watched.cluster.run('kubectl delete configmap c');
    watched.cluster.advance(10);
    expect(stage(watched, 'storage')).toContain('The key is deleted.');
    expect(read(watched, 'etcd', 'key/configmaps')).toMatch(/configmaps\/default\/c deleted/);
  });

  it('names the missing RBAC rule and the rules that the user had at that time', () => {
    const watched = clusterAfter([
      'kubectl create role reader --verb=get,list --resource=pods',
      'kubectl create rolebinding reader --role=reader --user=ann',
      'kubectl delete deployment web --as=ann',
    ]);
    const { id = 0 } = watched.state.messages.findLast(({ failed }) => failed) ?? {};
    watched.cluster.run('kubectl delete rolebinding reader');
    const focus = { selection: { type: 'message', id } } as const;
    for (const size of [LAPTOP, PHONE])
      expect(read(watched, 'apiserver', 'findings/authorization', focus, size)).toMatch(
        /^403 Forbidden .*apiGroups: \["apps"\] resources: \[deployments\] verbs: \[delete\] .*Role reader in default: get,list pods$/,
      );
    expect(stage(watched, 'decoding', focus)).toBe('');
  });

  it.each([
    [
      'validation',
      /422 Invalid spec.replicas Invalid value: -1/,
      ['kubectl create deployment w --image=nginx --replicas=-1'],
    ],
    [
      'validating',
      /403 Forbidden by ResourceQuota exceeded quota: q/,
      ['kubectl create quota q --hard=pods=0', 'kubectl run p --image=nginx'],
    ],
    [
      'validating',
      /by PodSecurity violates/,
      [
        'kubectl label ns default pod-security.kubernetes.io/enforce=baseline',
        'kubectl run p --image=nginx --privileged',
      ],
    ],
    ['mutating', /404 NotFound by NamespaceLifecycle/, ['kubectl create configmap c -n nowhere']],
    ['storage', /409 AlreadyExists/, ['kubectl create configmap c', 'kubectl create configmap c']],
    ['storage', /404 NotFound/, ['kubectl delete configmap c']],
    ['storage', /404 NotFound/, ['kubectl get configmap c']],
  ])('shows a refusal at the stage %s: %s', (name, why, commands) => {
    expect(stage(clusterAfter(commands), name)).toMatch(why);
  });

  it('changes nothing by being looked at', () => {
    const watched = clusterAfter(['kubectl create deployment web --image=nginx:1.27']);
    const before = watched.cluster.digest();
    answered(controlPlaneView(), watched, {}, LAPTOP);
    expect(watched.cluster.digest()).toBe(before);
  });
});

describe('etcd', () => {
  it('says why two of four members cannot write, and that three can', () => {
    const watched = clusterAfter([], { etcdMembers: 4, workers: 1 });
    watched.cluster.inject({ kind: 'node-power-off', target: 'kind-etcd' });
    watched.cluster.advance(8_000);
    watched.cluster.run('kubectl create configmap c');
    watched.cluster.advance(10);
    expect(read(watched, 'etcd', 'raft/')).toMatch(
      /3 of 4 members. The leader reaches 3.*3 of 4 have it: committed put configmaps\/default\/c/,
    );
    watched.cluster.inject({ kind: 'node-power-off', target: 'kind-etcd2' });
    watched.cluster.advance(8_000);
    for (const size of [LAPTOP, PHONE])
      expect(read(watched, 'etcd', 'raft/quorum', {}, size)).toContain(
        'No writes. A write needs a majority, 3 of 4 members, and only 2 are running.',
      );
    expect(read(watched, 'etcd', 'etcd@')).toContain('votes: 2, needs 3');
  });
});

describe('the controllers', () => {
  it('compare what is in their own cache, and show the write that was refused', () => {
    const watched = clusterAfter([
      'kubectl create quota q --hard=pods=1',
      'kubectl create deployment web --image=nginx:1.27 --replicas=3',
    ]);
    const focus = { choices: { 'controller-manager': '0 replicaset-controller' } };
    expect(read(watched, 'controller-manager', 'controller-manager/compare', focus)).toContain('3 desired 1 actual');
    expect(read(watched, 'controller-manager', 'controller-manager/queue', focus)).toMatch(
      /default\/web-\S+ will be retried/,
    );
    expect(read(watched, 'controller-manager', 'controller-manager/write', focus)).toMatch(/POST pods ×\d+ 403/);
  });

  it('can all be drawn, those of the cloud too', () => {
    const watched = clusterAfter(['kubectl create service loadbalancer web --tcp=80'], { profile: 'cloud' });
    expect(read(watched, 'cloud-controller-manager', 'cloud-controller-manager/compare')).toContain(
      '1 desired 0 actual',
    );
    for (const address of watched.state.addresses()) {
      const process = watched.state.component(address);
      if (
        !process?.running ||
        (process.component !== 'controller-manager' && process.component !== 'cloud-controller-manager')
      )
        continue;
      for (const { name } of process.view.controllers) {
        const focus = { choices: { [process.component]: `0 ${name}` } };
        expect(read(watched, process.component, `${process.component}/cache`, focus, PHONE), name).toMatch(
          /^Informer cache ./,
        );
      }
    }
  });

  it('say who holds the Lease', () => {
    const watched = clusterAfter([], { profile: 'ha' });
    const lease = watched.cluster.get('Lease', 'kube-system', 'kube-scheduler') as Lease;
    expect(read(watched, 'scheduler', 'scheduler')).toContain(
      `${lease.spec?.holderIdentity?.split('_')[0]} holds the Lease kube-scheduler`,
    );
  });
});

describe('the scheduler', () => {
  const pod = (name: string, cpu: string, priorityClassName?: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { priorityClassName, containers: [{ name, image: 'nginx:1.27', resources: { requests: { cpu } } }] },
  });

  it('shows verdicts, scores by plugin and the binding', () => {
    const watched = clusterAfter(['kubectl run p --image=nginx:1.27']);
    const { node } = watched.cluster.schedulingDecision('default', 'p') ?? {};
    expect(read(watched, 'scheduler', 'scheduler/decision')).toMatch(
      /3 of 4 fit .*untolerated taint.*Score by plugin .*NodeResourcesFit/,
    );
    expect(read(watched, 'scheduler', 'scheduler/bind')).toContain(`nodeName: ${node}`);
  });

  it('shows a pod that fits nowhere, and the victims of a preemption', () => {
    const watched = clusterAfter(['kubectl create priorityclass high --value=100'], { workers: 1 });
    watched.cluster.apply([pod('low', '3'), pod('waits', '3')]);
    watched.cluster.advance(5_000);
    expect(read(watched, 'scheduler', 'scheduler/')).toMatch(/1 unschedulable waits .*Insufficient cpu.*stays Pending/);
    watched.cluster.apply(pod('urgent', '3', 'high'));
    watched.cluster.advance(100);
    const focus = { selection: { type: 'object', key: 'Pod/default/urgent' } } as const;
    expect(read(watched, 'scheduler', 'scheduler/bind', focus)).toMatch(
      /Preemption on kind-worker, for priority 100: low/,
    );
  });

  it('says that it is down', () => {
    const watched = clusterAfter([]);
    watched.cluster.inject({ kind: 'component-crash', target: 'scheduler@kind-control-plane', stay: true });
    watched.cluster.advance(1_000);
    expect(read(watched, 'scheduler', 'scheduler')).toContain(
      'Not running on kind-control-plane. New pods stay Pending.',
    );
  });
});
