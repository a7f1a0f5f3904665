/** What makes a large cluster busy: hundreds of pods with probes, a ConfigMap and an init container. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { RandomAction } from './acts.ts';
import type { Dice } from './dice.ts';
import { submit } from './workload.ts';

const PROBES = [{ httpGet: { port: 80 } }, { tcpSocket: { port: 80 } }, { exec: { command: ['cat', '/v/mode'] } }];
const labels = { app: 'crowd' };
const object = (apiVersion: string, kind: string, more: object): KubernetesObject =>
  ({ apiVersion, kind, metadata: { name: 'crowd', namespace: 'default' }, ...more }) as KubernetesObject;

function crowd(dice: Dice): RandomAction {
  const container = {
    name: 'c',
    image: 'nginx:1.27',
    volumeMounts: [{ name: 'v', mountPath: '/v' }],
    readinessProbe: { ...dice.pick(PROBES), periodSeconds: dice.int(2, 10) },
    livenessProbe: dice.pick(PROBES),
  };
  const spec = {
    initContainers: [{ name: 'init', image: 'nginx:1.27', command: ['true'] }],
    containers: [container],
    volumes: [{ name: 'v', configMap: { name: 'crowd' } }],
    terminationGracePeriodSeconds: 5,
  };
  const template = { metadata: { labels }, spec };
  return submit(
    object('v1', 'ConfigMap', { data: { mode: String(dice.int(1, 9)) } }),
    object('v1', 'Service', { spec: { selector: labels, ports: [{ port: 80 }] } }),
    object('apps/v1', 'Deployment', {
      spec: { replicas: dice.int(120, 260), selector: { matchLabels: labels }, template },
    }),
  );
}

/** The crowd starts a few seconds before everything else, and is changed once more in half of the runs. */
export function withCrowd(acts: readonly RandomAction[], dice: Dice): RandomAction[] {
  const first: RandomAction[] = [crowd(dice), { do: 'wait', ms: dice.int(3_000, 15_000) }];
  return [...first, ...(dice.chance(0.5) ? acts.toSpliced(dice.int(0, acts.length - 1), 0, crowd(dice)) : acts)];
}
