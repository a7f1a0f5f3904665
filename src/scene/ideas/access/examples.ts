import type { Example } from '../../scene.ts';
import { apply } from '../kit/examples.ts';
import { binding, role } from './attempt.ts';
import { TEXT } from './text.ts';

const ROBOT = { kind: 'ServiceAccount', name: 'robot', namespace: 'shop' } as const;
const READING = [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] }];
const READER = [role('reader', READING, 'shop'), binding('Role', 'reader', ROBOT, 'shop')];
const RESTARTING = [{ apiGroups: [''], resources: ['pods'], verbs: ['delete'] }];

const example = (name: keyof typeof TEXT.examples, ...objects: readonly object[]): Example => ({
  ...{ name, title: TEXT.examples[name], subject: 'ServiceAccount/shop/robot' },
  steps: [
    apply(
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot', namespace: 'shop' } },
      ...objects,
    ),
    { waitMs: 1_000 },
  ],
});

export const EXAMPLES: readonly Example[] = [
  example('reader', ...READER, role('restarter', RESTARTING, 'shop')),
  example('two', ...READER, role('restarter', RESTARTING, 'shop'), binding('Role', 'restarter', ROBOT, 'shop')),
  example('local', role('reader', READING), binding('ClusterRole', 'reader', ROBOT, 'shop')),
  example('global', role('reader', READING), binding('ClusterRole', 'reader', ROBOT)),
];
