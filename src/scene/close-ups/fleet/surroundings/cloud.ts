/** The cloud is a place outside the cluster. Its load balancer stands in the way of requests. */
import type { Service } from '../../../../model/api/generated/types.ts';
import { isSystemKey } from '../../../../model/objects/keys.ts';
import type { BalancerView } from '../../../../model/views/cloud.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { addressOf, type Context } from '../../../kit/cards/context.ts';
import { BAD, CANVAS, hueOf, mix } from '../../../kit/colours.ts';
import { acting, button, CARD, DOWN, ground } from '../../../kit/drawing/boxes.ts';
import { code, icon, optional, row, SMALL, text, title } from '../../../kit/drawing/row.ts';
import { centre, clamp, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Box } from '../../../kit/scene.ts';
import { TEXT } from '../../../kit/text.ts';
import { controlWire, type Drawing, type Places } from './control-plane.ts';
import type { Layout } from './layout.ts';

export function cloud(context: Context, layout: Layout, places: Places): Drawing {
  const { state, roles, users, service, services, hasControls, shows } = context;
  const { cloud: area, gutterX } = layout;
  const address = addressOf(state, 'cloud');
  const view = viewOf(state.component(address ?? ''), 'cloud');
  if (area === undefined || address === undefined || view === undefined) return { boxes: [], wires: [] };
  const { api, counts, balancers } = view;
  const hue = hueOf('cloud');
  const shown =
    [users?.service, service].flatMap((key) => balancers.filter((one) => `Service/${one.service}` === key))[0] ??
    balancers[0];
  const width = 2 * Math.round(clamp(area.width * 0.16, 84, 170));
  const middle = rect(Math.round(centre(places.hub).x) - width / 2, area.y + 7, width, area.height - 14);
  const before = middle.x - area.x - 8;
  const after = right(middle) - area.x + 12;
  const trouble = api !== 'works' && text(TEXT.cloud.api[api], { size: SMALL, colour: BAD, isBold: true });
  const holds = TEXT.cloud.holds(counts.machines, counts.routes, counts.disks);
  const marks = [
    ground(area, 16, {
      fill: mix(hue, 8, CANVAS),
      stroke: roles.acts(address) ? hue : mix(hue, 35, CANVAS),
      strokeWidth: roles.acts(address) ? 2 : 1,
    }),
    ...row(12, before, 18, [
      optional(3, icon('cloud', hue, 18)),
      title(TEXT.cloud.title, before > 150 ? 15 : SMALL),
      optional(2, text(TEXT.cloud.outside, { size: SMALL })),
    ]),
    ...row(after, area.width - 12, 19, [], [trouble || optional(1, text(holds, { size: SMALL }))]),
    ...row(
      after,
      area.width - 12,
      39,
      [],
      [balancers.length > 1 && optional(1, text(TEXT.cloud.balancers(balancers.length), { size: SMALL }))],
    ),
  ];
  const selects = { type: 'component', address } as const;
  const label = [TEXT.cloud.title, TEXT.cloud.api[api], holds, TEXT.cloud.balancers(balancers.length)].join(', ');
  const boxes: Box[] = [
    {
      id: address,
      layer: 'frame',
      ...area,
      marks,
      label,
      selects,
      handle: rect(0, 0, before, 34),
      isActive: roles.acts(address),
    },
  ];
  const own = services.filter((key) => !isSystemKey(key));
  const isWanted = own.some((key) => state.object<Service>(key)?.spec?.type === 'LoadBalancer');
  if (shown !== undefined) boxes.push(balancerBox(context, shown, middle, address));
  else if (hasControls && !isWanted)
    boxes.push(
      button(
        'cloud/offer',
        { ...middle, y: middle.y + 6, height: 32 },
        TEXT.cloud.ask,
        { do: 'ask-for-address', services: own },
        { size: SMALL },
      ),
    );
  const y = centre(places.cloud).y;
  const points = [point(places.cloud.x, y), point(gutterX, y), point(gutterX, area.y + 18), point(area.x, area.y + 18)];
  const isWired = shows('cloud') && addressOf(state, 'cloud-controller-manager') !== undefined;
  const wires = isWired
    ? [{ ...controlWire(context, 'cloud-controller-manager', address, points), colour: mix(hue, 70, CANVAS) }]
    : [];
  return { boxes, wires };
}

function balancerBox({ roles }: Context, balancer: BalancerView, area: Rect, address: string): Box {
  const { phase, healthy, machines, backends, service } = balancer;
  const isBad =
    phase === 'stopped' ||
    (phase === 'active' && healthy === 0 && backends.every(({ health }) => health !== 'unknown'));
  const says = phase === 'active' ? TEXT.cloud.healthy(healthy, machines) : TEXT.cloud.phases[phase];
  const paint = isBad
    ? DOWN
    : phase === 'creating'
      ? { ...CARD, isDashed: true }
      : roles.acts('users')
        ? acting(CARD, hueOf('cloud'))
        : CARD;
  const ip = phase !== 'creating' && code(balancer.address, { size: SMALL });
  const name = TEXT.named('Service', service.slice(service.indexOf('/') + 1), 'default');
  const marks = [
    ground(area, 10, paint),
    ...row(
      10,
      area.width - 10,
      14,
      [optional(2, icon('balancer', hueOf('cloud'))), title(TEXT.balancer.title, 13)],
      [ip && optional(1, ip)],
    ),
    ...row(
      10,
      area.width - 10,
      32,
      [text(says, { size: SMALL, colour: isBad ? BAD : undefined })],
      [optional(1, text(name, { size: SMALL }))],
    ),
  ];
  const label = [TEXT.balancer.title, ip && balancer.address, name, says].filter(Boolean).join(', ');
  return {
    id: 'cloud/balancer',
    layer: 'card',
    ...area,
    marks,
    label,
    term: 'load balancer',
    selects: { type: 'component', address },
  };
}
