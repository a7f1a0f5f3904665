/** What the pictures of the network share: whose requests they follow, who sends them, and what came of them. */
import english from '../../../languages/en/ideas/traffic.json';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { endpointsOf, rateOf } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { byAge } from '../apps.ts';
import { BRAND, INK, SURFACE } from '../colours.ts';
import { type Point, point, type Rect, rect } from '../geometry.ts';
import { typed } from './acts.ts';
import { NODE_BAR, ON_NODE_BAR } from './colours.ts';
import { field } from './controls.ts';
import { GLYPHS } from './glyphs.ts';
import { around, box, glyph } from './marks.ts';
import { workersOf } from './nodes.ts';
import { addPod, fewOf, shortPodName } from './pods.ts';
import { person } from './shapes.ts';
import type { Sheet } from './sheet.ts';
import { named, type TextOptions, TITLE, text } from './type.ts';

export const TRAFFIC = catalogue('ideas/traffic', english);

/** A typed command is shown for this long before a steady stream of requests takes its place again. */
const TYPED_MS = 12_000;
/** A pod that sends more requests a second than this runs a loop. */
const LOOP_RATE = 0.4;
const MOST = 24;

export interface Traffic {
  /** Oldest first. */
  readonly requests: readonly PastRequest[];
  /** Those who keep sending them; absent for typed commands. */
  readonly users?: UsersView;
}

/** A lesson speaks of the request that the reader has sent, in this stop (`own`) or in any (`typed`). */
export const keepsTyped = (sheet: Sheet): boolean => ['own', 'typed'].includes(sheet.choice('requests') ?? '');

/** The requests of a command that was just typed, or else of the first stream that `suits`. */
export function trafficOf(sheet: Sheet, suits: (request: PastRequest) => unknown = () => true, most = MOST): Traffic {
  const { users: all, now } = sheet.state;
  const streams = all.filter((one) => !one.isScript || rateOf(one) > LOOP_RATE);
  const loops = streams.filter(({ isScript }) => isScript).map(({ name }) => name);
  const commands = (sheet.ask('requests', { ofProgramsBut: loops, most }) ?? []).filter(suits);
  const stream = streams
    .toSorted((one, other) => Number(other.isAsking) - Number(one.isAsking))
    .slice(0, 4)
    .map((users) => ({ users, requests: (sheet.ask('requests', { users: users.name, most }) ?? []).filter(suits) }))
    .find(({ requests }) => requests.length > 0);
  const typedAt = commands.at(-1)?.sentAt;
  if (typedAt === undefined || stream === undefined) return stream ?? { requests: commands };
  const isKept = keepsTyped(sheet) || now - typedAt < TYPED_MS;
  const isFresh = typedAt > (stream.users.isScript ? 0 : stream.users.since) && isKept;
  return isFresh || typedAt > (stream.requests.at(-1)?.sentAt ?? 0) ? { requests: commands } : stream;
}

/** The key of the Service that a request was meant for, also if no rule has taken it. */
export function serviceOf({ state }: Sheet, { service, lookUp, address }: PastRequest): string | undefined {
  if (lookUp?.records.length === 0) return undefined;
  const [, name, namespace] = /([^.]+)\.([^.]+)\.svc\./.exec(lookUp?.name ?? '') ?? [];
  if (name !== undefined) return keyOf('Service', namespace, name);
  return service ?? state.keysOfKind('Service').find((key) => state.object<Service>(key)?.spec?.clusterIP === address);
}

/** The pods behind a Service, ready or not, oldest first. */
export function podsBehind(
  { state }: Sheet,
  service: string,
  most: number,
  matters?: string,
): { pods: Pod[]; more: number } {
  const keys = endpointsOf(state, service).flatMap(({ pod }) => pod ?? []);
  const kept = keys.length > 50 ? fewOf(keys, 50, (key) => key === matters) : keys;
  const pods = fewOf(objectsOf<Pod>(state, kept).sort(byAge), most, (pod) => keyIn(pod) === matters);
  return { pods, more: keys.length > most ? keys.length - pods.length : 0 };
}

/** A running pod beside a Service that can call it, or else a node. */
export function callerFor(sheet: Sheet, service: string): string | undefined {
  const { namespace } = splitKey(service);
  const own = sheet.apps.of(service);
  const pod = sheet.apps.all
    .flatMap((app) => (app !== own && app.object.metadata.namespace === namespace ? app.sample : []))
    .find(({ status, metadata }) => status?.phase === 'Running' && metadata.deletionTimestamp === undefined);
  return pod ? keyIn(pod) : workersOf(sheet)[0];
}

/** The colour of requests before it is known which app gets them. */
export const REQUEST = BRAND;

/** A pod, a node, or somebody outside the cluster. */
export function addSender(sheet: Sheet, sender: string, at: Point, size: number): void {
  const pod = sheet.state.object<Pod>(sender);
  if (pod !== undefined) addPod(sheet, pod, at, size, { id: 'sender', glides: false });
  else if (sender === 'outside' || sender === '')
    sheet.add('sender', person(at, false, size / 64), { label: TRAFFIC.outside });
  else {
    const isNode = !sender.includes('/');
    const paint = isNode ? { fill: NODE_BAR } : { fill: SURFACE, stroke: INK, isDashed: true };
    sheet.add(
      'sender',
      [box(around(at, size), paint), glyph(at, GLYPHS.terminal, size / 2, isNode ? ON_NODE_BAR : INK)],
      { label: sender },
    );
  }
}

export function senderName(at: Point, sender: string, options: TextOptions): ReturnType<typeof text> {
  if (sender === 'outside' || sender === '') return text(at, TRAFFIC.outside, { ...options, isBold: true });
  return sender.includes('/')
    ? named(at, 'Pod', shortPodName(sender), options)
    : named(at, TRAFFIC.node, shortHost(sender), options);
}

/** What was asked for, as it is typed after `curl`. */
export const urlOf = ({ host, port, path, isTls }: PastRequest): string =>
  `${isTls ? 'https://' : ''}${host}${port === (isTls ? 443 : 80) ? '' : `:${port}`}${path === '/' ? '' : path}`;

/** Its sender has got no address for the name, whether DNS does not know it or does not answer. */
export const hasNoAddress = ({ failure, names, lookUp, isKept }: PastRequest): boolean =>
  failure?.because === 'no-name' || (names !== undefined && !isKept && !lookUp?.records.length);

/** What the sender sees. */
export function resultOf(request: PastRequest): string {
  const { status, failure, end } = request;
  if (status !== undefined) return TRAFFIC.status(String(status));
  if (end === 'lost' && failure?.because !== 'no-name') return TRAFFIC.timedOut;
  return hasNoAddress(request) ? TRAFFIC.unknownHost : TRAFFIC.refused;
}

/** Sends the same requests to another address: a stream goes on, and a pod's command is typed again. */
export function sendingTo(url: string, sender: string, { users, requests }: Traffic): Act {
  const to = /^https?:\/\//.test(url) ? url : `http://${url}`;
  if (users !== undefined || requests.length === 0 || !sender.startsWith('Pod/')) {
    const { name, perSecond } = users?.isScript ? ({} as Partial<UsersView['spec']>) : (users?.spec ?? {});
    return { act: 'ask', users: { name, perSecond, from: sender, to } };
  }
  const { namespace, name } = splitKey(sender);
  return typed(sh`kubectl exec ${name} -n ${namespace} -- curl -sS -m 5 ${url}`);
}

/** `curl` and a field named `url`. */
export function addCurl(
  sheet: Sheet,
  { x, y, width, height }: Rect,
  sender: string,
  traffic: Traffic,
  url: string,
): void {
  const value = sheet.choice('url') ?? url;
  sheet.add(
    'curl',
    text(point(x, y + height / 2), 'curl', { width: 70, size: TITLE, isMono: true, isBold: true, align: 'start' }),
  );
  field(sheet, 'url', rect(x + 74, y, width - 74, height), {
    isArgument: true,
    label: TRAFFIC.address,
    value,
    size: TITLE,
    acts: sendingTo(value.trim(), sender, traffic),
  });
}
