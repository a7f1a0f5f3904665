/** The autoscaler for a newcomer: more customers make the pods busier, and busy pods get help. It has no arithmetic. */

import { hasCondition } from '../../../../model/api/conditions.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect } from '../../../kit/geometry.ts';
import { bar } from '../../../kit/sheet/charts.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { addCrowd, type Crowd } from '../../../kit/sheet/crowd.ts';
import { around, box, line, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { pipe, robot } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { shopfrontOf } from '../../../kit/sheet/shopfront.ts';
import { street } from '../../../kit/sheet/street.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import { figureOf, type Scaler, type Stage, secondsHeld } from './scaler.ts';
import { TEXT } from './text.ts';

const MOST_PODS = 8;
/** A single pod's use swings around the target, so only a use well above it is marked. */
const BUSY = 1.25;
const CALM = '#2fa866';
const HOT = '#ee7d18';

export function drawSimply(sheet: Sheet, scaler: Scaler, stage: Stage, crowd: Crowd): void {
  const scenery = rect(6, 84, sheet.width - 12, 128);
  sheet.backdrop('street', street(scenery, shopfrontOf(sheet)?.percent ?? 100), { area: scenery });
  addCrowd(sheet, crowd, sheet.by(rect(50, 0, 860, 204), rect(8, 0, 464, 204)), true);
  addPods(sheet, scaler, rect(6, bottom(scenery), scenery.width, 216));
  addAutoscaler(sheet, scaler, stage, sheet.by(rect(40, 436, 660, 100), rect(4, 456, 470, 116)));
  const action = { do: 'choose', name: 'detail', value: '' } as const;
  button(sheet, 'numbers', sheet.by(point(832, 486), point(240, 620)), TEXT.simple.numbers, action, { width: 236 });
  sheet.say(TEXT.simple.lead, TEXT.simple.rest);
}

/** Pipes lead from the top of the area to the pods that are ready. */
function addPods(sheet: Sheet, scaler: Scaler, area: Rect): void {
  const { app, uses, resource, target = 50 } = scaler;
  const pods = scaler.pods.slice(0, MOST_PODS);
  const pitch = Math.min(150, area.width / pods.length);
  const size = Math.min(96, pitch - 10);
  const colour = app?.colour ?? BRAND;
  const requests = shopfrontOf(sheet)?.requests ?? [];
  const start = point(centre(area).x, area.y + 4);
  const fork = shifted(start, 0, 30);
  for (const [i, pod] of pods.entries()) {
    const [key, use = 0] = [keyIn(pod), uses[i]];
    const at = shifted(start, (i - (pods.length - 1) / 2) * pitch, 154 - size / 2);
    const way = at.x === start.x ? [start, at] : [start, fork, point(at.x, fork.y), at];
    if (hasCondition(pod, 'Ready')) sheet.lines(`pipe/${key}`, pipe(way, colour));
    for (const request of requests) if (request.pod === key) sheet.bead(request, way, colour);
    addPod(sheet, pod, at, size);
    const meter = around(point(at.x, area.y + 177), size, 16);
    const mark = box(around(centre(meter), 4, 24), { fill: BRAND });
    sheet.backdrop(`use/${i}`, [bar(meter, use / (2 * target), use > BUSY * target ? HOT : CALM), mark], {
      label: figureOf(scaler, use),
    });
  }
  const heading = pods.length < uses.length ? TEXT.some(pods.length, uses.length) : TEXT.heading(resource);
  sheet.add('heading', text(point(start.x, bottom(area) - 13), heading, { width: area.width, colour: SOFT }));
}

function addAutoscaler(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { object, history, trouble } = scaler;
  const { current = 0, desired = 0 } = history.last ?? {};
  const words = trouble
    ? TEXT.remark(stage, 0, 0)
    : TEXT.simple.says(stage, Math.abs(desired - current) || desired, secondsHeld(scaler, sheet.state.now));
  const bubble = rect(area.x + 150, area.y + 8, area.width - 150, area.height - 16);
  const tail = point(bubble.x, area.y + 44);
  sheet.add(
    'autoscaler',
    [
      robot(shifted(area, 70, 40), 68, desired === current ? 'idle' : 'acting'),
      text(shifted(area, 70, 88), TEXT.autoscaler, { width: 144, isBold: true, colour: BRAND }),
      line([shifted(tail, 0, -10), shifted(tail, -22), shifted(tail, 0, 10)], { fill: BRAND, radius: 0 }),
      box(bubble, { radius: 18, fill: mix(BRAND, 6, SURFACE), stroke: BRAND }),
      text(centre(bubble), words, {
        width: bubble.width - 28,
        size: TITLE,
        isBold: true,
        lines: sheet.by(2, 3),
        colour: trouble && BAD,
      }),
    ],
    { area, label: `${TEXT.autoscaler}. ${words}`, selects: { type: 'object', key: keyIn(object) } },
  );
}
