import type { Survey } from '../../model/drill/survey.ts';
import { isGapInCopy } from '../../model/dump/copy.ts';
import { type ImportPlan, leavesGap, type Omission } from '../../model/import/protocol.ts';
import { noteOf } from './copy-text.ts';
import { assumptionOf } from './text.ts';

export type Gaps = Pick<Survey, 'undeployed' | 'madeUp'>;

/** Between two files that define one object, only the order of their names has decided. */
const isMadeUp = ({ why, path, detail }: Omission): boolean =>
  ['missing', 'unplaced', 'namespace', 'rendered-twice'].includes(why) ||
  (why === 'duplicate' && !detail?.startsWith(path));

/** What an import could not deploy or had to make up, so that a drill of it proves nothing. */
export function gapsOf(
  { omissions, needs, copy }: ImportPlan,
  lineOf: (omission: Omission) => string,
  refused: readonly Omission[] = [],
): Gaps {
  return {
    undeployed: [...omissions, ...refused]
      .filter((one) => (leavesGap(one) || one.why === 'refused') && !isMadeUp(one))
      .map(lineOf),
    madeUp: [
      ...omissions.filter(isMadeUp).map(lineOf),
      ...needs.filter(({ kind, isAssumed }) => kind === 'helpers' && isAssumed).map(assumptionOf),
      ...(copy?.notes.filter(isGapInCopy).map(noteOf) ?? []),
    ],
  };
}
