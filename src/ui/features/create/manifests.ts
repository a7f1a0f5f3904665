/** The manifests that the Create dialog writes from its form. */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { checkLabel1035 } from '../../../model/api/names.ts';
import { wholeNumber } from '../../kit/address.ts';
import { TEXT } from './text.ts';

export type ServiceType = keyof typeof TEXT.types;

export interface CreateForm {
  readonly name: string;
  readonly image: string;
  readonly replicas: string;
  readonly port: string;
  readonly type: ServiceType;
}

/** The pods that a Service is for. */
export interface Backend {
  readonly name: string;
  readonly namespace: string;
  readonly selector: Readonly<Record<string, string>>;
  readonly targetPort: number | undefined;
}

/** A StatefulSet's name has to leave room for the hash in its pods' labels. */
const LONGEST_NAME = 40;
const MOST_REPLICAS = 200;

export function errorsIn({ name, image, replicas, port }: CreateForm): Partial<Record<keyof CreateForm, string>> {
  return {
    ...((checkLabel1035(name).length > 0 || name.length > LONGEST_NAME) && { name: TEXT.badName(LONGEST_NAME) }),
    ...(!/^[\w.:/@-]+$/.test(image) && { image: TEXT.badImage }),
    ...(wholeNumber(replicas, 0, MOST_REPLICAS) === undefined && { replicas: TEXT.badNumber(0, MOST_REPLICAS) }),
    ...(wholeNumber(port, 1, 65535) === undefined && { port: TEXT.badNumber(1, 65535) }),
  };
}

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

function deployment({ name, image, replicas, port }: CreateForm, more: object = {}): object {
  return workload('Deployment', name, Number(replicas), {
    name,
    image,
    ports: [{ containerPort: Number(port) }],
    ...more,
  });
}

export function service({ name, namespace, selector, targetPort }: Backend, port: number, more: object): object {
  const metadata = { name, ...(namespace !== 'default' && { namespace }) };
  const ports = [{ port, targetPort: targetPort ?? port }];
  return { apiVersion: 'v1', kind: 'Service', metadata, spec: { ...more, selector, ports } };
}

const backendCalled = (name: string, targetPort: number): Backend => ({
  name,
  namespace: 'default',
  selector: { app: name },
  targetPort,
});

export const deploymentManifest = (form: CreateForm): string => documents(deployment(form));

export const serviceManifest = ({ port, type }: CreateForm, backend: Backend): string =>
  documents(service(backend, Number(port), { type }));

const password = (variable: string, name: string): object => ({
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
  return [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { password: 'change-me' } },
    service(backendCalled(name, 5432), 5432, { clusterIP: 'None' }),
    workload('StatefulSet', name, 1, postgres, { serviceName: name, volumeClaimTemplates: [claim] }),
  ];
}

export function databaseManifest(form: CreateForm): string {
  const name = `${form.name}-db`;
  return documents(
    ...database(name),
    deployment(form, { env: [{ name: 'DB_HOST', value: `${name}:5432` }, password('DB_PASSWORD', name)] }),
    service(backendCalled(form.name, Number(form.port)), 80, { type: 'NodePort' }),
  );
}
