/** The manifests of everything that the reader adds without writing one. */
import { goYaml } from '../../../model/api/go-yaml.ts';

export const documents = (...objects: readonly object[]): string =>
  objects.map((object) => goYaml(object, { sortKeys: false })).join('---\n');

export function workload(
  kind: string,
  name: string,
  replicas: number | undefined,
  container: object,
  more: object = {},
): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const spec = { ...(replicas !== undefined && { replicas }), selector: { matchLabels: labels }, template, ...more };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec };
}

interface ServiceOptions {
  readonly namespace?: string;
  /** The default is `app: NAME`. */
  readonly selector?: Readonly<Record<string, string>>;
  readonly type?: 'ClusterIP' | 'NodePort';
  readonly clusterIP?: 'None';
}

export function service(name: string, port: number, options: ServiceOptions): object {
  const { namespace = 'default', selector = { app: name }, ...more } = options;
  const metadata = { name, ...(namespace !== 'default' && { namespace }) };
  const ports = [{ port, targetPort: port }];
  return { apiVersion: 'v1', kind: 'Service', metadata, spec: { ...more, selector, ports } };
}

export const password = (variable: string, name: string): object => ({
  name: variable,
  valueFrom: { secretKeyRef: { name, key: 'password' } },
});

/** PostgreSQL with its disk, its password and its headless Service. */
export function database(name: string): object[] {
  const postgres = {
    name: 'postgres',
    image: 'postgres:16',
    ports: [{ containerPort: 5432 }],
    // A new cloud disk is not empty, and initdb needs a directory that is.
    env: [password('POSTGRES_PASSWORD', name), { name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' }],
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
  };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  // The StatefulSet comes first, so that the first step of its story already shows its row.
  return [
    workload('StatefulSet', name, 1, postgres, { serviceName: name, volumeClaimTemplates: [claim] }),
    service(name, 5432, { clusterIP: 'None' }),
    { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { password: 'change-me' } },
  ];
}
