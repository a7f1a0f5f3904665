/** A slide has no room for the rules, except while its sentence is about them. Then the other rows make way. */

import type { Service } from '../../../model/api/generated/types.ts';
import { componentOf } from '../../../model/machines/address.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isFar } from '../../kit/staging.ts';
import { chipOf } from './chips.ts';
import type { ShownRow } from './index.ts';
import { hasPods } from './rows.ts';

export const presentsRules = (focus: Focus): boolean =>
  isFar(focus) && !focus.only && (focus.step?.actors.some((actor) => componentOf(actor) === 'kube-proxy') ?? false);

/** The row of the Service whose rules are presented, if there are others. They remain as records in the API server. */
export function presentedRow(
  { state, focus }: Sheet,
  rows: readonly ShownRow[],
  service: Service | undefined,
): ShownRow | undefined {
  if (!presentsRules(focus) || rows.length < 2) return undefined;
  const row = rows.find((one) => hasPods(one) && one.bars.some((bar) => bar.service === service));
  const others = rows.filter((one) => one !== row && one.type === 'owner').map(({ id }) => chipOf(state, id));
  return row && { ...row, chips: [...others, ...row.chips] };
}
