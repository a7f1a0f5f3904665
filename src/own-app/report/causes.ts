/** Why a run has done harm, in sentences. */

import type { Cause, DrillRow } from '../../model/drill/rows.ts';
import type { FailureKind, Survey } from '../../model/drill/survey.ts';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { findingWordsIn } from '../../words/findings.ts';
import { say as sayFact } from '../../words/index.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { code, keysOf, quoted, TEXT } from './words.ts';

const FINDING_WORDS = findingWordsIn(PAGE_TRANSLATION, sayFact);

const HOLD_UP: readonly Cause['why'][] = ['budget', 'stuck', 'slow-start', 'slow-stop'];

/** What may keep a drain or a rollout from finishing. */
export const obstaclesIn = ({ causes }: DrillRow): Cause[] => causes.filter(({ why }) => HOLD_UP.includes(why));

/** Workloads with the same cause share a sentence. What becomes of their pods comes after the causes. */
export function reasonsOf({ standings }: Survey, causes: readonly Cause[], kind: FailureKind, say: Namer): string[] {
  const whyOf = ({ why, replicas, workload }: Cause): keyof typeof TEXT.why => {
    if (why !== 'all-pods-hit' || replicas !== 1) return why;
    return standings[workload]?.isAutoscaled ? 'at-minimum' : 'only-replica';
  };
  const played = causes.filter(({ fate }) => fate !== 'operator');
  const reasons = groupsOf(played, (one) => `${whyOf(one)} ${one.detail}`).map((same) => {
    const about = say.about(keysOf(same).filter(Boolean));
    return TEXT.why[whyOf(same[0])]({ ...about, kind, detail: code(same[0].detail ?? '') });
  });
  return [...new Set([...reasons, ...causes.flatMap((one) => fateOf(one, kind))])];
}

/** What becomes of the pods that were hit, and what has held up the new one. */
const fateOf = (cause: Cause, kind: FailureKind): string[] =>
  [replacementOf(cause, kind) ?? [], cause.heldUp ? TEXT.heldUp(TEXT.holdup[cause.heldUp.by](1)) : []].flat();

function replacementOf(
  { fate, workload, why, field, tolerationSeconds, report, diagnosis }: Cause,
  kind: FailureKind,
): string | undefined {
  if (field) return TEXT.noNewPod(TEXT.field[field]);
  if (diagnosis) return quoted(diagnosis.map(FINDING_WORDS.sentence).join(' '));
  if (report) return TEXT.reported(quoted(report));
  if (tolerationSeconds !== undefined) return TEXT.tolerated(code(`tolerationSeconds: ${tolerationSeconds}`));
  if (fate === undefined || (fate === 'restarted' && why !== 'all-pods-hit')) return undefined;
  if (fate !== 'not-replaced') return TEXT.fate[fate];
  const isStateful = workload.startsWith('StatefulSet/') && kind !== 'drain';
  return TEXT.fate[workload.startsWith('Pod/') ? 'bare' : isStateful ? 'stateful' : fate];
}
