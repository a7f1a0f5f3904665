/** What the fields of a workload leave open about its addresses and its data. */
import type { KubernetesObject } from '../api/object.ts';
import { keyIn } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import type { Evidence, Unconfirmed } from './evidence.ts';
import { lateVariablesOf } from './late-variables.ts';
import { strayProbePortsOf, unstatedPortsOf } from './probe-ports.ts';
import { assumedDataPathsOf } from './workload-data.ts';
import { settingsOf } from './workload-settings.ts';

/** Only the ports and addresses of these `images` are in doubt. */
export function unconfirmedOf(
  store: ObjectStore,
  workload: KubernetesObject,
  images: readonly string[],
): Unconfirmed[] {
  const { name } = workload.metadata;
  const ports = [...unstatedPortsOf(store, workload, images), ...strayProbePortsOf(store, workload, images)];
  const paths = assumedDataPathsOf(store, workload);
  const object = keyIn(workload);
  const each = (
    values: readonly (string | number)[],
    prefix: string,
    question: Unconfirmed['question'],
    say: Evidence['say'],
  ): Unconfirmed[] =>
    values.map((value) => ({ question, name: `${prefix}/${name}:${value}`, found: { say, object, what: `${value}` } }));
  return [
    ...each(ports, 'port', 'listens', 'port'),
    ...each(loopbackSettingsOf(store, workload, images), 'loopback', 'loopback', 'loopback'),
    ...lateVariablesOf(store, workload),
    ...each(paths, 'data', 'writes', 'mount'),
  ];
}

const LOOPBACK = /(?<![\w.-])(localhost|127\.0\.0\.1)(?![\w.-])/;

/** Without a sidecar, a call to localhost finds nobody, and nobody reaches a server that listens only there. */
function loopbackSettingsOf(store: ObjectStore, workload: KubernetesObject, images: readonly string[]): string[] {
  const template = podTemplateOf(workload);
  const { containers = [], initContainers = [] } = template?.spec ?? {};
  const [own, ...sidecars] = [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy)];
  if (template === undefined || sidecars.length > 0 || !images.includes(own?.image ?? '')) return [];
  const settings = settingsOf(store, workload, template).filter((one) => one.in !== 'file' && LOOPBACK.test(one.value));
  return [...new Set(settings.map(({ name }) => name))];
}
