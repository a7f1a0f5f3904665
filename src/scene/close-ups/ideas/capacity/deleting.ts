import { keyIn } from '../../../../model/objects/keys.ts';
import { INK, SURFACE } from '../../../kit/colours.ts';
import { point, right } from '../../../kit/geometry.ts';
import { doing, remove } from '../../../kit/sheet/acts.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { disc, glyph } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TEXT as KIT } from '../../../kit/sheet/text.ts';
import type { Room } from './room.ts';

/** With the choice `pods: deletable`, a click on the block of a pod deletes it. Each control is named after its app. */
export function addDeleting(sheet: Sheet, { nodes }: Room): void {
  if (sheet.choice('pods') !== 'deletable') return;
  for (const { pod, app } of nodes.flatMap(({ tenants, own }) => tenants.concat(own ?? []))) {
    const key = keyIn(pod);
    const id = `delete/${app?.object.metadata.name}`;
    const area = sheet.boxes.find((box) => box.id === key);
    if (!area || app?.isSystem || pod.metadata.deletionTimestamp) continue;
    if (!sheet.offers(id) || sheet.boxes.some((box) => box.id === id)) continue;
    const at = point(right(area) - 18, area.y + 4);
    const label = KIT.deletePod(pod.metadata.name);
    const sign = [disc(at, 16, { fill: SURFACE, stroke: INK, strokeWidth: 2 }), glyph(at, GLYPHS.trash, 20, INK)];
    sheet.add(id, sign, { area, layer: 'control', label, tooltip: label, action: doing(remove(key)) });
  }
}
