import type { Action } from '../../../scene/scene.ts';
import { attempt } from '../../session/cluster.ts';
import { followOne } from '../../session/followed-request.ts';
import type { Session } from '../../session/session.ts';
import { letUsersIn } from '../../session/users.ts';
import { openBreak, openView, showTab } from '../../session/view.ts';
import { runAction } from '../actions/actions.ts';

/** Carries out what a control in the picture asks for. */
export function perform(session: Session, action: Action): void {
  const { view } = session;
  switch (action.do) {
    case 'create':
      return showTab(session, 'yaml');
    case 'terminal':
      return showTab(session, 'terminal');
    case 'power':
      return runAction(session, action.isOn ? 'power-on' : 'power-off', { type: 'machine', name: action.machine });
    case 'send-requests':
      return letUsersIn(session, action.service);
    case 'follow':
      return void followOne(session, { users: action.users, isBad: action.isBad, endpoint: action.endpoint });
    case 'heal':
      return action.id === undefined ? openBreak(session, null) : void attempt(session, { act: 'heal', id: action.id });
    case 'ask-for-address':
      return void import('../cloud/public-address.ts').then(({ askForAddress }) => askForAddress(session, action.services));
    case 'choose':
      return view.setState({ choices: { ...view.getState().choices, [action.name]: action.value } });
    case 'open':
      return openView(session, action.view);
    // The handle scales by itself, when it is let go.
    case 'scale':
      return;
  }
}
