/** The objects that the examples of several pictures are made of. */

import { goYaml } from '../../../model/api/go-yaml.ts';
import type { Act } from '../../../model/protocol/act.ts';

export const apply = (...objects: readonly object[]): Act => ({
  act: 'apply',
  text: objects.map((object) => goYaml(object)).join('---\n'),
});

/** Long enough for an image to be pulled and its pods to become ready. */
export const UNTIL_READY = { waitMs: 20_000 } as const;

export interface WorkloadOptions {
  readonly kind?: 'Deployment' | 'StatefulSet' | 'DaemonSet';
  readonly namespace?: string;
  readonly replicas?: number;
  /** The default answers on port 8080, and has a shell and curl. */
  readonly image?: string;
  /** Beside `app: NAME`. */
  readonly labels?: Readonly<Record<string, string>>;
  /** More fields of its container, of its pods' spec, and of its own spec. */
  readonly container?: object;
  readonly pod?: object;
  readonly spec?: object;
}

export function workload(name: string, options: WorkloadOptions = {}): object {
  const {
    kind = 'Deployment',
    namespace = 'default',
    replicas = 1,
    image = 'orrery/shop:1.0',
    container,
    pod,
    spec,
  } = options;
  const labels = { app: name, ...options.labels };
  const template = { metadata: { labels }, spec: { containers: [{ name, image, ...container }], ...pod } };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, namespace },
    spec: { ...(kind !== 'DaemonSet' && { replicas }), selector: { matchLabels: labels }, template, ...spec },
  };
}

/** Port 80 leads to port 8080 of the pods with the label `app: NAME`. */
export const service = (name: string, spec: object = {}, namespace = 'default'): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace },
  spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }], ...spec },
});

/** A pod that only waits, from which requests can be sent. */
export const clientPod = (name = 'client', namespace = 'default'): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace, labels: { app: name } },
  spec: { containers: [{ name, image: 'curlimages/curl:8.11.1', command: ['sleep', 'infinity'] }] },
});

/** Says what images do, each with the fields of docs/engineers/images.md. It must be applied before their pods. */
export const describedImages = (...images: readonly object[]): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'orrery-images' },
  data: Object.fromEntries(images.map((image, i) => [`image-${i + 1}`, goYaml(image)])),
});
