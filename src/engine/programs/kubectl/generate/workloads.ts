import type { KubernetesObject } from '../../../../model/api/object.ts';
import { wrong } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';

type Fields = Readonly<Record<string, unknown>>;

export const object = (apiVersion: string, kind: string, name: string, more: Fields): KubernetesObject =>
  ({ apiVersion, kind, metadata: { name }, ...more }) as unknown as KubernetesObject;

/** What was typed behind the name: after `--`, or without it. */
export const commandOf = ({ args }: Kubectl): readonly string[] => args.slice(1);

/** A flag that has to be there. */
export function needed({ command, flags }: Kubectl, name: string): string {
  if (!flags.has(name)) throw wrong(`required flag(s) "${name}" not set`);
  if (flags.text(name) === '' && command === 'run') throw wrong('--image is required');
  return flags.text(name);
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create_deployment.go */
export function deployment(kubectl: Kubectl, name: string): KubernetesObject {
  const { flags } = kubectl;
  needed(kubectl, 'image');
  const images = flags.list('image');
  const command = commandOf(kubectl);
  if (images.length > 1 && command.length > 0) throw wrong('cannot specify multiple --image options and command');
  const port = flags.number('port') ?? -1;
  const names = new Set<string>();
  const containers = images.map((image, i) => ({
    image,
    name: uniqueName(image, names),
    ...(command.length > 0 && { command }),
    ...(i === 0 && port >= 0 && { ports: [{ containerPort: port }] }),
    resources: {},
  }));
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers } };
  const spec = { replicas: flags.number('replicas') ?? 1, selector: { matchLabels: labels }, strategy: {}, template };
  return { ...object('apps/v1', 'Deployment', name, { spec, status: {} }), metadata: { name, labels } };
}

/** The last part of the image's name, as a label allows it. */
function uniqueName(image: string, taken: Set<string>): string {
  const base = (image.split('/').at(-1) ?? '')
    .replace(/[:@].*$/, '')
    .replaceAll(/[^-a-z0-9]/g, '')
    .replaceAll(/^-+|-+$/g, '');
  let name = base;
  for (let n = 1; taken.has(name); n++) name = `${base}-${n}`;
  taken.add(name);
  return name;
}

const podOf = (name: string, image: string, command: readonly string[], restartPolicy: string): Fields => ({
  metadata: {},
  spec: { containers: [{ ...(command.length > 0 && { command }), image, name, resources: {} }], restartPolicy },
});

/** Source: pkg/cmd/create/create_job.go */
export function job(kubectl: Kubectl, name: string, from?: KubernetesObject): KubernetesObject {
  const { flags } = kubectl;
  const command = commandOf(kubectl);
  if (from === undefined) {
    const template = podOf(name, flags.text('image'), command, 'Never');
    return object('batch/v1', 'Job', name, { spec: { template }, status: {} });
  }
  const { metadata, spec } = from as KubernetesObject & { spec: { jobTemplate: { metadata?: Fields; spec: Fields } } };
  const owner = { apiVersion: 'batch/v1', controller: true, kind: 'CronJob', name: metadata.name, uid: metadata.uid };
  const template = spec.jobTemplate.metadata as { annotations?: Fields; labels?: Fields } | undefined;
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual', ...template?.annotations };
  const made = object('batch/v1', 'Job', name, { spec: spec.jobTemplate.spec, status: {} });
  const own = { name, annotations, ...(template?.labels && { labels: template.labels }), ownerReferences: [owner] };
  return { ...made, metadata: own } as KubernetesObject;
}

/** Source: pkg/cmd/create/create_cronjob.go */
export function cronJob(kubectl: Kubectl, name: string): KubernetesObject {
  const { flags } = kubectl;
  const restart = flags.text('restart') || 'OnFailure';
  const template = podOf(name, needed(kubectl, 'image'), commandOf(kubectl), restart);
  const jobTemplate = { metadata: { name }, spec: { template } };
  return object('batch/v1', 'CronJob', name, {
    spec: { jobTemplate, schedule: needed(kubectl, 'schedule') },
    status: {},
  });
}
