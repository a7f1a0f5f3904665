/** What suggests that a call which states no port uses another one than the drill plays. */
import type { Container, Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { softwareIn } from './app-roles.ts';
import { hostsNamedBy, type InferredCall, portOfCall } from './calls.ts';
import { entriesIn } from './idle-addresses.ts';
import type { Known } from './known-calls.ts';
import { targetPortsOf } from './probe-ports.ts';

/** The name of a setting, or a field of the Service. There is none if some setting has the port on which the call is played. */
export function strayPortFor(
  store: ObjectStore,
  caller: KubernetesObject,
  call: InferredCall,
  behind: Known['behind'],
): string | undefined {
  if (call.port !== undefined || call.source.in === 'annotation') return undefined;
  const { namespace, name } = splitKey(call.service);
  const service = store.get('Service', namespace, name) as Service | undefined;
  const played = portOfCall(call, service);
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
  if (candidates.some(({ port }) => port === played)) return undefined;
  const isUnusual = service && hidesUsualPort(service, behind.get(call.service) ?? [], played);
  return candidates[0]?.name ?? (isUnusual ? `port: ${played}` : undefined);
}

/** Without a port, a client uses the usual one of a well-known server, that of the web, or the one on which the server listens. */
function hidesUsualPort({ spec }: Service, callees: readonly KubernetesObject[], played: number): boolean {
  const { ports = [], clusterIP } = spec;
  const containersOf = (callee: KubernetesObject): readonly Container[] =>
    podTemplateOf(callee)?.spec?.containers ?? [];
  const usual = callees.flatMap((callee) => containersOf(callee).flatMap((one) => softwareIn(callee, one)?.port ?? []));
  // The name of a headless Service leads straight to its pods.
  const offered = [played, ...(clusterIP === 'None' ? [] : ports.map(({ port }) => port))];
  if (usual.length > 0) return !usual.some((port) => offered.includes(port));
  const { targetPort = played } = ports.find(({ port }) => port === played) ?? {};
  const listening = callees.flatMap(containersOf).flatMap((one) => one.ports ?? []);
  const target = listening.find(({ name }) => name === targetPort)?.containerPort ?? targetPort;
  return ![80, 443, target].includes(played);
}

function ownPortsOf(store: ObjectStore, workload: KubernetesObject): (number | string)[] {
  const { containers = [] } = podTemplateOf(workload)?.spec ?? {};
  return [
    ...containers.flatMap(({ ports = [] }) => ports).map(({ containerPort }) => containerPort),
    ...targetPortsOf(store, workload),
  ];
}
