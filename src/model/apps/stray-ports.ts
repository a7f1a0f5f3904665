/** A port in a workload's settings that belongs to no address, and may be meant for a call that states none. */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { labelsLacking } from '../network/selected-workloads.ts';
import { splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { hostsNamedBy, type InferredCall, portOfCall } from './calls.ts';
import { entriesIn } from './idle-addresses.ts';

/** The name of its setting. There is none if some setting has the port on which the call is played. */
export function strayPortFor(store: ObjectStore, caller: KubernetesObject, call: InferredCall): string | undefined {
  if (call.port !== undefined || call.source.in === 'annotation') return undefined;
  const { namespace, name } = splitKey(call.service);
  const played = portOfCall(call, store.get('Service', namespace, name) as Service | undefined);
  const given = entriesIn(store, caller).flatMap(({ path, value, setting }) => {
    const port = Number(/^["']?(\d{2,5})["']?[,;]?$/.exec(value)?.[1]);
    const name = setting.in === 'env' ? setting.name : path.join('.');
    const subject = /^(.*)port(?:.?number)?$/i.exec(name)?.[1];
    return port && subject !== undefined ? { name, subject, port } : [];
  });
  if (played === undefined) return undefined;
  const beside = given.filter(({ subject }) => subject !== '' && call.source.text.startsWith(subject));
  const taken = [...ownPortsOf(store, caller), ...[...hostsNamedBy(store, caller)].map(({ port }) => port)];
  const candidates = beside.length > 0 ? beside : given.filter(({ port }) => port === played || !taken.includes(port));
  return candidates.some(({ port }) => port === played) ? undefined : candidates[0]?.name;
}

function ownPortsOf(store: ObjectStore, workload: KubernetesObject): (number | string)[] {
  const { containers = [] } = podTemplateOf(workload)?.spec ?? {};
  const services = (store.list('Service', workload.metadata.namespace) as Service[]).filter(
    (service) => labelsLacking(service, workload)?.length === 0,
  );
  return [
    ...containers.flatMap(({ ports = [] }) => ports).map(({ containerPort }) => containerPort),
    ...services.flatMap(({ spec }) => spec.ports ?? []).map(({ port, targetPort = port }) => targetPort),
  ];
}
