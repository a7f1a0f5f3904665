import type { EndpointSlice, Service, ServicePort } from '../../../model/api/generated/types.ts';
import { onceForText } from '../../../model/once-for-each.ts';
import type { ClientState } from '../../api/client/index.ts';
import type { RecordType } from '../../os/network/messages.ts';
import { outsideAddresses } from '../../os/network/outside-names.ts';

const ZONE = 'cluster.local';
const REVERSE = '.in-addr.arpa';
/** The longest chain of CNAME records that is followed. */
const MAX_ALIASES = 8;
/** Weights of SRV records add up to this. */
const WHOLE_WEIGHT = 100;

/** Whether CoreDNS answers for a name itself, without asking the world outside. */
export const isOwnName = (name: string): boolean => readName(name).isInZone || name.endsWith(REVERSE);

/** `[HOST.]SERVICE.NAMESPACE.svc.cluster.local`. Names know no case. */
const readName = onceForText((asked) => {
  const name = asked.toLowerCase();
  const [kind, namespace = '', service = '', host] = name
    .slice(0, -ZONE.length - 1)
    .split('.')
    .reverse();
  return { name, isInZone: name.endsWith(`.${ZONE}`), kind, namespace, service, host, key: `${namespace}/${service}` };
});

/** The data of one record, as `dig +short` prints it: an address, `0 100 80 web.shop.svc.cluster.local`, a name. */
type Records = readonly string[];

/**
 * The records of a full name; undefined when it does not exist. A name that has others only gets none.
 * Source: coredns plugin/kubernetes/kubernetes.go, kubernetes/dns docs/specification.md.
 */
export function recordsOf(client: ClientState, asked: string, type: RecordType): Records | undefined {
  const { name } = readName(asked);
  if (name.endsWith(REVERSE)) return type === 'PTR' ? namesOf(client, name) : undefined;
  if (type === 'CNAME' && aliasesOf(client, name).length > 0) return aliasesOf(client, name).slice(0, 1);
  const ports = name.startsWith('_') ? portRecords(client, name) : undefined;
  if (ports !== undefined) return type === 'SRV' ? ports : [];
  const addresses = resolve(client, name);
  if (type === 'SRV' && addresses !== undefined && isOwnName(name)) return srvRecords(client, name, () => true) ?? [];
  return type === 'A' || addresses === undefined ? addresses : [];
}

/** The names that an ExternalName Service leads to, one after the other. */
export function aliasesOf(client: ClientState, asked: string, count = 0): string[] {
  const { type, externalName = '' } = serviceNamed(client, asked)?.spec ?? {};
  if (type !== 'ExternalName' || count >= MAX_ALIASES) return [];
  const target = externalName.replace(/\.$/, '');
  return [target, ...aliasesOf(client, target, count + 1)];
}

/** Addresses of a full name; undefined when it does not exist. */
export function resolve(client: ClientState, asked: string, aliases = 0): readonly string[] | undefined {
  const { name, isInZone, kind, namespace, service, host, key } = readName(asked);
  if (!isInZone) return outsideAddresses(name);
  const found = serviceNamed(client, name);
  if (kind === 'pod') return client.informers.namespaces?.objects.has(namespace) ? podAddress(service) : undefined;
  if (found === undefined) return undefined;
  const { type, externalName = '', clusterIP = '', publishNotReadyAddresses = false } = found.spec ?? {};
  if (type === 'ExternalName')
    return aliases < MAX_ALIASES ? resolve(client, externalName.replace(/\.$/, ''), aliases + 1) : undefined;
  // A pod behind a Service can be named, whether the Service is headless or not.
  if (clusterIP !== 'None' && host === undefined) return clusterIP === '' ? undefined : [clusterIP];
  const pods = podsBehind(client, key, publishNotReadyAddresses);
  const addresses = pods.filter((pod) => host === undefined || host === pod.host).map(({ ip }) => ip);
  return addresses.length > 0 ? addresses : undefined;
}

function serviceNamed(client: ClientState, name: string): Service | undefined {
  const { isInZone, kind, service, key } = readName(name);
  if (!isInZone || kind !== 'svc' || service === '') return undefined;
  return client.informers.services?.objects.get(key) as Service | undefined;
}

function podAddress(dashed: string): string[] | undefined {
  const ip = dashed.replaceAll('-', '.');
  return /^\d+\.\d+\.\d+\.\d+$/.test(ip) ? [ip] : undefined;
}

interface PodBehind {
  readonly ip: string;
  readonly host: string;
  /** Numbers of its ports, by `name protocol`. */
  readonly ports: ReadonlyMap<string, number>;
}

/** The pods of a Service that are ready, or all. */
function podsBehind({ informers }: ClientState, key: string, unready: boolean): PodBehind[] {
  const slices = (informers.endpointslices?.objects.by('service', key) ?? []) as unknown as EndpointSlice[];
  return slices.flatMap(({ endpoints, ports: all }) => {
    const ports = new Map((all ?? []).map(({ name = '', protocol, port }) => [`${name} ${protocol}`, port ?? 0]));
    return (endpoints ?? []).flatMap(({ addresses: [ip], conditions, hostname }): PodBehind[] => {
      if (ip === undefined || !(unready || (conditions?.ready ?? true))) return [];
      return [{ ip, host: hostname ?? ip.replaceAll('.', '-'), ports }];
    });
  });
}

/** SRV records of `_http._tcp.web.shop.svc.cluster.local`; undefined when no port of a Service has that name. */
function portRecords(client: ClientState, name: string): Records | undefined {
  const [, port, protocol = '', rest = ''] = /^_([^.]+)\._([^.]+)\.(.+)$/.exec(name) ?? [];
  if (port === undefined || !rest.endsWith(`.${ZONE}`)) return undefined;
  return srvRecords(client, rest, (line) => line.name === port && (line.protocol ?? 'TCP') === protocol.toUpperCase());
}

/** For those ports of a Service: one record each, or of a headless one, one for each of its pods. */
function srvRecords(client: ClientState, name: string, isMeant: (line: ServicePort) => boolean): Records | undefined {
  const found = serviceNamed(client, name);
  const lines = found?.spec?.ports?.filter(isMeant) ?? [];
  if (lines.length === 0) return undefined;
  const targets = lines.flatMap(({ name: port = '', protocol = 'TCP', port: number }) => {
    if (found?.spec?.clusterIP !== 'None') return [`${number} ${name}`];
    const pods = podsBehind(client, readName(name).key, found.spec.publishNotReadyAddresses === true);
    return pods.map(({ host, ports }) => `${ports.get(`${port} ${protocol}`)} ${host}.${name}`);
  });
  return targets.map((target) => `0 ${Math.floor(WHOLE_WEIGHT / targets.length)} ${target}`);
}

/** Who has an address, by `5.20.96.10.in-addr.arpa`: a Service, or the pods behind one. */
function namesOf(client: ClientState, name: string): Records | undefined {
  const ip = name.slice(0, -REVERSE.length).split('.').reverse().join('.');
  const names: string[] = [];
  for (const object of client.informers.services?.objects.values() ?? []) {
    const { metadata, spec } = object as unknown as Service;
    const full = `${metadata.name}.${metadata.namespace}.svc.${ZONE}`;
    if (spec?.clusterIP === ip) return [full];
    for (const pod of podsBehind(client, `${metadata.namespace}/${metadata.name}`, false))
      if (pod.ip === ip) names.push(`${pod.host}.${full}`);
  }
  return names.length > 0 ? names : undefined;
}
