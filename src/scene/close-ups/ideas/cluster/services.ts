/** In a picture without customers, the Services hang above the nodes, with a line to each ready endpoint. */
import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/keys.ts';
import { endpointsOf } from '../../../../model/requests.ts';
import { centre, point, type Rect } from '../../../kit/geometry.ts';
import { SERVICE } from '../../../kit/sheet/colours.ts';
import { line } from '../../../kit/sheet/marks.ts';
import { serviceSign } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';

const [WIDTH, HEIGHT, GAP] = [228, 44, 12];

/** `top` is the upper edge of the nodes. Of many Services, the newest are drawn. */
export function addServices(sheet: Sheet, pods: ReadonlyMap<string, Rect>, top: number): void {
  const services = ownObjects<Service>(sheet, 'Service').slice(-sheet.by(3, 2));
  const y = Math.max(HEIGHT / 2 + 2, top - 130);
  for (const [i, service] of services.entries()) {
    const [key, { name }] = [keyIn(service), service.metadata];
    const x = sheet.width / 2 + (i - (services.length - 1) / 2) * (WIDTH + GAP);
    const fork = top - 54 - 14 * i;
    const ends = endpointsOf(sheet.state, key).flatMap(({ pod = '', isReady }) => (isReady && pods.get(pod)) || []);
    const ways = ends.map((pod) => {
      const end = point(centre(pod).x, pod.y);
      return [point(x, y + HEIGHT / 2), ...(end.x === x ? [] : [point(x, fork), point(end.x, fork)]), end];
    });
    if (ways.length > 0)
      sheet.lines(
        `endpoints/${key}`,
        ways.map((way) => line(way, { stroke: SERVICE, strokeWidth: 3 })),
      );
    sheet.add(key, serviceSign(point(x, y), name, WIDTH, HEIGHT), {
      label: `Service ${name}`,
      selects: { type: 'object', key },
    });
  }
}
