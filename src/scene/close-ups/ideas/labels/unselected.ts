/** The pods with their labels, while nothing has a selector. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { SOFT } from '../../../kit/colours.ts';
import { centre, columns, point, type Rect, rect } from '../../../kit/geometry.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { chip } from './chips.ts';
import { TEXT } from './text.ts';

const MOST_LABELS = 4;

export function addUnselected(sheet: Sheet, pods: readonly Pod[]): void {
  const shown = pods.slice(0, sheet.by(3, 2));
  const heading = { width: sheet.width - 16, size: TITLE, isBold: true };
  sheet.add('heading', text(point(sheet.width / 2, 50), TEXT.unselected.heading, heading));
  const cells = columns(rect(8, 0, sheet.width - 16, sheet.height), shown.length, 12);
  for (const [i, pod] of shown.entries()) {
    const cell = cells[i] as Rect;
    const key = keyIn(pod);
    const { x } = centre(cell);
    const { width } = cell;
    addPod(sheet, pod, point(x, 160), 110);
    sheet.add(`name/${key}`, text(point(x, 240), pod.metadata.name, { width, size: BODY, isBold: true, isName: true }));
    const labels = Object.entries(pod.metadata.labels ?? {});
    for (const [row, [name, value]] of labels.slice(0, MOST_LABELS).entries())
      sheet.add(`label/${name}/${key}`, chip(sheet, point(x, 292 + row * 44), `${name}=${value}`, width, true));
    const more = labels.length - MOST_LABELS;
    const remark = labels.length === 0 ? TEXT.unselected.none : more > 0 ? TEXT.moreLabels(more) : undefined;
    const y = 292 + Math.min(labels.length, MOST_LABELS) * 44;
    if (remark !== undefined) sheet.add(`remark/${key}`, text(point(x, y), remark, { width, colour: SOFT }));
  }
  if (pods.length > shown.length)
    sheet.add(
      'more',
      text(point(sheet.width / 2, 510), TEXT.more(pods.length - shown.length), { width: 300, colour: SOFT }),
    );
  sheet.say(TEXT.unselected.heading, TEXT.lack);
}
