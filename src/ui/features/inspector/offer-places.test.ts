import { expect, it } from 'vitest';
import type { Choice } from '../selection/choice.ts';
import { inTheirPlaces } from './offer-places.ts';

const offers = (ids: string): Choice[] =>
  ids.split(' ').map((id) => ({ id, label: id, isDanger: id === 'delete', run: () => undefined }));

it.each([
  ['select', 'select delete', 'delete send', '(select) delete send'],
  ['second', 'first second delete', 'delete', '(first) (second) delete'],
  ['restart', 'undo restart delete', 'restart delete', '(undo) restart delete'],
  ['send', 'select delete send', 'select undo delete', 'select delete (send) undo'],
  ['pause', 'pause delete', 'resume delete', 'resume delete'],
  ['select', 'select delete', 'select delete', 'select delete'],
])('Delete does not take the place of %s in "%s"', (id, before, after, shown) => {
  const placed = inTheirPlaces(offers(after), { id, among: offers(before) });
  expect(placed.map((one) => (one.isGone ? `(${one.id})` : one.id)).join(' ')).toBe(shown);
});
