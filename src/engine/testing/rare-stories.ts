/** Stories that lead to the kinds of steps that those of stories.ts do not have. */

import definition from '../../examples/custom-definition.yaml?raw';
import gateway from '../../examples/gateway.yaml?raw';
import balanced from '../../examples/load-balancer.yaml?raw';
import statefulset from '../../examples/statefulset.yaml?raw';
import volume from '../../examples/volume.yaml?raw';
import web from '../../examples/web.yaml?raw';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';
import type { Act } from '../../model/protocol/act.ts';
import type { Fault } from '../../model/state/faults.ts';
import type { ClusterOptions } from '../index.ts';
import { perform } from '../inputs/acts/acts.ts';
import { GATEWAY_API, type StoryToTell } from './stories.ts';
import { job } from './workloads.ts';

const apply = (...objects: readonly (string | object)[]): Act => ({
  act: 'apply',
  text: objects.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))).join('\n---\n'),
});
const type = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });
const inject = (fault: Fault): Act => ({ act: 'inject', fault });
const withContainer = (field: string): string => web.replace(/^( *)image: .*/m, `$&\n$1${field}`);
const onControlPlane = (line: string): Act => type(`docker exec kind-control-plane sh -c '${line}'`);

const CLOUD: ClusterOptions = { profile: 'cloud' };
const MANIFESTS = '/etc/kubernetes/manifests';
const CLAIM = (more: string): string =>
  `{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: spare }, spec: { ${more} accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`;
const POD = (more: string): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: one }, spec: { ${more} restartPolicy: Never, containers: [{ name: main, image: busybox, command: [sleep, '5'] }] } }`;

/** What was done before, and last the act of the story. */
const GROWING: ClusterOptions = { ...CLOUD, workers: 1, nodeAutoscaler: { max: 2 } };
const WAIT = [type('true'), type('true')];

/** Each of its pods needs a node of its own. */
const large = (replicas: number): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'large' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'large' } },
    template: {
      metadata: { labels: { app: 'large' } },
      spec: { containers: [{ name: 'large', image: 'nginx', resources: { requests: { cpu: '3' } } }] },
    },
  },
});

const PLANS: Readonly<Record<string, readonly [ClusterOptions, ...Act[]]>> = {
  'a pod runs to its end': [{}, apply(POD(''))],
  'a pod lacks its claim': [{}, apply(POD('volumes: [{ name: data, persistentVolumeClaim: { claimName: none } }],'))],
  'a DaemonSet is applied': [
    {},
    apply(
      web
        .split('---')[0]
        ?.replace('Deployment', 'DaemonSet')
        .replace(/^ *replicas.*\n/m, '') ?? '',
    ),
  ],
  'a node is uncordoned': [{}, type('kubectl cordon kind-worker'), type('kubectl uncordon kind-worker')],
  'a ReplicaSet is deleted': [{}, apply(web), type('kubectl delete replicaset --all')],
  'pods lose their label': [{}, apply(web), type('kubectl label pods --all app-')],
  'a node is tainted': [{}, apply(web), type('kubectl taint node kind-worker repair=yes:NoExecute')],
  'a liveness probe fails': [{}, apply(withContainer('livenessProbe: { httpGet: { port: 81 }, periodSeconds: 2 }'))],
  'a quota is reached': [{}, type('kubectl create quota few --hard=pods=2'), apply(web)],
  'a Service is missing': [
    {},
    apply(
      withContainer('env: [{ name: DB_HOST, value: db }]'),
      '{ apiVersion: example.com/v1, kind: Widget, metadata: { name: one } }',
    ),
  ],
  'a node reboots': [{}, apply(web), inject({ kind: 'node-reboot', target: 'kind-worker' })],
  'kube-proxy comes back': [{}, apply(web), inject({ kind: 'kube-proxy-stop', target: 'kind-worker', forMs: 20_000 })],
  'a runtime stops': [{}, inject({ kind: 'runtime-stop', target: 'kind-worker', forMs: 90_000 })],
  'a StatefulSet shrinks': [{}, apply(statefulset), type('kubectl scale statefulset --all --replicas=1')],
  'a StatefulSet loses a node': [{}, apply(statefulset), inject({ kind: 'node-power-off', target: 'kind-worker' })],
  'a Job fails and expires': [{}, apply(job('bad', 'exit 1', { backoffLimit: 1, ttlSecondsAfterFinished: 5 }))],
  'an autoscaler has no figures': [{}, apply(web), type('kubectl autoscale deployment web --max=5 --cpu=50%')],
  'metrics-server is installed': [{}, apply(metricsServer)],
  'a claim waits': [{}, apply(CLAIM(''))],
  'a claim has no class': [{}, apply(CLAIM('storageClassName: none,'))],
  'a claim in use is deleted': [{}, apply(volume), type('kubectl delete pvc --all --wait=false')],
  'a disk is deleted': [CLOUD, apply(volume), type('kubectl delete deployment,pod,pvc --all')],
  'a kind is deleted': [{}, apply(definition), type('kubectl delete crd --all')],
  'a static pod is moved away': [{}, onControlPlane(`mv ${MANIFESTS}/kube-scheduler.yaml /tmp`)],
  'a static pod is unreadable': [{}, onControlPlane(`echo : [ > ${MANIFESTS}/extra.yaml`)],
  'a static pod has a wrong flag': [
    {},
    onControlPlane(`sed -i s/--leader-elect=/--leader-elcet=/ ${MANIFESTS}/kube-scheduler.yaml`),
  ],
  'a file of the kubelet changes': [{}, onControlPlane('echo >> /var/lib/kubelet/config.yaml')],
  'a Job is suspended': [
    {},
    apply(job('long', 'sleep 999')),
    type(`kubectl patch job long -p '{"spec":{"suspend":true}}'`),
  ],
  'a program outside creates a Job': [
    {},
    {
      act: 'request',
      request: {
        method: 'POST',
        path: '/apis/batch/v1/namespaces/default/jobs',
        body: job('once', 'true'),
        program: 'own',
      },
    },
  ],
  'a Gateway is applied': [
    {},
    GATEWAY_API,
    apply(gateway.split('\n---').find((one) => one.includes('kind: Gateway\n')) ?? ''),
  ],
  'a route is applied': [
    {},
    GATEWAY_API,
    apply(gateway.split('\n---').find((one) => one.includes('kind: HTTPRoute')) ?? ''),
  ],
  'a zone fails': [CLOUD, apply(web), inject({ kind: 'zone-outage', target: 'zone-a' })],
  'a load balancer is deleted': [CLOUD, apply(balanced), type('kubectl delete service web')],
  'more pods are wanted than the largest cluster holds': [GROWING, apply(large(4))],
  'a node is no longer needed': [
    GROWING,
    apply(large(2)),
    ...WAIT,
    type('kubectl scale deployment large --replicas=0'),
  ],
  'a budget keeps an idle node': [
    { ...CLOUD, workers: 2, zones: ['a'], nodeAutoscaler: { min: 1 } },
    type(
      'kubectl create deployment web --image=nginx --replicas=4; kubectl create pdb web --selector=app=web --min-available=3; sleep 2; kubectl scale deployment web --replicas=3',
    ),
  ],
  'the cloud refuses': [CLOUD, inject({ kind: 'cloud-api-error' }), apply(balanced)],
  'a machine in the cloud is off': [CLOUD, apply(balanced), inject({ kind: 'node-power-off', target: 'kind-worker' })],
};

export const RARE_STORIES: readonly StoryToTell[] = Object.entries(PLANS).map(([title, [options, ...acts]]) => ({
  title,
  options,
  act(cluster) {
    for (const [i, act] of acts.entries()) {
      if (i > 0) cluster.advance(60_000);
      perform(cluster, act);
    }
  },
}));
