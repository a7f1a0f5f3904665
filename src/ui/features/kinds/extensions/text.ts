import { spoken } from '../../../../words/spoken.ts';

/** What the panels of definitions, custom resources and APIServices say. */
export const TEXT = spoken('kinds/extensions', {
  about: {
    definition:
      'Adds a kind to the API. Its objects are checked against a schema and stored, but nothing acts on them until an operator watches them.',
    custom:
      'A custom resource: an object of a kind that a CustomResourceDefinition has added. It is only a record, unless an operator acts on it.',
    api: 'Hands one API group to a server that runs in the cluster: the API server passes its requests on to a Service.',
  },
  api: 'In the API',
  kind: 'Kind',
  group: 'Group',
  scope: 'Scope',
  versions: 'Versions',
  version: (name: string, isServed: boolean, isStored: boolean) =>
    `${name}${isStored ? ' (in etcd)' : ''}${isServed ? '' : ' (not served)'}`,
  objects: 'Its objects',
  fields: (version: string) => `Fields of spec in ${version}`,
  field: (type: string, isRequired: boolean, fallback?: string) =>
    `${type}${isRequired ? ', required' : ''}${fallback === undefined ? '' : `, default ${fallback}`}`,
  any: 'any',
  content: 'What it says',
  definedBy: 'Defined by',
  servedBy: 'Served by',
  itself: 'the API server itself',
} as const);
