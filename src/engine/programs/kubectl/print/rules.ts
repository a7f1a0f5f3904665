import type { PolicyRule } from '../../../../model/api/generated/types.ts';

export const RULE_HEADERS = 'Resources\tNon-Resource URLs\tResource Names\tVerbs';

/**
 * A line for each resource and name with all its verbs, and one for each path and verb.
 * Source: staging/src/k8s.io/kubectl/pkg/util/rbac/rbac.go
 */
export function ruleLines(rules: readonly PolicyRule[]): string[] {
  const byResource = new Map<string, Set<string>>();
  const rows: string[][] = [];
  for (const { apiGroups = [], resources = [], resourceNames, nonResourceURLs = [], verbs } of rules) {
    for (const group of apiGroups)
      for (const resource of resources)
        for (const name of resourceNames?.length ? resourceNames : ['']) {
          const key = [group, resource, name].join('\t');
          byResource.set(key, new Set([...(byResource.get(key) ?? []), ...verbs]));
        }
    for (const url of nonResourceURLs) rows.push(...verbs.map((verb) => [verb, '', '', '', url]));
  }
  for (const [key, verbs] of byResource) rows.push([[...verbs].join(' '), ...key.split('\t'), '']);
  // Upstream sorts by the text of a rule, in which a bracket ends each list.
  return rows
    .sort((a, b) => (`${a.join(']')}]` < `${b.join(']')}]` ? -1 : 1))
    .map(
      ([verbs, group, resource = '', name, url]) =>
        `${resource.replace(/^[^/]+/, (plural) => (group ? `${plural}.${group}` : plural))}\t[${url}]\t[${name}]\t[${verbs}]`,
    );
}
