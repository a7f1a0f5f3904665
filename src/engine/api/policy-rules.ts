import type { PolicyRule } from '../../model/api/generated/types.ts';

const VERBS: Readonly<Record<string, string>> = {
  g: 'get',
  l: 'list',
  w: 'watch',
  c: 'create',
  u: 'update',
  p: 'patch',
  d: 'delete',
  D: 'deletecollection',
  i: 'impersonate',
  a: 'approve',
  s: 'sign',
  '*': '*',
};

/**
 * Rules in short: `verbs group/resource,resource` parted by semicolons; several groups are parted by `|`, the core group
 * is empty, and paths stand behind `~`. g get, l list, w watch, c create, u update, p patch, d delete, D deletecollection,
 * i impersonate, a approve, s sign, * all.
 */
export function rulesFrom(text: string): PolicyRule[] {
  return text.split(';').map((part): PolicyRule => {
    const [verbs = '', rest = ''] = part.split(' ');
    const allowed = [...new Set(verbs)].map((verb) => VERBS[verb] as string);
    if (rest.startsWith('~')) return { nonResourceURLs: rest.slice(1).split(','), verbs: allowed };
    const slash = rest.indexOf('/');
    const [resources = '', names] = rest.slice(slash + 1).split('=');
    return {
      apiGroups: rest.slice(0, slash).split('|'),
      resources: resources.split(','),
      ...(names !== undefined && { resourceNames: names.split(',') }),
      verbs: allowed,
    };
  });
}
