/** Below the nodes, each workload has a chip in the colour of its pods. */
import { INK, mix } from '../../../kit/colours.ts';
import { centre, rect } from '../../../kit/geometry.ts';
import { box, shifted } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { named, SMALL, text, widestOf } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

const MOST = 4;
const [HEIGHT, GAP] = [58, 12];

/** Makes the sheet taller, so it comes after all else that is laid out. */
export function addOwners(sheet: Sheet): void {
  const owners = sheet.apps.all.flatMap((app) => {
    const { replicas } = (app.object as { spec?: { replicas?: number } }).spec ?? {};
    return app.isSystem || replicas === undefined ? [] : { ...app, replicas };
  });
  const shown = owners.slice(0, MOST);
  const titles = shown.map(({ object }) => `${object.kind} ${object.metadata.name}`);
  const pitch = Math.min(sheet.width - 4, Math.max(200, widestOf(titles) + 36));
  const across = Math.max(1, Math.min(shown.length, Math.floor(sheet.width / pitch)));
  const top = sheet.height + GAP;
  sheet.height = top + Math.max(1, Math.ceil(shown.length / across)) * (HEIGHT + GAP);
  for (const [i, { key, object, colour, replicas }] of shown.entries()) {
    const x = (sheet.width + GAP) / 2 + ((i % across) - across / 2) * pitch;
    const area = rect(x, top + Math.floor(i / across) * (HEIGHT + GAP), pitch - GAP, HEIGHT);
    const [{ kind, metadata }, wants] = [object, TEXT.wants(replicas)];
    const style = { width: area.width - 10, size: SMALL, kindColour: INK };
    sheet.add(
      key,
      [
        box(area, { radius: 14, fill: mix(colour, 28), stroke: colour, strokeWidth: 4 }),
        named(shifted(centre(area), 0, -12), kind, metadata.name, style),
        text(shifted(centre(area), 0, 12), wants, style),
      ],
      { area, label: `${kind} ${metadata.name}, ${wants}`, selects: { type: 'object', key } },
    );
  }
}
