import { expect, it } from 'vitest';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { type Rect, rect } from '../geometry.ts';
import { cropOf } from './crop.ts';
import { Sheet } from './sheet.ts';

function sheetWith(area: Rect): Sheet {
  const sheet = new Sheet({} as ClusterState, {}, false);
  sheet.add('thing', [], { area });
  return sheet;
}

it('stands still while a drawing shrinks or grows a little, and grows only where it has to', () => {
  const first = cropOf(sheetWith(rect(100, 100, 700, 300)), undefined);
  expect(first).toEqual({ ...rect(60, 90, 780, 320), isNarrow: false });
  expect(cropOf(sheetWith(rect(300, 200, 100, 100)), first)).toEqual(first);
  expect(cropOf(sheetWith(rect(100, 100, 730, 305)), first)).toEqual(first);
  expect(cropOf(sheetWith(rect(100, 100, 700, 400)), first)).toEqual({ ...first, height: 420 });
});

it('is not set by a picture that still waits for its data', () => {
  const area = rect(100, 100, 700, 300);
  const waiting = cropOf(new Sheet({} as ClusterState, {}, false), undefined);
  expect(cropOf(sheetWith(area), waiting)).toEqual(cropOf(sheetWith(area), undefined));
});
