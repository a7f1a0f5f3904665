import type { Body } from '../../../kernel/types.ts';
import type { Thread } from './thread.ts';

const waits = (act: Body): boolean => act.type === 'usersAsk' && act.users.waits === true;

/** How users fare. Those who wait for an app are not told of before they ask. */
export const USERS: readonly Thread[] = [
  {
    takes: ({ what }) => what === 'requests',
    fact: ([{ fact }], scene) =>
      fact?.say === 'requests-answered' && fact.service !== undefined
        ? { ...fact, pods: scene.readyBehind(fact.service) }
        : fact,
    gapMs: 0,
  },
  { takes: ({ what, message }) => what === 'users' && waits(message.body), fact: () => undefined },
];
