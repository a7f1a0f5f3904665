/** Only the way from the internet, and the controller that orders its load balancer. Drawn where a lesson shows `cloud`. */
import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, GOOD, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, type Point, point, rect, right } from '../../../kit/geometry.ts';
import { GOOD_SURFACE } from '../../../kit/sheet/colours.ts';
import { arrow, box, curve, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { part, person, pipe, serviceSign } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { podsBehind } from '../../../kit/sheet/traffic.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import { replicasOf } from '../../../kit/status.ts';
import { TEXT } from './text.ts';
import { isOpen, type Way } from './ways.ts';

const NAME = 'cloud-controller-manager';
const CLUSTER = rect(460, 10, 494, 520);
const CONTROLLER = rect(490, 76, 340, 110);
const BALANCER = rect(190, 300, 240, 140);
const CALLER = point(70, 370);
const SIGN = point(630, 370);

export function addOrder(sheet: Sheet, service: Service, way: Way): void {
  const key = keyIn(service);
  const colour = sheet.apps.of(key)?.colour ?? BRAND;
  const { pods } = podsBehind(sheet, key, 3);
  const isIn = isOpen(way) && pods.length > 0;
  sheet.backdrop('cluster', [
    box(CLUSTER, { radius: 22, fill: mix(BRAND, 10), stroke: SOFT, strokeWidth: 4 }),
    text(point(right(CLUSTER) - 20, 42), TEXT.cluster, { width: 160, size: TITLE, isBold: true, align: 'end' }),
  ]);
  const door = point(BALANCER.x, SIGN.y);
  const hub = shifted(SIGN, 90);
  const onward = new Map<string | undefined, Point[]>();
  for (const [i, pod] of pods.entries()) {
    const at = point(890, SIGN.y + (i - (pods.length - 1) / 2) * 100);
    onward.set(keyIn(pod), curve(hub, at));
    addPod(sheet, pod, at, 80);
  }
  for (const [pod, points] of onward) sheet.lines(`to/${pod}`, pipe(points, colour));
  sheet.lines('from/internet', pipe([CALLER, door], isIn ? colour : BAD));
  if (isIn) sheet.lines('in/internet', pipe([point(right(BALANCER), SIGN.y), shifted(SIGN, -90)], colour));
  const { name } = service.metadata;
  sheet.add(key, serviceSign(sheet, key, SIGN, 200), { label: `Service ${name}`, selects: { type: 'object', key } });
  const style = { width: 300, size: TITLE, isBold: true, isName: true, colour: SOFT };
  sheet.add('type', text(shifted(SIGN, 0, 58), `type: ${service.spec?.type}`, style));
  sheet.add('caller/internet', person(CALLER, !isIn, 1.7), { label: TEXT.who.internet });
  addBalancer(sheet, way);
  addController(sheet, way);
  for (const request of way.requests)
    sheet.bead(
      request,
      [CALLER, ...(request.status === undefined ? [door] : (onward.get(request.pod) ?? [hub]))],
      colour,
    );
}

function addBalancer(sheet: Sheet, { address, isPending }: Way): void {
  const title = address ? TEXT.gate.internet : isPending ? TEXT.creating : TEXT.noAddress;
  const paint = address ? { fill: GOOD_SURFACE, stroke: GOOD } : { fill: SURFACE, stroke: SOFT, isDashed: true };
  const style = { width: BALANCER.width - 20, size: TITLE };
  const drawing = [
    box(BALANCER, { radius: 18, ...paint }),
    text(shifted(centre(BALANCER), 0, address ? -20 : 0), title, { ...style, lines: address ? 2 : 3, isBold: true }),
    address !== undefined && text(shifted(centre(BALANCER), 0, 30), address, { ...style, isName: true }),
  ];
  sheet.add('gate/internet', drawing, { label: title });
}

function addController(sheet: Sheet, { address, isPending }: Way): void {
  if (!replicasOf(sheet.state, NAME).some(({ running }) => running)) return;
  const isOrdered = isPending || address !== undefined;
  const job = TEXT.controller[isPending ? 'orders' : isOrdered ? 'ordered' : 'idle'];
  sheet.add(NAME, part(CONTROLLER, TEXT.controller.name, { job, size: 30, mode: isOrdered ? 'acting' : 'idle' }), {
    label: `${TEXT.controller.name}, ${job}`,
  });
  sheet.lines('watch', arrow([shifted(SIGN, 0, -30), point(SIGN.x, bottom(CONTROLLER) + 10)], SOFT, 4.5));
  const { x } = centre(BALANCER);
  const { y } = centre(CONTROLLER);
  if (isOrdered) sheet.lines('order', arrow([point(CONTROLLER.x, y), point(x, y), point(x, BALANCER.y - 6)], BRAND, 6));
}
