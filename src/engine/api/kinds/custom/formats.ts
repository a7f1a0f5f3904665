import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { itemsOf, JUNCTORS, type Schema, valuesOf } from './schema.ts';

// Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/validation/formats.go

const TEXT_FORMATS = `bsonobjectid uri email hostname ipv4 ipv6 cidr mac uuid uuid3 uuid4 uuid5 isbn isbn10 isbn13
creditcard ssn hexcolor rgbcolor byte password date duration datetime k8sshortname k8slongname`.split(/\s/);
const NUMBER_FORMATS = ['integer int32', 'integer int64', 'number float', 'number double'];

/** The format of a number, or '' if the server does not check it. */
export const numberFormatOf = ({ type, format = '' }: Schema, version: string | undefined): string =>
  NUMBER_FORMATS.includes(`${type} ${format}`) && hasFeature(version, 'CustomResourceNumberFormats') ? format : '';

/** Warns of the formats that the server ignores, unless the definition had them before. */
export function formatWarnings(
  definition: CustomResourceDefinition,
  old?: CustomResourceDefinition,
  version?: string,
): string[] {
  const formatsOf = (one?: CustomResourceDefinition): string[] =>
    one?.spec.versions.flatMap(({ schema }) => unknownFormats(schema?.openAPIV3Schema, version)) ?? [];
  const before = formatsOf(old);
  return [...new Set(formatsOf(definition))]
    .filter((format) => !before.includes(format))
    .map((format) => `unrecognized format ${JSON.stringify(format)}`);
}

function unknownFormats(schema: Schema | undefined, version: string | undefined): string[] {
  if (schema === undefined) return [];
  const { type, format, properties = {} } = schema;
  const alternatives = JUNCTORS.flatMap((name) => schema[name] ?? []);
  const inner = [itemsOf(schema), ...alternatives, schema.not, ...Object.values(properties), valuesOf(schema)];
  const found = inner.flatMap((one) => unknownFormats(one, version));
  if (!format || (type !== 'string' && !hasFeature(version, 'CustomResourceNumberFormats'))) return found;
  const isKnown =
    !type || type === 'string'
      ? TEXT_FORMATS.includes(format.replaceAll('-', ''))
      : numberFormatOf(schema, version) !== '';
  return isKnown ? found : [format, ...found];
}
