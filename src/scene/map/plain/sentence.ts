/** The sentence below the plain map. */

import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { tileOf } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { COMPONENTS } from '../contents/components.ts';
import { troubleOf } from './pods.ts';
import { PLAIN } from './text.ts';

/** Among customers the clock runs at this speed, so that a dead node is noticed after ten seconds of watching. */
export const CUSTOMERS_SPEED = 5;

export function describe(sheet: Sheet, nodes: readonly string[], hasPlane: boolean): void {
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
  else if (!hasPlane) describePods(sheet, nodes);
  else if (down !== undefined) sheet.say(PLAIN.isDown(PLAIN.names[down]), PLAIN.keepRunning);
  else if (silent !== undefined) sheet.say(PLAIN.outOfTouch(silent), PLAIN.mayRun);
  else sheet.say(PLAIN.lead, PLAIN.rest);
}

function describePods(sheet: Sheet, nodes: readonly string[]): void {
  const keys = nodes.flatMap((node) => sheet.state.podsOnNode(node)).filter((key) => !isSystemKey(key));
  const failing = objectsOf<Pod>(sheet.state, keys).find((pod) => tileOf(sheet, pod).state === 'failing');
  if (failing && sheet.speed === CUSTOMERS_SPEED)
    sheet.say(PLAIN.podFails(troubleOf(sheet, failing) ?? ''), PLAIN.askPod);
  else sheet.say(PLAIN.nodesLead);
}
