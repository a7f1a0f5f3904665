import type { Packet, Way } from '../../../model/packet.ts';
import { NODE_NAME_SERVER } from '../../os/network/outside-names.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import {
  type HttpQuestion,
  type HttpReply,
  type HttpRequest,
  inReplyTo,
  type LookupQuestion,
  type LookupReply,
  type Question,
  type ReplyTo,
} from '../../os/shell/network.ts';
import { announcerOf } from '../../packets/announcers.ts';
import { isPublic } from '../../packets/cloud-network.ts';
import { askNameServer, askOutside, type Question as NameQuestion } from '../../packets/name-server.ts';
import { ping } from '../../packets/ping.ts';
import { answerOf, connectFor, serverAt } from '../../packets/servers.ts';
import type { Site } from '../../packets/site.ts';
import { DNS_PORT, targetOf } from '../../packets/target.ts';
import { machineOf, openWay } from '../../packets/way.ts';
import { OUTSIDE } from '../../packets/wires.ts';
import { recorded } from './typed-requests.ts';

/** Each request comes from another port: a load balancer chooses its node by that. */
const FIRST_PORT = 49_152;
const PORTS = 16_384;

/** The machine of the cluster that has this name or address. */
export const machineNamed = ({ kernel }: Site, wanted: string): MachineConfig | undefined =>
  [...kernel.machines.values()]
    .map(({ config }) => config as MachineConfig)
    .find(({ name, internalIP, isRemoved }) => internalIP && !isRemoved && (name === wanted || internalIP === wanted));

/** Answers a program on a node, or without `from` one on the laptop. */
export function askFrom(site: Site, from: string | undefined, question: Question): ReplyTo<Question> {
  if (question.for === 'http' && from === undefined && /^(localhost|127\.[\d.]+|0\.0\.0\.0)$/.test(question.url.host))
    return requestPublished(site, question);
  if (question.for === 'http') return requestFrom(site, from, question);
  if (question.for === 'lookup') return lookUpFrom(site, from, question);
  const target = targetOf({ to: `http://${question.address}`, from }, site);
  const isFar = from === undefined && !machineNamed(site, question.address) && !question.address.startsWith('127.');
  return 'because' in target || isFar ? {} : ping(site, target.source, target.destination, target.from, target.first);
}

/** A node asks the name server of its own network, or the one that is named. */
function lookUpFrom(
  site: Site,
  from: string | undefined,
  { name, type = 'A', server = NODE_NAME_SERVER }: LookupQuestion,
): LookupReply {
  const machine = machineNamed(site, name);
  const question = { server, names: [name.replace(/\.$/, '')], type };
  if (server === NODE_NAME_SERVER)
    return machine && type === 'A' ? { name, records: [machine.internalIP] } : askOutside(question);
  return from === undefined ? LOST : askAt(site, from, machineNamed(site, from)?.internalIP ?? '', question);
}

const LOST: LookupReply = { records: [], isLost: true };

function askAt(site: Site, from: string, source: string, question: NameQuestion): LookupReply {
  const packet: Packet = {
    protocol: 'udp',
    source,
    sourcePort: FIRST_PORT,
    destination: question.server,
    port: DNS_PORT,
  };
  const way = openWay(site, packet, from, from);
  return (
    (way.obstacle === undefined &&
      askNameServer(site.kernel, machineOf(way), question, way.hops.at(-1)?.goes ?? packet)) ||
    LOST
  );
}

/** Docker takes a connection to a published port of the laptop, and passes it on to the node. */
function requestPublished(site: Site, question: HttpQuestion): HttpReply {
  for (const { config } of site.kernel.machines.values()) {
    const { internalIP: host, publishedPorts } = config as MachineConfig;
    const port = publishedPorts?.[question.url.port];
    if (port === undefined) continue;
    const reply = requestFrom(site, undefined, { ...question, url: { ...question.url, host, port } });
    return 'failure' in reply && reply.failure === 'refused' ? { failure: 'empty' } : reply;
  }
  return { failure: 'refused' };
}

/** One request from a node, or from outside: the way that those of users go, over the rules as they are just now. */
function requestFrom(
  site: Site,
  from: string | undefined,
  { url: { host: address, port }, request }: HttpQuestion,
): HttpReply {
  const target = targetOf({ to: `http://${address === 'localhost' ? from : address}:${port}`, from }, site);
  const asked = {
    sender: from ?? OUTSIDE,
    host: request.headers.host?.split(':')[0] ?? address,
    port,
    path: request.path,
    sent: { tls: request.tls },
  };
  if ('because' in target) return recorded(site, asked, { failure: 'no-name' });
  // The laptop has no route to the addresses of pods and Services.
  if (
    from === undefined &&
    machineNamed(site, address) === undefined &&
    !isPublic(site.kernel, address) &&
    !announcerOf(site.kernel, address)
  )
    return recorded(
      site,
      asked,
      { failure: 'silence' },
      { hops: [], obstacle: { because: 'no-route', machine: OUTSIDE, address } },
    );
  const packet: Packet = {
    protocol: request.transport ?? 'tcp',
    source: target.source,
    sourcePort: FIRST_PORT + (site.kernel.delivered % PORTS),
    destination: target.destination,
    port,
  };
  const way = openWay(site, packet, target.from, target.first);
  return recorded(site, asked, connect(site, packet, way, { ...request, host: asked.host }), way);
}

function connect(site: Site, packet: Packet, way: Way, page: HttpRequest & { host: string }): HttpReply {
  const { kernel } = site;
  if (way.obstacle !== undefined) return { failure: way.obstacle.because === 'rejected' ? 'refused' : 'silence' };
  const machine = machineOf(way);
  const { source, sourcePort, destination, port } = way.hops.at(-1)?.goes ?? packet;
  const server = serverAt(kernel, machine, destination, port, page.transport);
  if (server === undefined) return { failure: 'refused' };
  const asked = { ...page, port, client: `${source}:${sourcePort}` };
  let answer = answerOf(kernel, machine, server, asked);
  while (answer?.forward) {
    const { forward } = answer;
    const upstream = passOn(site, connectFor(kernel, machine, server, forward).pod, forward);
    answer = answerOf(kernel, machine, server, asked, inReplyTo(forward, upstream));
  }
  return answer === undefined
    ? { failure: 'empty' }
    : { status: answer.status, text: answer.body, ...(answer.headers && { headers: answer.headers }) };
}

/** The request that a server sends from its pod before it answers. */
function passOn(site: Site, pod: string, { url: { host, port }, request }: HttpQuestion): HttpReply {
  const target = targetOf({ to: `http://${host.replace(/^localhost$/, '127.0.0.1')}:${port}`, from: pod }, site);
  if ('because' in target) return { failure: 'no-name' };
  const { source, question, from } = target;
  const [found] = question ? askAt(site, from, source, question).records : [target.destination];
  if (found === undefined) return { failure: 'no-name' };
  const destination = found.startsWith('127.') ? source : found;
  const packet: Packet = { protocol: request.transport ?? 'tcp', source, sourcePort: FIRST_PORT, destination, port };
  const way = openWay(site, packet, from, target.first);
  return connect(site, packet, way, { ...request, host: request.headers.host?.split(':')[0] ?? host });
}
