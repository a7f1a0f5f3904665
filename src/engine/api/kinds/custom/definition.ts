import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import { part } from '../../../kernel/parts.ts';
import { fill, mapField, mapShared } from '../../share.ts';
import { type Cell, CREATED_AT } from '../columns.ts';
import { kind, subresource } from '../kind.ts';
import type { validateDefinition } from './definition-checks.ts';
import type { formatWarnings } from './formats.ts';
import type { kindsOfDefinition } from './kind.ts';
import { isEstablished } from './resources.ts';
import { decoded } from './schema.ts';

const validate: typeof validateDefinition = (...given) => part('custom-resources').validateDefinition(...given);

export const customResourceDefinition = kind<CustomResourceDefinition>(
  'apiextensions.k8s.io/v1',
  'CustomResourceDefinition',
  {
    namespaced: false,
    folder: 'apiextensions.k8s.io/customresourcedefinitions',
    shortNames: ['crd', 'crds'],
    categories: ['api-extensions'],
    subresources: [subresource('status', 'CustomResourceDefinition')],
    isSeldom: true,
    hasGeneration: true,
    needsVersion: true,
    defaults,
    finish: withStoredVersion,
    warnings: (...given) => part('custom-resources').formatWarnings(...given),
    checks: { create: validate, update: validate },
    columns: {
      ...CREATED_AT,
      newer: {
        feature: 'DefinitionColumns',
        names: 'Name,Scope,Versions,Created At:d,Group*,Kind*,ShortNames*,Established:b*',
        cells,
      },
    },
  },
);

/** Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/defaults.go */
function defaults(definition: CustomResourceDefinition): CustomResourceDefinition {
  const { spec } = definition;
  const { kind: name } = spec.names;
  const names = name ? fill(spec.names, { singular: name.toLowerCase(), listKind: `${name}List` }) : spec.names;
  const versions = mapShared(spec.versions, (version) =>
    mapField(version, 'schema', (schema) => mapField(schema, 'openAPIV3Schema', decoded)),
  );
  return { ...definition, spec: { conversion: { strategy: 'None' }, ...spec, names, versions } };
}

/** Source: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/tableconvertor */
function cells(definition: CustomResourceDefinition): Cell[] {
  const { metadata, spec } = definition;
  const served = spec.versions
    .filter((one) => one.served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name));
  return [
    metadata.name,
    spec.scope,
    served.sort().join(),
    metadata.creationTimestamp ?? '',
    spec.group,
    spec.names.kind,
    spec.names.shortNames?.join() ?? '',
    isEstablished(definition),
  ];
}

/** Objects in etcd may be of every version that ever was the one for storage. */
function withStoredVersion(definition: CustomResourceDefinition): CustomResourceDefinition {
  const { spec, status } = definition;
  const present = spec.versions.find(({ storage }) => storage)?.name;
  if (present === undefined || status?.storedVersions?.includes(present)) return definition;
  return { ...definition, status: { ...status, storedVersions: [...(status?.storedVersions ?? []), present] } };
}

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'custom-resources': {
      formatWarnings: typeof formatWarnings;
      validateDefinition: typeof validateDefinition;
      kindsOfDefinition: typeof kindsOfDefinition;
    };
  }
}
