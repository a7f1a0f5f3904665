/** Mistakes that people make in manifests. Each changes one tier, and says which words would name it. */
import type { Dice, Manifest, Tier, TierManifests } from './random-app.ts';

export interface Editing extends TierManifests {
  readonly tier: Tier;
  readonly caller: Tier;
  readonly dice: Dice;
  /** Further objects to apply. */
  readonly more: Manifest[];
}

/** What the finding's sentence has to contain; undefined if the mistake cannot be made in that tier. */
export type Mistake = (editing: Editing) => readonly string[] | undefined;

const policy = (name: string, spec: object): Manifest => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name },
  spec,
});

function mount({ pod, container }: Editing, volume: object): void {
  pod.volumes = [{ name: 'extra', ...volume }];
  container.volumeMounts = [...(container.volumeMounts ?? []), { name: 'extra', mountPath: '/extra' }];
}

export const MISTAKES: Readonly<Record<string, Mistake>> = {
  'a tag that does not exist'({ container, tier }) {
    container.image = container.image.replace(/:.*/, ':no-such-tag');
    return [tier.name, container.image];
  },
  'an invalid image name'({ container, tier }) {
    container.image = container.image.toUpperCase();
    return [tier.name, container.image, 'not a valid'];
  },
  'a missing ConfigMap'({ container, tier }) {
    container.envFrom = [{ configMapRef: { name: 'flags' } }];
    return [tier.name, 'ConfigMap flags'];
  },
  'a missing key'({ container, tier }) {
    container.env[0].valueFrom.configMapKeyRef.key = 'wrod';
    return [`${tier.name}-settings`, 'wrod'];
  },
  'a missing Secret in a volume'(editing) {
    mount(editing, { secret: { secretName: 'tls-keys' } });
    return [editing.tier.name, 'Secret tls-keys'];
  },
  'a missing claim'(editing) {
    mount(editing, { persistentVolumeClaim: { claimName: 'uploads' } });
    return [editing.tier.name, 'uploads'];
  },
  'a missing StorageClass'(editing) {
    mount(editing, { persistentVolumeClaim: { claimName: 'archive' } });
    const spec = {
      storageClassName: 'fast',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    };
    editing.more.push({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'archive' }, spec });
    return ['archive', 'StorageClass fast'];
  },
  'a missing ServiceAccount'({ pod, tier }) {
    pod.serviceAccountName = 'robot';
    return [tier.name, 'ServiceAccount robot'];
  },
  'a readiness probe on a wrong path'({ container, tier }) {
    container.readinessProbe = { httpGet: { path: '/redy', port: tier.server.port }, periodSeconds: 5 };
    return /nginx|httpd/.test(container.image) ? [tier.name, 'readiness', '/redy'] : undefined;
  },
  'a probe on a wrong port'({ container, tier, dice }) {
    const probe = dice.pick(['readiness', 'liveness', 'startup']);
    container[`${probe}Probe`] = { tcpSocket: { port: 9191 }, periodSeconds: 3 };
    return [tier.name, probe, '9191'];
  },
  'a program that exits'({ container, tier, dice }) {
    const code = dice.between(1, 9);
    container.command = ['sh', '-c', `echo "no licence file"; sleep ${dice.pick([0, 2])}; exit ${code}`];
    return [tier.name, `code ${code}`, 'no licence file'];
  },
  'a program that does not exist'({ container, tier }) {
    // The model assumes that an image with an interpreter has any program.
    container.image = container.image.replace('python:3.12', 'nginx:1.27');
    container.command = ['/srv/strat'];
    return [tier.name, '/srv/strat'];
  },
  'a database without its password'({ container, tier }) {
    container.env.shift();
    return container.image.startsWith('postgres') ? [tier.name, 'password'] : undefined;
  },
  'a memory limit that is too low'({ container, tier }) {
    container.resources.limits = { memory: '8Mi' };
    return /postgres|python/.test(container.image) ? [tier.name, 'memory', '8Mi'] : undefined;
  },
  'a request that no node can meet'({ container, tier, dice }) {
    const [resource, amount] = dice.pick([['cpu', '500'] as const, ['memory', '512Gi'] as const]);
    container.resources.requests[resource] = amount;
    return [tier.name, amount];
  },
  'a nodeSelector that no node matches'({ pod, tier }) {
    pod.nodeSelector = { disk: 'nvme' };
    return [tier.name, 'disk=nvme'];
  },
  'a node affinity that no node meets'({ pod, tier }) {
    const nodeSelectorTerms = [{ matchExpressions: [{ key: 'rack', operator: 'In', values: ['r9'] }] }];
    pod.affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
    return [tier.name, 'rack', 'r9'];
  },
  'runAsNonRoot with an image that runs as root'({ pod, tier }) {
    pod.securityContext = { runAsNonRoot: true };
    return [tier.name, 'runAsNonRoot'];
  },
  'an init container that waits for a missing Service'({ pod, tier }) {
    const command = ['sh', '-c', 'until wget -qO- http://migrations; do sleep 2; done'];
    pod.initContainers = [{ name: 'wait', image: 'busybox:1.36', command }];
    return [tier.name, 'migrations'];
  },
  'no replicas'({ workload, tier }) {
    workload.spec.replicas = 0;
    return [tier.name, 'zero'];
  },
  'a wrong selector'({ service, tier, dice }) {
    service.spec.selector = { app: dice.pick([`${tier.name}x`, 'backend']) };
    return [tier.name, `app=${service.spec.selector.app}`];
  },
  'a wrong targetPort'({ service, tier, dice }) {
    service.spec.ports[0].targetPort = dice.pick([9090, 'metrics']);
    return [tier.name, String(service.spec.ports[0].targetPort)];
  },
  'a Service on another port than its caller uses'({ service, tier }) {
    service.spec.ports[0].port = 7070;
    return [tier.name, '7070', String(tier.port)];
  },
  'a policy that admits nobody'({ more, tier }) {
    more.push(policy('fence', { podSelector: { matchLabels: { app: tier.name } } }));
    return ['NetworkPolicy', 'fence', tier.name];
  },
  'an egress policy that forgets DNS'({ more, caller }) {
    const egress = [{ to: [{ podSelector: {} }] }];
    more.push(
      policy('inside', { podSelector: { matchLabels: { app: caller.name } }, policyTypes: ['Egress'], egress }),
    );
    return ['NetworkPolicy', 'inside', 'DNS'];
  },
};
