/** The Service, which takes requests on one port and forwards them to another. Both can be changed. */

import type { Service, ServicePort } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { INK, SOFT } from '../../../kit/colours.ts';
import { centre, type Point, point } from '../../../kit/geometry.ts';
import { patch } from '../../../kit/sheet/acts.ts';
import { field } from '../../../kit/sheet/controls.ts';
import { around, arrow, box, shifted } from '../../../kit/sheet/marks.ts';
import { servicePaint } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { captioned, HUGE, named, TITLE, text } from '../../../kit/sheet/type.ts';
import { layoutOf } from './layout.ts';
import { TEXT } from './text.ts';

/** The choice `ports: hidden` is for a stop about names and addresses. */
export const hidesPorts = (sheet: Sheet): boolean => sheet.choice('ports') === 'hidden';

export function addAbsentService(sheet: Sheet): void {
  const area = layoutOf(sheet).service;
  const at = point(centre(area).x, sheet.by(layoutOf(sheet).port.y, centre(area).y));
  sheet.add('no-service', [
    box(around(at, 280, 72), { radius: 34, stroke: SOFT, isDashed: true }),
    text(at, TEXT.noService, { width: 256, size: TITLE, colour: SOFT }),
  ]);
}

export function addService(sheet: Sheet, service: Service, port: ServicePort | undefined): void {
  const key = keyIn(service);
  const places = layoutOf(sheet);
  const area = places.service;
  const caption = (at: Point, meaning: string, term: string) =>
    captioned(shifted(at, 0, -56), meaning, term, { width: 160 });
  sheet.add(
    key,
    [
      box(area, { radius: 34, ...servicePaint(sheet, key) }),
      named(point(centre(area).x, area.y + (hidesPorts(sheet) ? 48 : 28)), 'Service', service.metadata.name, {
        width: area.width - 40,
        size: hidesPorts(sheet) ? HUGE : TITLE,
        kindColour: INK,
      }),
      hidesPorts(sheet)
        ? text(point(centre(area).x, centre(area).y + 16), service.spec?.clusterIP ?? '', {
            width: area.width - 40,
            size: HUGE,
            isMono: true,
            isName: true,
          })
        : [
            caption(places.port, TEXT.accepts, 'port'),
            caption(places.targetPort, TEXT.forwards, 'targetPort'),
            arrow([shifted(places.port, 62), shifted(places.targetPort, -62)], SOFT),
          ],
    ],
    { label: `Service ${service.metadata.name}`, selects: { type: 'object', key } },
  );
  if (port === undefined || hidesPorts(sheet)) return;
  for (const name of ['port', 'targetPort'] as const) {
    const value = sheet.choice(name) ?? String(port[name] ?? port.port);
    const path = `/spec/ports/${service.spec?.ports?.indexOf(port)}/${name}`;
    const change = { op: 'replace', path, value: /^\s*\d+\s*$/.test(value) ? Number(value) : value.trim() };
    field(sheet, name, around(places[name], 108, 48), {
      label: TEXT.field(name),
      value,
      size: TITLE,
      acts: patch(key, [change], 'json'),
    });
  }
}
