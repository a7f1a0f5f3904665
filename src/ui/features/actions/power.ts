import { powerCutsOf } from '../../../model/state/power-cuts.ts';
import { attempt } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { connected } from './action.ts';

/** What a machine's plug does. */
export function switchPower(session: Session, machine: string, isOn: boolean): void {
  if (!connected(session) || session.mirror.machine(machine)?.powered !== !isOn) return;
  if (isOn) for (const { id } of powerCutsOf(session.mirror, machine)) void attempt(session, { act: 'heal', id });
  else void attempt(session, { act: 'inject', fault: { kind: 'node-power-off', target: machine } });
}
