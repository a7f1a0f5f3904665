import { isSystemKey } from '../../../model/objects/keys.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { MenuItem } from '../../kit/Menu.tsx';
import type { Session } from '../../session/session.ts';
import { runAction } from '../actions/actions.ts';
import { openForm } from '../create/opening.ts';
import type { Thing } from '../create/things.ts';

/** Whether the reader has a workload of one of these kinds. */
export const hasOwn = ({ mirror }: Session, kinds: readonly string[]): boolean =>
  kinds.some((kind) => !mirror.keysOfKind(kind).every(isSystemKey));

/** The Add menu. The search box finds the same items. */
export function addItems(session: Session): MenuItem[] {
  const load = () => import('./add.ts');
  const { ready, objects, own, things } = TEXT.add;
  const form = (group: string, thing: Thing, hint?: string): MenuItem => ({
    id: thing,
    group,
    label: things[thing],
    hint,
    run: () => openForm(session, thing),
  });
  const kind = (thing: Thing): MenuItem => ({ ...form(objects, thing), isShort: true });
  return [
    form(ready, 'web', 'Deployment'),
    form(ready, 'api', 'Deployment'),
    form(ready, 'db', 'StatefulSet'),
    form(ready, 'cache', 'Deployment'),
    form(ready, 'app'),
    form(ready, 'report', 'Job'),
    form(ready, 'cronJob', 'CronJob'),
    form(ready, 'agent', 'DaemonSet'),
    {
      id: 'users',
      group: ready,
      label: TEXT.add.users,
      disabled: !hasOwn(session, ['Deployment', 'StatefulSet', 'DaemonSet']),
      run: () => void load().then(({ addUsers }) => addUsers(session)),
    },
    { id: 'node', group: ready, label: TEXT.add.node, run: () => void load().then(({ addNode }) => addNode(session)) },
    kind('service'),
    kind('ingress'),
    kind('configMap'),
    kind('secret'),
    {
      id: 'project',
      group: own,
      label: TEXT.add.project,
      hint: 'Dockerfile',
      run: () => void import('../own-project/add-project.ts').then(({ addProject }) => addProject(session)),
    },
    form(own, 'image', 'Deployment'),
    { id: 'yaml', group: own, label: TEXT.add.yaml, run: () => runAction(session, 'tab-yaml') },
    { id: 'repository', group: own, label: TEXT.add.repository, run: () => runAction(session, 'import') },
  ];
}
