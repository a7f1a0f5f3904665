/** What Add offers. The images are public ones, so the same manifests work in a real cluster. */

import { keyOf } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { Act } from '../../../model/protocol/act.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import type { TEXT } from '../../kit/free-play-text.ts';
import { database, documents, password, service, workload } from './manifests.ts';

export type Thing = keyof typeof TEXT.add.things;

/** Images in the order of their releases. */
export const VERSIONS: readonly (readonly string[])[] = [
  ['nginx:1.27', 'nginx:1.28', 'nginx:1.29'],
  ['traefik/whoami:v1.10', 'traefik/whoami:v1.11'],
  ['quay.io/prometheus/node-exporter:v1.9.1', 'quay.io/prometheus/node-exporter:v1.10.2'],
  ['orrery/shop:1.0', 'orrery/shop:1.1'],
];

const RESOURCES = { requests: { cpu: '100m', memory: '64Mi' } };

/** The probe and the pause before it stops let it be replaced without losing requests. */
const server = (name: string, image: string): object => ({
  name,
  image,
  ports: [{ containerPort: 80 }],
  resources: RESOURCES,
  readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 2 },
  lifecycle: { preStop: { sleep: { seconds: 2 } } },
});

function job(name: string): object {
  const container = { name, image: 'busybox:1.37', command: ['sh', '-c', 'echo Counting; sleep 10; echo Done'] };
  const template = { spec: { restartPolicy: 'Never', containers: [container] } };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { template } };
}

function appWithDatabase(name: string): object[] {
  const db = `${name}-db`;
  const env = [{ name: 'DB_HOST', value: `${db}:5432` }, password('DB_PASSWORD', db)];
  return [
    workload('Deployment', name, 3, { ...server(name, 'nginx:1.27'), env }),
    service(name, 80, { type: 'NodePort' }),
    ...database(db),
  ];
}

const OBJECTS: Readonly<Record<Thing, (name: string) => readonly object[]>> = {
  web: (name) => [workload('Deployment', name, 3, server(name, 'nginx:1.27'))],
  api: (name) => [workload('Deployment', name, 2, server(name, 'traefik/whoami:v1.10'))],
  db: database,
  app: appWithDatabase,
  report: (name) => [job(name)],
  agent: (name) => [
    workload('DaemonSet', name, undefined, {
      name,
      image: 'quay.io/prometheus/node-exporter:v1.9.1',
      ports: [{ containerPort: 9100 }],
    }),
  ],
};

/** The name itself, or with the first number for which the namespace has no object of these kinds. */
export function freeName(state: ClusterState, name: string, kinds: readonly string[], namespace = 'default'): string {
  return firstFree(name, (one) => hasObject(state, one, kinds, namespace));
}

const hasObject = (state: ClusterState, name: string, kinds: readonly string[], namespace: string): boolean =>
  kinds.some((kind) => state.object(keyOf(kind, namespace, name)));

function firstFree(name: string, isTaken: (name: string) => boolean): string {
  let free = name;
  for (let count = 2; isTaken(free); count++) free = `${name}-${count}`;
  return free;
}

/** A name is also taken by a manifest that is still on its way. */
export function adding(
  state: ClusterState,
  thing: Thing,
  isUnderWay: (title: string) => boolean = () => false,
): { readonly acts: readonly Act[] } {
  const kinds = [...WORKLOAD_KINDS, 'Service', 'Secret'];
  const name = firstFree(thing, (one) => isUnderWay(`${one}.yaml`) || hasObject(state, one, kinds, 'default'));
  return { acts: [{ act: 'apply', text: documents(...OBJECTS[thing](name)), title: `${name}.yaml` }] };
}
