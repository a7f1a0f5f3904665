import type { HealthLine } from '../../../model/cluster.ts';
import { spoken } from '../../../words/spoken.ts';

/** What the panel on the cluster's health says. */
export const TEXT = spoken('health', {
  apps: 'Your apps',
  appsWork: 'Apps work',
  allApps: (count: number) =>
    `${count === 1 ? 'The only one has' : `All ${count} have`} as many ready pods as you asked for.`,
  moreApps: (first: string, more: number) => `${first}, ${more} more`,
  notShown: (count: number) => `and ${count} more`,
  title: 'What works now',
  allWorks: 'Kubernetes works',
  last: (ago: string) => `Last seen working ${ago} ago.`,
  states: { works: 'works', degraded: 'degraded', stopped: 'stopped' } satisfies Record<HealthLine['state'], string>,
  note: 'From what the parts themselves have seen: answers, renewals and health checks.',
} as const);
