/** A node's packet filter: one segment for each endpoint of the open Service, as the rules on this very node have it. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/keys.ts';
import { endpointsOf, entryOf } from '../../../model/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { Context } from '../../kit/cards/context.ts';
import {
  BAD,
  BAD_SURFACE,
  hueOf,
  INK,
  ON_APP,
  pale,
  SOFT,
  SURFACE,
  SYSTEM_COLOUR,
  TRACK,
  WIRE,
} from '../../kit/colours.ts';
import { acting, DOWN, ground, INSET } from '../../kit/drawing/boxes.ts';
import { centred, code, either, icon, optional, row, SMALL, stepNumber, text, title } from '../../kit/drawing/row.ts';
import { centre, columns, type Rect, rect } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';

export interface Filter extends Rect {
  readonly id: string;
  readonly boxes: readonly Box[];
  /** The middle of each endpoint's segment, by its IP address. */
  readonly segments: ReadonlyMap<string, number>;
}

export function packetFilter(context: Context, node: string, area: Rect): Filter {
  const { state, roles, focus, service, users } = context;
  const id = `kube-proxy@${node}`;
  const machine = state.machine(node);
  const { namespace, name } = splitKey(service ?? '//');
  const ips = viewOf(state.component(`machine@${node}`), 'machine')?.endpoints?.[`${namespace}/${name}`];
  const isProxyDown = machine?.running.includes('kube-proxy') !== true;
  const acts = roles.agentActs(id, focus);
  const isAsked = users?.isAsking === true && users.total.sent > 0 && users.service === service;
  // Every node has the rules, but only the node at which a request enters picks its pod.
  const picks = isAsked && [node, 'cloud'].includes(entryOf(state, users) ?? '');
  const hasTitle = area.height >= 40;
  const sign = !hasTitle && area.height >= 18 && area.width >= 110 ? 20 : 0;
  const pad = area.height >= 50 ? 4 : area.height >= 18 ? 2 : 0;
  const bar = rect(
    pad + sign,
    pad,
    area.width - 2 * pad - sign,
    area.height >= 50 ? 24 : hasTitle ? 20 : area.height - 2 * pad,
  );
  const isDivided = ips !== undefined && ips.length > 0 && bar.width / ips.length >= 5;
  const cells = isDivided ? columns(bar, ips.length, bar.width / ips.length >= 12 ? 2 : 1) : [];
  const isGrey = isAsked && !picks && !acts;
  const says = !machine?.powered
    ? TEXT.node.noPower
    : service === undefined
      ? TEXT.filter.noService
      : ips === undefined
        ? TEXT.filter.noRules
        : TEXT.filter.endpoints(ips.length);
  const whole: Mark[] = [
    {
      type: 'rect',
      ...bar,
      radius: 4,
      fill: ips?.length && !isGrey ? (context.apps.of(service)?.colour ?? TRACK) : TRACK,
    },
    ...(bar.height < 14
      ? []
      : centred(bar.x, bar.x + bar.width, centre(bar).y, [
          optional(1, text(says, { size: SMALL, colour: ips?.length && !isGrey ? ON_APP : SOFT })),
        ])),
  ];
  const hue = isProxyDown ? BAD : hueOf('kube-proxy');
  const number = acts ? roles.numberOf('kube-proxy') : undefined;
  const size = area.width >= 300 ? 13 : SMALL;
  const by =
    isProxyDown && machine?.powered
      ? either(1, text(TEXT.filter.proxyDown, { size, colour: BAD }), icon('warning', BAD, 13))
      : optional(acts ? 1 : 3, text(TEXT.filter.by, { size }));
  const heading = [optional(5, icon('filter', hue, size + 2)), title(TEXT.filter.title, size, isGrey ? SOFT : INK), by];
  const end = [
    service && {
      ...text(TEXT.named('Service', name, 'default'), { size }),
      rank: 6,
      fallback: optional(2, text(name, { size })),
    },
    number !== undefined && optional(2, stepNumber(number, hue, undefined, 16)),
  ];
  const paint = !machine?.powered
    ? { ...DOWN, fill: SURFACE, strokeWidth: 1 }
    : acts
      ? acting(INSET, hue)
      : picks
        ? { fill: SURFACE, stroke: WIRE }
        : INSET;
  const marks = [
    ...(pad > 0 ? [ground(area, hasTitle ? 9 : 6, paint)] : []),
    ...(isDivided ? segmentMarks(context, ips, cells, isGrey) : whole),
    ...(hasTitle ? row(8, area.width - 7, (bar.y + bar.height + area.height) / 2, heading, end, 5) : []),
    ...(sign > 0 ? icon('filter', hue, 13).draw(5, area.height / 2) : []),
  ];
  const proxy = `${TEXT.on('kube-proxy', node)}${isProxyDown ? `, ${TEXT.down}` : ''}`;
  const label = `${proxy}. ${TEXT.filter.label(name, service === undefined, says)}${isDivided && ips.length <= 6 ? `: ${ips.join(', ')}` : ''}`;
  const box: Box = {
    id,
    layer: 'item',
    ...area,
    marks,
    label,
    term: 'kube-proxy',
    isActive: acts,
    opens: `node/${node}`,
    selects: { type: 'component', address: id },
  };
  return {
    ...area,
    id,
    boxes: [box],
    segments: new Map(cells.map((cell, i) => [ips?.[i] ?? '', area.x + centre(cell).x])),
  };
}

function segmentMarks(
  { state, apps, service }: Context,
  ips: readonly string[],
  cells: readonly Rect[],
  isGrey: boolean,
): Mark[] {
  const endpoints = new Map(endpointsOf(state, service ?? '').map((endpoint) => [endpoint.ip, endpoint]));
  return cells.flatMap((cell, i) => {
    const ip = ips[i] ?? '';
    const { pod: key = '', node = '' } = endpoints.get(ip) ?? {};
    const pod = state.object<Pod>(key);
    const { colour = SYSTEM_COLOUR, isOld = false } = pod === undefined ? {} : apps.styleOf(pod);
    const isDead = state.machine(node)?.powered === false;
    const fill = isDead ? BAD_SURFACE : isGrey ? TRACK : isOld ? pale(colour) : colour;
    const ink = isDead ? BAD : isGrey || isOld ? SOFT : ON_APP;
    const wordings = [
      code(ip, { colour: ink }),
      code(ip, { colour: ink, size: SMALL }),
      code(`…${ip.split('.').slice(-2).join('.')}`, { colour: ink, size: SMALL }),
    ] as const;
    return [
      {
        type: 'rect',
        ...cell,
        radius: Math.min(4, cell.width / 3),
        fill,
        stroke: isDead ? BAD : undefined,
        isDashed: isDead,
      } as const,
      ...(cell.height < 14
        ? []
        : centred(cell.x + 1, cell.x + cell.width - 1, centre(cell).y, [optional(1, ...wordings)])),
    ];
  });
}
