import { isSystemKey } from '../../../model/objects/keys.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { MenuItem } from '../../kit/Menu.tsx';
import type { Session } from '../../session/session.ts';
import { runAction } from '../actions/actions.ts';
import type { Thing } from '../create/things.ts';

const KINDS: Readonly<Record<Thing, string | undefined>> = {
  web: 'Deployment',
  api: 'Deployment',
  db: 'StatefulSet',
  app: undefined,
  report: 'Job',
  agent: 'DaemonSet',
};

/** Whether the reader has a workload of one of these kinds. */
export const hasOwn = ({ mirror }: Session, kinds: readonly string[]): boolean =>
  kinds.some((kind) => !mirror.keysOfKind(kind).every(isSystemKey));

/** The Add menu. The search box finds the same items. */
export function addItems(session: Session): MenuItem[] {
  const load = () => import('./add.ts');
  const { ready, own, things } = TEXT.add;
  return [
    ...(Object.keys(KINDS) as Thing[]).map((thing) => ({
      id: thing,
      group: ready,
      label: things[thing],
      hint: KINDS[thing],
      run: () => void load().then(({ addThing }) => addThing(session, thing)),
    })),
    {
      id: 'users',
      group: ready,
      label: TEXT.add.users,
      disabled: !hasOwn(session, ['Deployment', 'StatefulSet', 'DaemonSet']),
      run: () => void load().then(({ addUsers }) => addUsers(session)),
    },
    { id: 'node', group: ready, label: TEXT.add.node, run: () => void load().then(({ addNode }) => addNode(session)) },
    { id: 'image', group: own, label: TEXT.add.image, run: () => session.view.setState({ dialog: 'create' }) },
    { id: 'yaml', group: own, label: TEXT.add.yaml, run: () => runAction(session, 'tab-yaml') },
    { id: 'repository', group: own, label: TEXT.add.repository, run: () => runAction(session, 'import') },
  ];
}
