import type { Example } from '../../../kit/scene.ts';
import { apply, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { binding, role } from './attempt.ts';
import { TEXT } from './text.ts';

const ROBOT = { kind: 'ServiceAccount', name: 'robot', namespace: 'dev' } as const;
const READING = [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] }];
const READER = [role('reader', READING, 'dev'), binding('Role', 'reader', ROBOT, 'dev')];
const RESTARTING = [{ apiGroups: [''], resources: ['pods'], verbs: ['delete'] }];

const example = (name: keyof typeof TEXT.examples, ...objects: readonly object[]): Example => ({
  name,
  title: TEXT.examples[name],
  subject: 'ServiceAccount/dev/robot',
  steps: [
    apply(
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'dev' } },
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod' } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot', namespace: 'dev' } },
      ...objects,
    ),
    { waitMs: 1_000 },
    apply(
      ...['dev', 'prod'].map((namespace) =>
        workload('shop', { namespace, replicas: 2, pod: { terminationGracePeriodSeconds: 1 } }),
      ),
    ),
    UNTIL_READY,
  ],
});

export const EXAMPLES: readonly Example[] = [
  example('reader', ...READER, role('restarter', RESTARTING, 'dev')),
  example('two', ...READER, role('restarter', RESTARTING, 'dev'), binding('Role', 'restarter', ROBOT, 'dev')),
  example('local', role('reader', READING), binding('ClusterRole', 'reader', ROBOT, 'dev')),
  example('global', role('reader', READING), binding('ClusterRole', 'reader', ROBOT)),
];
