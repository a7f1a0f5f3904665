/** Each node's own rules for the Service in focus, with the lines that have just changed. */

import type { Service, ServicePort } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { EndpointRule } from '../../../model/protocol/node-details.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { BAD, FAINT, INK, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { textWidth } from '../../kit/drawing/measure.ts';
import { inset, type Point, point, rect } from '../../kit/geometry.ts';
import { SERVICE } from '../../kit/sheet/colours.ts';
import { boundsOf, box, type Drawing, line, shifted } from '../../kit/sheet/marks.ts';
import { fewOf } from '../../kit/sheet/pods.ts';
import { named, SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import { isOff } from '../contents/columns.ts';
import type { Note } from '../contents/notes.ts';
import { LINE } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { fitting, type MapDrawing, partOf } from './shared.ts';

/** The beginning of each rule's line, by its node and its endpoint's address with a space between them. */
export type RulePlaces = ReadonlyMap<string, Point>;

interface RuleLine extends Note {
  readonly address?: string;
  readonly change?: 'added' | 'removed';
}

/** A change is pointed out for this long. */
const FRESH_MS = 15_000;

/** All lines of a node are written alike, in the longest of these forms that fits. */
const FORMS: readonly ((share: string, ip: string) => string)[] = [
  (share, ip) => `${share} → ${ip}`,
  (share, ip) => `${share} ${ip}`,
  (_share, ip) => `→ ${ip}`,
];

export function addRules(map: MapDrawing, service: Service): RulePlaces {
  const { sheet, layout } = map;
  const places = new Map<string, Point>();
  const hasOthers = layout.rows.some(({ services }) => services.some((one) => one !== service));
  const port = portAmongSeveral(service, map.contents.users);
  const { name, namespace } = service.metadata;
  const hasNamesake = sheet.state
    .keysOfKind('Service')
    .some((key) => key !== keyIn(service) && key.endsWith(`/${name}`));
  const title = `${hasNamesake ? `${namespace}/` : ''}${name}${port ? `:${port.port}` : ''}`;
  for (const { node, area: column } of layout.columns) {
    if (node === undefined || !sheet.state.machine(node)?.powered) continue;
    const area = inset(partOf(column, layout.rules), 0, 3);
    const width = area.width - 14;
    const mode = sheet.questions.ask({ ask: 'nodeDetails', node })?.mode ?? 'iptables';
    const lines = linesOf(map, node, service, port, width);
    const lineAt = (i: number): Point => shifted(area, 7, 16 + (i + 1) * LINE);
    for (const [i, { address }] of lines.entries()) places.set(`${node} ${address}`, point(area.x, lineAt(i).y));
    const current = lines.filter(({ change }) => change !== 'removed').map(({ words }) => words);
    // Until kube-proxy has written a rule, nothing on the node says which mode it uses.
    const isEmpty = lines[0]?.words === TEXT.rules.none;
    const kind = isEmpty ? '' : fitting(width - widestOf([title]), TEXT.rules.of(mode), `${mode}:`);
    const bothFit = widestOf([`${kind} ${title}`]) <= width;
    sheet.add(
      `rules/${node}`,
      [
        box(area, { radius: 9, fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.5 }),
        named(lineAt(-1), bothFit ? kind : '', bothFit || hasOthers || hasNamesake ? title : mode, {
          width,
          size: SMALL,
          align: 'start',
          kindColour: SERVICE,
        }),
        lines.map((one, i) => ruleLine(lineAt(i), one, width)),
      ],
      {
        area,
        layer: 'card',
        glides: true,
        label: TEXT.rules.label(mode, node, title, current.join(', ')),
        action: { do: 'show-rules', node, service: `${namespace}/${name}` },
      },
    );
  }
  return places;
}

/** Each port has rules of its own. The map shows those of the port that the users call, or else of the first. */
function portAmongSeveral(service: Service, users: UsersView | undefined): ServicePort | undefined {
  const { ports = [] } = service.spec;
  if (ports.length < 2) return undefined;
  const called = users?.service === keyIn(service) ? /:([\w-]+)/.exec(users.spec.to)?.[1] : undefined;
  const isCalled = ({ name, port, nodePort }: ServicePort): boolean =>
    [name, port, nodePort].some((one) => one?.toString() === called);
  return (called === undefined ? undefined : ports.find(isCalled)) ?? ports[0];
}

function ruleLine(at: Point, { words, colour, change }: RuleLine, width: number): Drawing {
  const marks = text(at, words, { width, colour, align: 'start' });
  return [
    change === 'added' && box(rect(at.x - 4, at.y - 11, width + 8, 22), { radius: 5, fill: mix(SERVICE, 18) }),
    marks,
    change === 'removed' && line([at, shifted(at, boundsOf(marks).width)], { stroke: SERVICE, strokeWidth: 2 }),
  ];
}

function linesOf(
  { sheet, layout, contents: { users } }: MapDrawing,
  node: string,
  service: Service,
  port: ServicePort | undefined,
  width: number,
): RuleLine[] {
  const { state } = sheet;
  const key = keyIn(service);
  const trees = sheet.questions.ask({ ask: 'serviceRules', node, service: key.slice('Service/'.length) });
  if (trees === undefined) return [];
  // A node that has not heard of a change may know the port by another name.
  const tree = trees.find(({ entries }) => !port || entries.some(({ address }) => address.endsWith(`:${port.port}`)));
  if (tree === undefined) return [{ words: TEXT.rules.none, colour: SOFT }];
  const isFromOutside = users?.service === key && (users.spec.from ?? 'outside') === 'outside';
  const isLocal = (isFromOutside ? service.spec.externalTrafficPolicy : service.spec.internalTrafficPolicy) === 'Local';
  const { endpoints = [], before = endpoints } = tree.pickers.find((one) => one.isLocal === isLocal) ?? {};
  const freshFrom = Math.max(state.now - FRESH_MS, sheet.focus.commandsFrom ?? 0);
  const earlier = (tree.changedAt ?? -Infinity) > freshFrom ? before : endpoints;
  const now = new Set(endpoints.map(({ address }) => address));
  const then = new Set(earlier.map(({ address }) => address));
  const listed = new Set(
    endpointsOf(state, key).flatMap(({ ip, isReady, pod }) => (isReady && (!pod || state.object(pod)) ? ip : [])),
  );
  const most = Math.floor(layout.rules.height / LINE) - 1;
  const removed = earlier.filter(({ address }) => !now.has(address));
  // Removed lines never push out all of those that are in force.
  const all = [...endpoints, ...removed.slice(0, Math.max(1, most - now.size - 1))].sort((one, other) =>
    one.address < other.address ? -1 : 1,
  );
  const ipOf = ({ address }: EndpointRule): string => address.slice(0, address.lastIndexOf(':'));
  const isStale = (rule: EndpointRule): boolean => isOff(state, rule.node) || !listed.has(ipOf(rule));
  const room = most - (all.length > most || now.size === 0 ? 1 : 0);
  const shown = fewOf(all, room, (rule) => isStale(rule) || now.has(rule.address) !== then.has(rule.address));
  const shareOf = ({ address }: EndpointRule): string => {
    const percent = 100 / (now.has(address) ? now : then).size;
    return TEXT.percent(percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent));
  };
  const form = FORMS.find((one) =>
    shown.every((rule) => textWidth(one(shareOf(rule), ipOf(rule)), { size: SMALL }) <= width),
  );
  const lines = shown.map((rule): RuleLine => {
    const { address } = rule;
    const words = form?.(shareOf(rule), ipOf(rule)) ?? ipOf(rule);
    if (!now.has(address)) return { words, colour: FAINT, change: 'removed' };
    return { words, address, colour: isStale(rule) ? BAD : INK, change: then.has(address) ? undefined : 'added' };
  });
  const more = now.size - lines.filter(({ address }) => address).length;
  if (more > 0) lines.push({ words: TEXT.rules.more(more), colour: SOFT });
  const refusal = tree.entries.find(({ jump }) => jump === 'REJECT' || jump === 'DROP')?.jump;
  if (now.size === 0) lines.push({ words: refusal ?? SHARED.lists.noEndpoints, colour: BAD });
  return lines;
}
