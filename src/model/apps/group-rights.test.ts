import { expect, it } from 'vitest';
import type { Rights } from '../pictures/access.ts';
import { groupRightsOf, risksBeyondWildcardsOf } from './group-rights.ts';

it('tells a wildcard once, and keeps the dangers that it does not imply', () => {
  const role = 'ClusterRole//own';
  const rules = [
    { role, verbs: ['*'], resources: ['*'] },
    { role, verbs: ['delete'], resources: ['deployments.apps'] },
  ];
  const rights: Rights = { roles: [role], rules, powers: [{ power: 'secrets' }, { power: 'delete' }] };
  expect(groupRightsOf(rights)).toEqual([{ may: 'anything', groups: ['core'], roles: [role] }]);
  expect(risksBeyondWildcardsOf(rights)).toEqual([{ power: 'delete' }]);
});
