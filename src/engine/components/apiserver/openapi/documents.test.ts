import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { kindsServedBy } from '../../../api/kinds/index.ts';
import { loadAllParts } from '../../../parts.ts';
import { openApiDocument } from './documents.ts';

loadAllParts();

type Schemas = Record<string, { required?: string[]; properties?: Record<string, Record<string, unknown>> }>;

const record = new URL('../../../testdata/golden/openapi-schemas-v1.35.json', import.meta.url);
const real: Schemas = JSON.parse(readFileSync(record, 'utf8'));
const MARKS = ['enum', 'format', 'x-kubernetes-patch-merge-key', 'x-kubernetes-list-map-keys'];

const essence = ({ required = [], properties = {} }: Schemas[string]): unknown => [
  required.toSorted(),
  Object.entries(properties).map(([name, field]) => [name, ...MARKS.map((mark) => field[mark])]),
];

it.each(['apps/v1', 'networking.k8s.io/v1', 'policy/v1'])('%s has the names and fields of a real server', (group) => {
  const document = openApiDocument(`/openapi/v3/apis/${group}`, kindsServedBy('1.35')) as {
    components: { schemas: Schemas };
  };
  const schemas = Object.entries(document.components.schemas);
  expect(schemas.length).toBeGreaterThan(5);
  for (const [name, schema] of schemas) expect(essence(schema), name).toEqual(real[name] && essence(real[name]));
});

it.each(['1.35', '1.36', '1.37'])('version 2 defines all that it refers to in %s', (version) => {
  const document = openApiDocument('/openapi/v2', kindsServedBy(version), version) as { definitions: Schemas };
  const names = [...JSON.stringify(document).matchAll(/"\$ref":"([^"]+)"/g)].map(([, to = '']) => to.split('/')[2]);
  expect(new Set(names)).toEqual(new Set(Object.keys(document.definitions)));
});
