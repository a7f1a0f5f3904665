/** The picture stays with a custom resource that has been deleted, and shows what became of its children. */
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { SOFT } from '../../../kit/colours.ts';
import { centre, point } from '../../../kit/geometry.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import { isOperated } from './loop.ts';
import { addChildren, type Child, childOf } from './operator-children.ts';
import { customObjects } from './operator-loop.ts';
import { parentArea, parentName } from './operator-parent.ts';
import { OPERATOR as TEXT } from './text.ts';

export function drawGoneParent(sheet: Sheet): boolean {
  const { state, subject, focus } = sheet;
  const key = subject ?? sheet.choice('lastShown');
  if (key === undefined || state.object(key) !== undefined) return false;
  const past = sheet.ask('deletions', { key });
  if (!past || !isOperated(sheet, past.object)) return false;
  const { object, goneAt = state.now, hasSuccessor } = past;
  const keys = [...new Set([...past.children, ...state.ownedBy(object.metadata.uid ?? '')])];
  const selected = focus.selection?.type === 'object' ? focus.selection.key : key;
  if (subject === undefined && (hasSuccessor || (state.object(selected) && !keys.includes(selected)))) return false;
  sheet.shown = { key, title: TEXT.title };
  const { kind, name } = splitKey(key);
  const area = parentArea(sheet);
  sheet.add(
    key,
    [
      box(area, { radius: 24, stroke: SOFT, isDashed: true }),
      parentName(area, object),
      glyph(centre(area), GLYPHS.trash, 48, SOFT),
      text(shifted(centre(area), 0, 48), TEXT.deleted, { width: 260, size: BODY, colour: SOFT, isBold: true }),
    ],
    { label: `${kind} ${name}: ${TEXT.deleted}` },
  );
  // The garbage collector takes milliseconds, so the children are first shown as they were.
  sheet.isSlowed = keys.length > 0 && isJustNow(sheet, goneAt);
  const before = (child: string): Child => ({ key: child, state: 'ready' });
  const children = keys.map((child) => (sheet.isSlowed ? before(child) : childOf(sheet, child)));
  addChildren(sheet, name, children, false);
  const left = keys.filter((child) => state.object(child) !== undefined).length;
  const lead = sheet.isSlowed ? TEXT.say.deleted(kind, name) : TEXT.say.gone(kind, name);
  const rest =
    keys.length === 0 ? '' : sheet.isSlowed ? TEXT.say.ownerless : left > 0 ? TEXT.say.left(left) : TEXT.say.allGone;
  const [at, width] = sheet.by([point(480, 384), 930] as const, [point(240, 218), 460] as const);
  sheet.add('outcome', [
    text(at, lead, { width, size: TITLE, isBold: true, isName: true }),
    text(shifted(at, 0, 38), rest, { width, size: BODY, lines: 3, grows: 'down' }),
  ]);
  sheet.say(lead, rest);
  const [next] = customObjects(sheet);
  if (next !== undefined && sheet.canAct && includes(focus, 'examples') && !sheet.isSlowed) {
    const view = `idea/replicas/${keyIn(next).replace('//', '/')}`;
    button(sheet, 'next', sheet.by(point(480, 490), point(240, 366)), TEXT.show(next.kind), { do: 'open', view });
  }
  return true;
}
