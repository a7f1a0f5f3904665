type Labels = Readonly<Record<string, string>>;

/** The objects of each file, by its path without `.yaml`. */
export type Examples = Readonly<Record<string, readonly object[]>>;

export const object = (apiVersion: string, kind: string, name: string, rest: object, metadata?: object): object => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...rest,
});

/** The spec of a pod with one container. */
export const runs = (name: string, image: string, container?: object, spec?: object): object => ({
  containers: [{ name, image, ...container }],
  ...spec,
});

export const pod = (name: string, spec: object, metadata?: object): object =>
  object('v1', 'Pod', name, { spec }, metadata);

/** What keeps pods with these labels running. */
export const workload = (
  kind: string,
  name: string,
  labels: Labels,
  spec: object,
  more?: object,
  metadata?: object,
): object =>
  object(
    'apps/v1',
    kind,
    name,
    { spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec }, ...more } },
    metadata,
  );

export const service = (name: string, labels: Labels, port: object, more?: object): object =>
  object('v1', 'Service', name, { spec: { selector: labels, ports: [port], ...more } }, { labels });

export const listens = (containerPort: number, name?: string): object => ({
  ports: [{ containerPort, ...(name && { name }) }],
});
export const mounts = (name: string, mountPath: string): object => ({ volumeMounts: [{ name, mountPath }] });
export const volume = (name: string, source: object = { emptyDir: {} }): object => ({ volumes: [{ name, ...source }] });
export const needs = (requests: Labels, limits?: Labels): object => ({
  resources: { requests, ...(limits && { limits }) },
});
export const variables = (values: Labels): object => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});
export const script = (text: string): readonly string[] => ['/bin/sh', '-c', text];
export const claim = (storage: string, more?: object): object => ({
  accessModes: ['ReadWriteOnce'],
  ...needs({ storage }),
  ...more,
});
