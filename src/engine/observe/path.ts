import { kindAt } from '../api/kinds/index.ts';

/** The parts of a REST path. */
export interface PathParts {
  readonly resource: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

/** Splits `/api/v1/namespaces/default/pods/web/status`; undefined for paths outside the resources. */
export function splitPath(path: string): PathParts | undefined {
  const parts = path.split('/').filter((part) => part !== '');
  const version = parts[0] === 'api' ? parts[1] : `${parts[1]}/${parts[2]}`;
  let rest = parts.slice(parts[0] === 'api' ? 2 : 3);
  let namespace = '';
  if (rest[0] === 'namespaces' && rest.length > 2 && !['status', 'finalize'].includes(rest[2] as string)) {
    namespace = rest[1] as string;
    rest = rest.slice(2);
  }
  const [plural, name = '', subresource = ''] = rest;
  if (version === undefined || plural === undefined) return undefined;
  const kind = kindAt(version, plural)?.kind ?? plural;
  return { resource: plural, kind, namespace, name, subresource };
}
