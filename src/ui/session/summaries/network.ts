import type { Ingress, NetworkPolicy } from '../../../model/api/generated/types.ts';
import type { KindSummary } from './summary.ts';

/** The first of several, and how many follow; without any it is for everything. */
const firstOf = ([first = '*', ...more]: readonly string[]): string =>
  more.length === 0 ? first : `${first} +${more.length}`;

/** Hosts and paths that it answers. */
export const routes: KindSummary<Ingress> = {
  of: ({ spec }) => ({
    says: firstOf(
      spec?.rules?.flatMap(({ host = '', http }) => http?.paths.map(({ path = '/' }) => host + path) ?? []) ?? [],
    ),
  }),
};

/** The labels of the pods that it guards. */
export const guarded: KindSummary<NetworkPolicy> = {
  word: 'Policy',
  of: ({ spec }) => {
    const { matchLabels = {}, matchExpressions = [] } = spec?.podSelector ?? {};
    const labels = Object.entries(matchLabels).map((label) => label.join('='));
    return { says: firstOf([...labels, ...matchExpressions.map(({ key }) => key)]) };
  },
};
