/** What the items of the Add menu that need no form do, and the first suggestion in an empty cluster. */

import webApp from '../../../examples/web.yaml?raw';
import { keyIn } from '../../../model/objects/keys.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { ANY_NODE } from '../../../model/views/users.ts';
import type { Session } from '../../session/session.ts';
import { PER_SECOND } from '../../session/users.ts';
import { connect, USERS } from '../selection/connect.ts';
import { carryOut } from '../selection/last-act.ts';
import { ownWorkloads } from '../selection/workloads.ts';

/** The web app of the manual and of the lesson "When a node dies", with its users. */
export function deployWebApp(session: Session): void {
  const users = { to: 'Service/default/web', via: ANY_NODE, perSecond: PER_SECOND, waits: true };
  const acts: Act[] = [
    { act: 'apply', text: webApp, title: 'web.yaml' },
    { act: 'ask', users },
  ];
  void carryOut(session, { acts });
}

export const addNode = (session: Session): void =>
  void carryOut(session, { acts: [{ act: 'machine', command: { do: 'add' } }] });

/** With several workloads, the reader chooses the one that they call. */
export function addUsers(session: Session): void {
  const [first, second] = ownWorkloads(session.mirror);
  if (first !== undefined && second === undefined) connect(session, USERS, keyIn(first));
  else session.view.setState({ connecting: USERS });
}
