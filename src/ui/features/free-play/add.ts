/** What the items of the Add menu do. */

import { keyIn } from '../../../model/objects/keys.ts';
import type { Session } from '../../session/session.ts';
import { adding, type Thing } from '../create/things.ts';
import { connect, USERS } from '../selection/connect.ts';
import { carryOut, isBeingApplied } from '../selection/last-act.ts';
import { ownWorkloads } from '../selection/workloads.ts';

export function addThing(session: Session, thing: Thing): void {
  const change = adding(session.mirror, thing, (title) => isBeingApplied(session, title));
  void carryOut(session, change);
}

export const addNode = (session: Session): void =>
  void carryOut(session, { acts: [{ act: 'machine', command: { do: 'add' } }] });

/** With several workloads, the reader chooses the one that they call. */
export function addUsers(session: Session): void {
  const [first, second] = ownWorkloads(session.mirror);
  if (first !== undefined && second === undefined) connect(session, USERS, keyIn(first));
  else session.view.setState({ connecting: USERS });
}
