/** The packet filter as a tree: from the chain that all Services share to the Service that is open. */
import type { Service } from '../../../model/api/generated/types.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import type { PortTree } from '../../../model/protocol/node-details.ts';
import { decidingStop, endpointsOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { Match } from '../../../model/views/packet.ts';
import { BRAND, INK, OUTLINE, SOFT, WIRE } from '../../kit/colours.ts';
import { button, CARD } from '../../kit/drawing/boxes.ts';
import { textWidth } from '../../kit/drawing/measure.ts';
import { code, icon, optional, SMALL, space, title } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Action, Mark } from '../../kit/scene.ts';
import type { NodeContext } from './context.ts';
import { BRANCH, branch, INDENT, openPort } from './service-rules.ts';
import { type Card, CardWriter, CONTROL_HEIGHT, HEADING_HEIGHT, note, type Slot } from './sheet.ts';

const WORDS = TEXT.filter;

/** What the filter shows. Services are `namespace/name`. */
export interface Filter {
  /** Those that have rules on this node, sorted. */
  readonly services: readonly string[];
  readonly open: string | undefined;
  /** The rules of this node that the followed request has met. */
  readonly met: readonly Match[];
}

export function filterOf(context: NodeContext): Filter {
  const { state, focus, node, questions, open: pod, service: ofStory } = context;
  const services = Object.keys(viewOf(state.component(`machine@${node}`), 'machine')?.endpoints ?? {}).sort();
  const id = Number(focus.choices?.request || Number.NaN);
  const request = Number.isNaN(id) ? undefined : questions.ask({ ask: 'follow', id });
  const met = request?.stops.flatMap(({ place, matches }) => (place === node ? matches : [])) ?? [];
  const namespace = pod && `${splitKey(pod.key).namespace}/`;
  const isOfPod = (name: string): boolean =>
    name.startsWith(namespace ?? '/') && endpointsOf(state, `Service/${name}`).some((one) => one.pod === pod?.key);
  const story = ofStory?.slice('Service/'.length);
  const wanted = [
    focus.choices?.service,
    ...met.map(({ rule: { fact } }) => ('service' in fact ? fact.service?.split(':')[0] : undefined)),
    story !== undefined && isOfPod(story) ? story : services.find(isOfPod),
    story,
    services.find((name) => !isSystemKey(`Service/${name}`)),
    services.at(-1),
  ];
  return { services, met, open: wanted.find((name) => name !== undefined && services.includes(name)) };
}

/** Below this height the endpoints take one line each. */
const ROOMY = 370;
const LEAST_ROWS = 3;

export function filterCard(context: NodeContext, filter: Filter, slot: Slot, height: number): Card {
  const { node, details, isPowered } = context;
  const sheet = new CardWriter(slot);
  heading(context, filter, sheet);
  if (!isPowered) sheet.paragraph(TEXT.unknownWithoutPower);
  else if (details !== undefined && details.mode === undefined) sheet.paragraph(WORDS.empty);
  else if (details !== undefined) tree(context, filter, sheet, height);
  const selects = { type: 'component', address: `kube-proxy@${node}` } as const;
  const handle = rect(0, 0, Math.min(140, slot.width), HEADING_HEIGHT + 6);
  return sheet.finish({ id: `filter/${node}`, layer: 'card', label: WORDS.title, handle, selects }, CARD, height);
}

function heading(context: NodeContext, filter: Filter, sheet: CardWriter): void {
  const offer = offerOf(context, filter);
  const width = offer === undefined ? 0 : textWidth(offer.caption, { size: SMALL, isBold: true }) + 20;
  const { x, y } = sheet.next(sheet.width - width);
  if (offer !== undefined)
    sheet.boxes.push(
      button('follow', rect(x, y + 1, width, CONTROL_HEIGHT), offer.caption, offer.action, { size: SMALL }),
    );
  const mode = context.details?.mode;
  const name = [icon('filter', SOFT), title(WORDS.title)];
  sheet.line([...name, mode && optional(1, note(WORDS[mode]), note(mode))], [space(width)], HEADING_HEIGHT);
}

/** The newest request is followed on the node whose rules chose its pod. */
function offerOf(context: NodeContext, { met, open }: Filter): { caption: string; action: Action } | undefined {
  const { users, questions, node, hasControls } = context;
  if (met.length > 0) return { caption: WORDS.unfollow, action: { do: 'choose', name: 'request', value: '' } };
  const request = users && questions.ask({ ask: 'follow', like: { users: users.name } });
  const place = request ? decidingStop(request)?.place : undefined;
  if (request && place !== undefined) {
    const value = `${request.id}`;
    const action: Action =
      place === node
        ? { do: 'choose', name: 'request', value }
        : { do: 'open', view: `node/${place}`, choices: { request: value } };
    return { caption: WORDS.follow, action };
  }
  const service = `Service/${open}`;
  if (!hasControls || users?.isAsking || open === undefined || isSystemKey(service)) return undefined;
  return { caption: WORDS.send, action: { do: 'send-requests', service } };
}

function tree(context: NodeContext, filter: Filter, sheet: CardWriter, height: number): void {
  const { questions, node, details, focus } = context;
  const { open, met } = filter;
  const isNft = details?.mode === 'nftables';
  const root = code(isNft ? '@service-ips' : 'KUBE-SERVICES', { size: SMALL, isBold: true });
  sheet.line([root, optional(1, note(isNft ? WORDS.looksUp : WORDS.asks))]);
  const top = sheet.y;
  const ports = (open && questions.ask({ ask: 'serviceRules', node, service: open })) || [];
  const isMet = ({ name }: PortTree): boolean =>
    met.some(({ rule: { fact } }) => 'service' in fact && fact.service === name);
  const port = ports.find(({ name }) => name === focus.choices?.port) ?? ports.find(isMet) ?? ports[0];
  const options = { met, isNft, isRoomy: height >= ROOMY };
  // The open Service comes first, so that it keeps its place; the others take the room that is left.
  const trunk: Mark[] = [];
  if (port !== undefined) {
    const middle = openPort(context, sheet, port, options);
    trunk.push(branch(sheet.left + BRANCH, top, middle, isMet(port) ? BRAND : WIRE, isMet(port) ? 3 : 1.5));
  }
  const rows = Math.floor((height - sheet.y - 10) / CONTROL_HEIGHT);
  const others = [
    ...ports.filter((one) => one !== port).map(portRow),
    ...serviceRows(context, filter, Math.max(rows, LEAST_ROWS)),
  ];
  for (const { id, address, says, action } of others) {
    trunk.unshift(branch(sheet.left + BRANCH, top, sheet.y + CONTROL_HEIGHT / 2, OUTLINE, 1));
    const left = [address && code(address, { size: SMALL, colour: SOFT }), note(says, address ? undefined : INK)];
    sheet.control(id, `${says} ${address}`.trim(), action, left, [icon('next', SOFT, 12)], INDENT);
  }
  sheet.marks.unshift(...trunk);
}

interface Row {
  readonly id: string;
  readonly address: string;
  readonly says: string;
  readonly action: Action;
}

const portRow = ({ name, entries, protocol }: PortTree): Row => ({
  id: `port/${name}`,
  address: entries[0]?.address ?? '',
  says: `${shortName(name)}, ${protocol.toUpperCase()}`,
  action: { do: 'choose', name: 'port', value: name },
});

const shortName = (name: string): string => name.replace(/^default\//, '');

/** The Services that are closed. Too many are divided into ranges of names, each of which opens in the same way. */
function serviceRows({ state, focus }: NodeContext, { services: all, open }: Filter, most: number): Row[] {
  // A lesson is about its own Services.
  const services = focus.only === undefined ? all : all.filter((name) => !isSystemKey(`Service/${name}`));
  const [from = 0, to = services.length] = focus.choices?.services?.match(/\d+/g)?.map(Number) ?? [];
  const range = services.slice(from, to);
  const choose = (value: string): Action => ({ do: 'choose', name: 'services', value });
  const back = { id: 'services/all', address: '', says: WORDS.all(services.length), action: choose('') };
  const rows: Row[] = range.length < services.length ? [back] : [];
  const closed = range.filter((name) => name !== open);
  const room = most - rows.length;
  if (closed.length <= room) {
    return rows.concat(
      closed.map((name) => {
        const { clusterIP = '', ports = [] } = state.object<Service>(`Service/${name}`)?.spec ?? {};
        const address = ports.length === 1 ? `${clusterIP}:${ports[0]?.port}` : clusterIP;
        return {
          id: `rules/${name}`,
          address,
          says: shortName(name),
          action: { do: 'choose', name: 'service', value: name },
        };
      }),
    );
  }
  const size = Math.ceil(range.length / room);
  for (let start = 0; start < range.length; start += size) {
    const names = range.slice(start, start + size).map(shortName);
    const says = `${WORDS.services(names.length)}: ${WORDS.range(names[0] ?? '', names.at(-1) ?? '')}`;
    const value = `${from + start}-${from + start + names.length}`;
    rows.push({ id: `services/${value}`, address: '', says, action: choose(value) });
  }
  return rows;
}
