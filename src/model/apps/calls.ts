/**
 * Which Services an app calls. Kubernetes does not know that, so it is inferred from the host names in a pod template
 * and in its ConfigMaps and Secrets. Two annotations of the workload add calls and hide them.
 */

import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { labelsLacking } from '../network/selected-workloads.ts';
import { isAssumed } from '../objects/assumed.ts';
import { keyOf, splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf, referencesOf } from '../objects/references.ts';
import type { OptionalCall, UsersView } from '../views/users.ts';
import { HIGHEST_WEB_PORT } from './app-roles.ts';
import { dataServerAt, SOFTWARE } from './known-images.ts';
import { type Mention, mentionsIn } from './mentions.ts';
import { operatedAt, operatedIn } from './operated.ts';
import type { PodContents } from './pod-contents.ts';
import { type CallSource, type Setting, settingsOf } from './workload-settings.ts';

export interface InferredCall {
  /** The key of the Service. */
  readonly service: string;
  /** False when the name can only mean a Service, and there is none. */
  readonly exists: boolean;
  /** Only a real operator would run its pods. */
  readonly isOperated?: true;
  /** As it is written, which is what the app would look up. */
  readonly host: string;
  /** As it is written, or as the scheme or a variable beside it says. */
  readonly port?: number;
  readonly scheme?: string;
  readonly isPassedOn?: Mention['isPassedOn'];
  readonly isBareWord?: Mention['isBareWord'];
  readonly isUsed?: Mention['isUsed'];
  /** No Service has the name, and only its form and its use say that it is an address. Drills leave it out. */
  readonly isLikely?: true;
  readonly source: CallSource;
}

export type { CallSource };

/** Each holds a list of hosts, such as `db:5432, api.stripe.com`. */
export const ADDED_CALLS = 'kube-orrery/calls';
export const HIDDEN_CALLS = 'kube-orrery/hide-calls';
/** What an import has found elsewhere in the repository, such as `db:5432=api/settings.py`. */
export const FOUND_CALLS = 'kube-orrery/found-calls';
/** On a Service, a source file that has its address, although an import could not tell who calls it there. */
export const FOUND_ADDRESS = 'kube-orrery/found-address';

export const listedIn = ({ metadata }: KubernetesObject, annotation: string): string[] =>
  metadata.annotations?.[annotation]?.match(/[^\s,]+/g) ?? [];

/** The host in `postgres://db:5432/shop`, as an annotation may have it. */
export const hostIn = (address: string): string => address.replace(/^.*(?:\/\/|@)|[:/].*/g, '');

/**
 * The calls of a workload or a pod, each Service once. Its own Services are left out: apps name those to say who they are.
 * For a pod, `owner` is the workload that has the annotations.
 */
export function inferCalls(store: ObjectStore, workload: KubernetesObject, owner = workload): InferredCall[] {
  return callsByHost(store, workload, owner).filter(
    (one, i, all) => all.findIndex(({ service }) => service === one.service) === i,
  );
}

/** The same with each host name once, such as two members of one headless Service. */
export const callsByHost = (store: ObjectStore, workload: KubernetesObject, owner = workload): InferredCall[] =>
  callsAmong(store, hostsNamedBy(store, workload, owner), workload, owner);

/** Those of the hosts that mean a Service, unless it is the workload's own or the call is hidden. */
export function callsAmong(
  store: ObjectStore,
  hosts: Iterable<NamedHost>,
  workload: KubernetesObject,
  owner = workload,
): InferredCall[] {
  const namespace = workload.metadata.namespace ?? 'default';
  const hidden = listedIn(owner, HIDDEN_CALLS).map((one) => serviceNamed(store, hostIn(one), namespace)?.join());
  const calls = new Map<string, InferredCall>();
  const likely: InferredCall[] = [];
  const servers = operatedIn(store);
  const all = [...hosts, ...byOwnSecrets(workload, servers)];
  const isNamedPlainly = (service: string): boolean =>
    all.some((one) => !one.isSecondChoice && serviceNamed(store, one.host, namespace)?.join() === service);
  for (const { isCertain, mayBeLogin, hasFormOfAddress, isSecondChoice, ...call } of all) {
    const named = serviceNamed(store, call.host, namespace);
    if (named === undefined || hidden.includes(named.join()) || calls.has(call.host)) continue;
    if (isSecondChoice && isNamedPlainly(named.join())) continue;
    const found = store.get('Service', ...named) as Service | undefined;
    const isOwn = found && [workload, owner].some((one) => labelsLacking(found, one)?.length === 0);
    const isOwnName = owner.metadata.name === call.host;
    // The client of a server with a port of its own usually adds that port to a URL that has none.
    const lacksPort = call.scheme?.startsWith('http') && call.source.text.endsWith(call.host);
    if (lacksPort && found?.spec.ports?.every(({ port }) => port > HIGHEST_WEB_PORT)) call.port = undefined;
    // A stand-in has only the main port of the real server.
    if (found && isAssumed(found) && !found.spec.ports?.some(({ port }) => port === call.port)) call.port = undefined;
    const service = keyOf('Service', ...named);
    // Of a Secret, nothing is shown but the name of a Service that exists, or of one that is plainly a database.
    // A file has examples, so there the name also has to be written in full.
    const isServer =
      dataServerAt(call) !== undefined && (call.source.in === 'env' || isCertain || call.host.includes('.svc'));
    const isExpected = call.source.secret
      ? isServer && !mayBeLogin && (isCertain || call.scheme)
      : isServer || isCertain;
    const server = operatedAt(store, service, servers);
    if (server && (found || isCertain || call.port || call.host !== server.metadata.name))
      calls.set(call.host, { service, exists: found !== undefined, isOperated: true, ...call });
    else if (found ? !isOwn : isExpected && !isOwnName && !isOptional(store, named[1], call.source))
      calls.set(call.host, { service, exists: found !== undefined, ...call });
    else if (
      !found &&
      hasFormOfAddress &&
      !call.source.secret &&
      !isOwnName &&
      !isOptional(store, named[1], call.source)
    )
      likely.push({ service, exists: false, isLikely: true, ...call });
  }
  for (const call of likely) if (!calls.has(call.host)) calls.set(call.host, call);
  return [...calls.values()];
}

export type NamedHost = Mention & Pick<InferredCall, 'source'>;

/** CloudNativePG would write the address of a database into a Secret that is named after it. */
const byOwnSecrets = (workload: KubernetesObject, servers: readonly KubernetesObject[]): NamedHost[] =>
  servers.flatMap(({ apiVersion, metadata: { name, namespace } }) => {
    const host = `${name}-rw`;
    const secret = `${name}-app`;
    const isUsed =
      apiVersion.includes('cnpg') &&
      referencesOf(workload).some((one) => one.kind === 'Secret' && one.name === secret && one.namespace === namespace);
    return isUsed ? { host, isCertain: true, source: { text: host, in: 'env', secret } } : [];
  });

/** The variables that the OpenTelemetry and Jaeger libraries read. */
const FOR_TELEMETRY = /^(?:OTEL_EXPORTER_\w+|JAEGER_(?:AGENT_HOST|ENDPOINT))=/;

/** An app works without its telemetry. If another namespace has that Service, though, the address is a mistake. */
const isOptional = (store: ObjectStore, name: string, source: CallSource): boolean =>
  source.in !== 'annotation' &&
  FOR_TELEMETRY.test(source.text) &&
  !store.list('Service').some(({ metadata }) => metadata.name === name);

/** Whatever looks like a host in a workload's settings, inside the cluster or not. */
export const hostsNamedBy = (store: ObjectStore, workload: KubernetesObject, owner = workload): Generator<NamedHost> =>
  hostsIn(settingsWithListed(store, workload, owner));

/** A workload's settings, and the hosts that its owner's annotations list. */
export function settingsWithListed(
  store: ObjectStore,
  workload: KubernetesObject,
  owner: KubernetesObject,
  contents?: PodContents,
): Setting[] {
  const template = podTemplateOf(workload);
  if (template === undefined) return [];
  const listed = (value: string, name: string, where: CallSource['in']): Setting => {
    const port = Number(/:(\d+)(?:\/|$)/.exec(value)?.[1]) || undefined;
    return { name, value, in: where, mentions: [{ host: hostIn(value), port, isCertain: true }] };
  };
  return [
    ...listedIn(owner, ADDED_CALLS).map((one) => listed(one, ADDED_CALLS, 'annotation')),
    ...settingsOf(store, workload, template, contents),
    ...listedIn(owner, FOUND_CALLS).map((one) => listed(one.replace(/=.*/, ''), one.replace(/.*?=/, ''), 'repository')),
  ];
}

export function* hostsIn(settings: readonly Setting[]): Generator<NamedHost> {
  for (const { value, name, mentions, portBeside, ...source } of settings)
    for (const { host, port: written, scheme, ...signs } of mentions ?? mentionsIn(value, name, source.in)) {
      const address = written === undefined ? host : `${host}:${written}`;
      // In a file, a URL without a port may name an upstream of nginx.
      const port = written ?? portBeside ?? (mentions ? undefined : usualPortOf(scheme));
      const text = source.in === 'env' ? `${name}=${address}` : `${name}: ${address}`;
      yield { host, port, ...(scheme && { scheme }), ...signs, source: { text, ...source } };
    }
}

function usualPortOf(scheme: string | undefined): number | undefined {
  if (scheme === 'http') return 80;
  if (scheme === 'https') return 443;
  // A server has another port for TLS.
  return scheme === 'amqps' || scheme === 'rediss' ? undefined : SOFTWARE[dataServerAt({ scheme }) ?? '']?.port;
}

/** The highest rate of a drill, because each request may lead to dozens of calls. */
export const MOST_WITH_CALLS = 100;

/** How `UsersSpec.callSwitches` names a call, from the keys of the workload and the Service. */
export const callId = (from: string, to: string): string => `${from}>${to}`;

/** Whether these users' requests make a call. Where none has come to it yet, this says what would happen. */
export function isCallOn(
  { spec, calls, optionalCalls }: UsersView,
  from: string,
  { service, exists, isOperated }: Pick<InferredCall, 'service' | 'exists' | 'isOperated'>,
): boolean {
  const isIt = (call: OptionalCall): boolean => call.from === from && call.to === service;
  if (!spec.followsCalls || optionalCalls?.some(isIt)) return false;
  return spec.callSwitches?.[callId(from, service)] ?? (calls?.some(isIt) === true || (exists && !isOperated));
}

/** The port that is written, or else the Service's first. Undefined for UDP and for servers outside the cluster. */
export function portOfCall({ port }: Pick<InferredCall, 'port'>, service: Service | undefined): number | undefined {
  const { ports = [], type, clusterIP } = service?.spec ?? {};
  const meant = ports.filter((one) => port === undefined || one.port === port);
  const tcp = meant.find(({ protocol = 'TCP' }) => protocol === 'TCP');
  if (type === 'ExternalName' || (meant.length > 0 && tcp === undefined)) return undefined;
  // The name of a headless Service leads straight to its pods.
  const direct = clusterIP === 'None' && typeof tcp?.targetPort === 'number' ? tcp.targetPort : undefined;
  return port ?? direct ?? tcp?.port ?? 80;
}

/** The Service for which an ExternalName stands, or else that one itself. */
export function aliasedBy(store: ObjectStore, key: string): string {
  const alias = store.get('Service', splitKey(key).namespace, splitKey(key).name) as Service | undefined;
  const [, name, namespace] = /^([\w-]+)\.([\w-]+)\.svc\.cluster\.local\.?$/.exec(alias?.spec.externalName ?? '') ?? [];
  return name ? keyOf('Service', namespace, name) : key;
}

const LABEL = /^[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?$/;
/** A pod of a StatefulSet that has the name of its Service. */
export const MEMBER = /^([a-z\d-]+)-\d+\.\1$/;
const NO_SERVICE = /^(?:localhost|true|false|none|x{3,}|change-?me)$/;

export const isServiceName = (name: string): boolean => LABEL.test(name) && !NO_SERVICE.test(name);

/** The Service that a pod's resolver would find: `db`, `db.shop`, `db-0.db` or `db-0.db.shop.svc.cluster.local`. */
export function serviceNamed(
  store: ObjectStore,
  host: string,
  own: string,
): [namespace: string, name: string] | undefined {
  const short = host.replace(/\.svc(?:\.cluster(?:\.local\.?)?)?$/, '');
  const labels = short.split('.');
  const [last = '', beforeLast = ''] = labels.toReversed();
  if (labels.length === 1) return isServiceName(host) ? [own, host] : undefined;
  if (labels.length > 3 || labels.includes('') || !LABEL.test(beforeLast)) return undefined;
  if (short !== host || store.get('Namespace', '', last) !== undefined) return [last, beforeLast];
  const headless = labels.length === 2 ? (store.get('Service', own, last) as Service | undefined) : undefined;
  return (headless ? headless.spec.clusterIP === 'None' : MEMBER.test(host)) ? [own, last] : undefined;
}
