/** The lines of a report's table. Runs that have found the same share one. */

import type { DrillReport } from '../../model/drill.ts';
import { type DrillRow, isQuiet, losesQuorum } from '../../model/drill-rows.ts';
import { allOf } from '../../words/lists.ts';
import { minoritiesIn } from './degraded.ts';
import { groupsOf } from './groups.ts';
import { kindsIn, type Sentences } from './sentences.ts';
import { code, TEXT, worstOf } from './words.ts';

export interface Line {
  /** The costliest first. */
  readonly rows: readonly [DrillRow, ...DrillRow[]];
  /** Stands for all of them. */
  readonly row: DrillRow;
  readonly failure: string;
  readonly cost: string;
  /** The main one. */
  readonly reason: string;
  readonly details: readonly string[];
  /** The most requests that one of the runs has lost, or 0 if that count would mislead. */
  readonly lost: number;
}

export function lineOf(row: DrillRow, say: Sentences): Line {
  const { lead: cost, facts, estimate } = say.harm(row);
  const reasons = say.reasons(row, row.dataLost.length > 0 ? '' : cost);
  // Lost data leads its row, and the first fact says where that was kept.
  const [reason = '', ...more] = row.dataLost.length > 0 ? [...facts, ...reasons] : reasons;
  const details = [...(row.dataLost.length > 0 ? [] : facts), ...more, estimate].filter(Boolean);
  return { rows: [row], row, failure: say.failure(row.failure), cost, reason, details, lost: estimate ? row.lost : 0 };
}

function sharedLineOf(rows: Line['rows'], say: Sentences): Line {
  const [first] = rows;
  const row = {
    ...first,
    // The cost names them all together, tools too.
    down: worstOf(rows.flatMap(({ down }) => down)).map((one) => ({ ...one, weight: one.weight || 1 })),
    minorities: minoritiesIn(rows),
    entrances: rows.flatMap(({ entrances }) => entrances),
    dataLost: rows.flatMap(({ dataLost }) => dataLost),
    causes: groupsOf(
      rows.flatMap(({ causes }) => causes),
      (one) => JSON.stringify(one),
    ).map(([one]) => one),
  };
  if (isQuiet(row)) {
    const [failure, reason] = [kindsIn(rows), say.doubts(rows).join(' ')];
    return { rows, row, failure, cost: say.quietCost, reason, details: [], lost: 0 };
  }
  const worst = say.harm(first).estimate;
  const estimate = worst && `${say.failure(first.failure)}. ${worst}`;
  const line = lineOf({ ...row, lost: row.down.length + row.dataLost.length > 0 ? 0 : row.lost }, say);
  const targets = allOf(
    rows.map(({ failure: { kind, target } }) => (kind === 'rollout' ? say.name(target) : code(target))),
  );
  const details = [TEXT.oneByOne(targets), estimate].filter(Boolean);
  return {
    ...line,
    rows,
    row,
    failure: TEXT.eachOf(kindsIn(rows)),
    details,
    lost: estimate ? Math.max(...rows.map(({ lost }) => lost)) : 0,
  };
}

export function linesOf({ rows }: DrillReport, say: Sentences): Line[] {
  const findingOf = (row: DrillRow): string => {
    const { failure, causes, dataLost, down, unfinished } = row;
    if (isQuiet(row)) return say.isUnderstated(row) ? failure.kind : 'quiet';
    // Which pods share a node is chance, so nodes that cost the same kind of harm are told together.
    if (failure.kind !== 'rollout') {
      const ofApp = down.filter(({ weight }) => weight > 0);
      const harms = [
        dataLost.length > 0,
        unfinished === 'blocked',
        ofApp.some(({ isLasting }) => isLasting),
        losesQuorum(row),
        row.isLasting,
        ofApp.length > 0,
        down.length > 0,
      ];
      return `${failure.kind} ${harms.indexOf(true)}`;
    }
    if (unfinished || causes.some(({ workload }) => workload !== failure.target)) return JSON.stringify(failure);
    if (dataLost.length > 0) return 'rollout data';
    const whys = causes.map(({ why, fate, detail }) => [why, fate, detail]).sort();
    return JSON.stringify([whys, down.map(({ isLasting }) => isLasting)]);
  };
  return groupsOf(rows, findingOf).map((group) =>
    group.length === 1 ? lineOf(group[0], say) : sharedLineOf(group, say),
  );
}
