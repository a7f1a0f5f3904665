/** The databases and queues that a workload expects, and that nothing provides. */

import type { KubernetesObject } from '../api/object.ts';
import { splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { remembered } from '../objects/remembered.ts';
import { callsOf, workloadsIn } from './app-map.ts';
import { roleOf } from './app-roles.ts';
import { type CallSource, HIDDEN_CALLS, type InferredCall, listedIn } from './calls.ts';
import { entriesIn, isTurnedOff } from './idle-addresses.ts';
import { dataServerAt, serverOfChart, softwareOfImage } from './known-images.ts';
import { outsideHostsOf } from './outside-calls.ts';
import { daprComponentsOf } from './workload-settings.ts';

/** A Service that exists in another namespace is a mistake instead, which its caller's card points out. */
export function isMissingStore(
  store: ObjectStore,
  { exists, service, isOperated, scheme, port }: InferredCall,
): boolean {
  const { name } = splitKey(service);
  return (
    !exists &&
    !isOperated &&
    dataServerAt({ scheme, port }) !== undefined &&
    !store.list('Service').some(({ metadata }) => metadata.name === name)
  );
}

export interface UnsetServer {
  /** Its type, such as `postgresql`. */
  readonly name: string;
  /** The text is the name of the variable, or the path in a file. */
  readonly source: CallSource;
}

/** A host that the user has to fill in, as in `_HOST_:3306`. One that a variable or a script fills in looks different. */
const PLACEHOLDER = /(?:^["']?|@|\/\/)(_[A-Z]+_|<[\w -]+>|change[-_]?me|CHANGE[-_]?ME):(\d+)/;

const WITHOUT_HOST = /^(?:jdbc:)?(\w+)(?:\+\w+)?:\/\/(?:[^/@]*@)?:\d+(?:\/|$)/;

/** A chart that leaves its database to the user renders a placeholder, or `postgresql://:5432/shop`. */
export const unsetServersOf = remembered((store, workload): UnsetServer[] => {
  const template = podTemplateOf(workload);
  if (template === undefined || /store|queue/.test(roleOf(workload) ?? '')) return [];

  const found = new Map<string, UnsetServer>();

  for (const { path, value, setting } of entriesIn(store, workload)) {
    const [, host = '', port = ''] = PLACEHOLDER.exec(value) ?? [];
    const name = dataServerAt({ port: Number(port), scheme: WITHOUT_HOST.exec(value)?.[1] });
    const source = { text: setting.in === 'env' ? setting.name : path.join('.'), in: setting.in };
    if (!name || found.has(name) || listedIn(workload, HIDDEN_CALLS).includes(name)) continue;
    if (!isTurnedOff(store, workload, { host, source })) found.set(name, { name, source });
  }
  for (const { metadata, spec } of daprComponentsOf(store, workload.metadata.namespace ?? 'default', template)) {
    // Its type names the product, as in `pubsub.rabbitmq`, also where its address is in a Secret that is missing.
    const name = `${spec?.type}`.replace(/.*\./, '');
    const source = { text: `Component ${metadata.name}`, in: 'file' } as const;
    if (
      serverOfChart(name) &&
      !listedIn(workload, HIDDEN_CALLS).includes(name) &&
      !isProvided(store, workload, name, source)
    )
      found.set(name, { name, source });
  }
  return [...found.values()];
});

const isProvided = (store: ObjectStore, workload: KubernetesObject, product: string, { text }: CallSource): boolean =>
  [...callsOf(store, workload), ...outsideHostsOf(store, workload)].some(
    ({ source, port }) => source.text.startsWith(`${text}:`) || port === serverOfChart(product)?.port,
  ) ||
  workloadsIn(store).some(
    (one) => softwareOfImage(podTemplateOf(one)?.spec?.containers[0]?.image)?.port === serverOfChart(product)?.port,
  );
