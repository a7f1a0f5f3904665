/** The sentence below `idea/cluster`. */

import type { Node } from '../../../model/api/generated/types.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { COMPONENT_NAMES, COMPONENTS } from '../contents/components.ts';
import type { Contents } from '../contents/index.ts';
import { PLAIN } from './text.ts';

/** Among customers the clock runs at this speed, so that a dead node is noticed after ten seconds of watching. */
export const CUSTOMERS_SPEED = 5;

export function describe(sheet: Sheet, { nodes, plane, rows }: Contents): void {
  const off = nodes.filter((name) => sheet.state.machine(name)?.powered === false);
  const down = (['apiserver', ...COMPONENTS] as const).find((name) => {
    const replicas = replicasOf(sheet.state, name);
    return replicas.length > 0 && !replicas.some(({ running }) => running);
  });
  const silent = nodes.find((name) =>
    sheet.state
      .object<Node>(`Node//${name}`)
      ?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown'),
  );
  if (off[0] !== undefined)
    sheet.say(
      PLAIN.lostPower(off[0], off.length),
      sheet.speed === CUSTOMERS_SPEED ? PLAIN.afterCut(silent !== undefined) : '',
    );
  else if (!plane) describePods(sheet, rows);
  else if (down !== undefined) sheet.say(PLAIN.isDown(COMPONENT_NAMES[down]), PLAIN.keepRunning);
  else if (silent !== undefined) sheet.say(PLAIN.outOfTouch(silent), PLAIN.mayRun);
  else sheet.say(PLAIN.lead, PLAIN.rest);
}

function describePods(sheet: Sheet, rows: Contents['rows']): void {
  const failing = rows.flatMap(({ shown }) => shown).find(({ tile }) => tile.state === 'failing');
  if (failing && sheet.speed === CUSTOMERS_SPEED) sheet.say(PLAIN.podFails(failing.word ?? ''), PLAIN.askPod);
  else sheet.say(PLAIN.nodesLead);
}
