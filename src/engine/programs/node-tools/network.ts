import { failedHealth } from '../../components/etcd/quota.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import { NODE_NAME_SERVER } from '../../os/network/outside-names.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { ANY_API_SERVER } from '../../os/shell/benchmark.ts';
import {
  type HttpQuestion,
  type LookupQuestion,
  type LookupReply,
  patienceOf,
  type Question,
  type ReplyTo,
} from '../../os/shell/network.ts';
import { announcerOf } from '../../packets/announcers.ts';
import { isPublic } from '../../packets/cloud-network.ts';
import { askOutside } from '../../packets/name-server.ts';
import { ping } from '../../packets/ping.ts';
import type { Site } from '../../packets/site.ts';
import { DNS_PORT, NOWHERE, type TypedRequest, targetOf } from '../../packets/target.ts';
import { OUTSIDE } from '../../packets/wires.ts';

const LOOPBACK = /^(localhost|127\.[\d.]+|0\.0\.0\.0)$/;
const DNS_TIMEOUT_MS = 5_000;
const ETCD_METRICS_PORT = 2381;

/** The machine of the cluster that has this name or address. */
export const machineNamed = ({ kernel }: Site, wanted: string): MachineConfig | undefined =>
  [...kernel.machines.values()]
    .map(({ config }) => config as MachineConfig)
    .find(({ name, internalIP, isRemoved }) => internalIP && !isRemoved && (name === wanted || internalIP === wanted));

/** For a program on a node, or without `from` one on the laptop: the request to send, or the reply if none is needed. */
export function askFrom(site: Site, from: string | undefined, question: Question): TypedRequest | ReplyTo<Question> {
  if (question.for === 'lookup') return lookUpFrom(site, from, question);
  if (question.for === 'http' && question.url.host === ANY_API_SERVER) {
    const host = [...site.kernel.machines.keys()].find((name) => site.kernel.processes.has(`apiserver@${name}`));
    return host ? requestFrom(site, host, { ...question, url: { ...question.url, host } }) : { failure: 'refused' };
  }
  if (question.for === 'http' && question.url.port === ETCD_METRICS_PORT && LOOPBACK.test(question.url.host)) {
    // The container's image describes only a healthy member.
    const member = site.kernel.state<EtcdState>(`etcd@${from}`);
    const text = member && failedHealth(member.store, question.url.path);
    if (text) return { status: 503, text };
  }
  if (question.for === 'http')
    return from === undefined && LOOPBACK.test(question.url.host)
      ? (toPublishedPort(site, question) ?? { failure: 'refused' })
      : requestFrom(site, from, question);
  const target = targetOf({ to: `http://${question.address}`, from }, site);
  const isFar = from === undefined && !machineNamed(site, question.address) && !question.address.startsWith('127.');
  return 'because' in target || isFar ? {} : ping(site, target.source, target.destination, target.from, target.first);
}

/** A node asks the name server of its own network, or the one that is named. */
function lookUpFrom(
  site: Site,
  from: string | undefined,
  { name, type = 'A', server = NODE_NAME_SERVER, timeoutMs }: LookupQuestion,
): TypedRequest | LookupReply {
  const machine = machineNamed(site, name);
  const question = { server, names: [name.replace(/\.$/, '')], type };
  if (server === NODE_NAME_SERVER)
    return machine && type === 'A' ? { name, records: [machine.internalIP] } : askOutside(question);
  const target = targetOf({ to: `http://${server}:${DNS_PORT}`, from }, site);
  if (from === undefined || 'because' in target) return { records: [], isLost: true };
  const { sent: _, portThen: _port, ...ends } = target;
  return { target: { ...ends, host: '', path: '', question }, patienceMs: timeoutMs || DNS_TIMEOUT_MS };
}

function toPublishedPort(site: Site, question: HttpQuestion): TypedRequest | undefined {
  for (const { config } of site.kernel.machines.values()) {
    const { internalIP: host, publishedPorts } = config as MachineConfig;
    const port = publishedPorts?.[question.url.port];
    if (port !== undefined)
      return {
        ...requestFrom(site, undefined, { ...question, url: { ...question.url, host, port } }),
        isPublished: true,
      };
  }
  return undefined;
}

function requestFrom(site: Site, from: string | undefined, question: HttpQuestion): TypedRequest {
  const { url, request: sent } = question;
  const { host: address, port } = url;
  const isLoopback = LOOPBACK.test(address);
  const found = targetOf({ to: `http://${address === 'localhost' ? from : address}:${port}`, from }, site);
  const asked = {
    host: sent.headers.host?.split(':')[0] ?? address,
    path: sent.path,
    sent,
    ...(sent.transport && { transport: sent.transport }),
    ...(isLoopback && { isLoopback }),
  };
  const common = { sent, ...patienceOf(question) };
  const unsent = { ...NOWHERE, ...asked, sender: from ?? OUTSIDE, destination: address, port };
  if ('because' in found) return { ...common, target: unsent, failure: { because: 'no-name', name: address } };
  // The laptop has no route to the addresses of pods and Services.
  const hasRoute =
    from || machineNamed(site, address) || isPublic(site.kernel, address) || announcerOf(site.kernel, address);
  if (!hasRoute) return { ...common, target: unsent, failure: { because: 'no-route', machine: OUTSIDE, address } };
  return { ...common, target: { ...found, ...asked } };
}
