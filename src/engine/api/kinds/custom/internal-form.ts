import type {
  ValidationRule,
  CustomResourceDefinitionVersion as Version,
} from '../../../../model/api/generated/types.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import { goStructJson } from '../../go-json.ts';
import { deepEqual } from '../../share.ts';
import { Verbatim } from '../../status.ts';
import { fieldOf } from './schema.ts';

/**
 * The fields of Go's structs in their order, as `Name:zero` or `Name:Struct`; `=key` where the key is not the name.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/{types,types_jsonschema}.go
 */
const STRUCTS: Readonly<Record<string, string>> = {
  Version:
    'Name Served:false Storage:false Deprecated:false DeprecationWarning:null Schema:Validation Subresources:Subresources AdditionalPrinterColumns:Column SelectableFields:Selectable',
  Validation: 'OpenAPIV3Schema:Schema',
  Subresources: 'Status:null Scale:Scale',
  Scale: 'SpecReplicasPath StatusReplicasPath LabelSelectorPath:null',
  Column: 'Name Type Format Description Priority:0 JSONPath=jsonPath',
  Selectable: 'JSONPath=jsonPath',
  Rule: 'Rule Message MessageExpression Reason:null FieldPath OptionalOldSelf:null',
  Schema:
    'ID=id Schema=$schema Ref=$ref:null Description Type Nullable:false Format Title Default:null Maximum:null ExclusiveMaximum:false Minimum:null ExclusiveMinimum:false MaxLength:null MinLength:null Pattern MaxItems:null MinItems:null UniqueItems:false MultipleOf:null Enum:null MaxProperties:null MinProperties:null Required:null Items:Items AllOf:Schema OneOf:Schema AnyOf:Schema Not:Schema Properties:Schemas AdditionalProperties:Values PatternProperties:Schemas Dependencies:null AdditionalItems:Values Definitions:Schemas ExternalDocs:null Example:null XPreserveUnknownFields=x-kubernetes-preserve-unknown-fields:null XEmbeddedResource=x-kubernetes-embedded-resource:false XIntOrString=x-kubernetes-int-or-string:false XListMapKeys=x-kubernetes-list-map-keys:null XListType=x-kubernetes-list-type:null XMapType=x-kubernetes-map-type:null XValidations=x-kubernetes-validations:Rule',
};

function internal(struct: string, value: unknown): unknown {
  if (value === undefined || value === null) return null;
  if (Array.isArray(value)) return value.map((item) => internal(struct, item));
  if (struct === 'Items') return { Schema: internal('Schema', value), JSONSchemas: null };
  if (struct === 'Values')
    return { Allows: value !== false, Schema: isFields(value) ? internal('Schema', value) : null };
  if (struct === 'Schemas')
    return Object.fromEntries(
      Object.keys(value)
        .sort()
        .map((name) => [name, internal('Schema', fieldOf(value, name))]),
    );
  const fields = (STRUCTS[struct] as string).split(' ').map((field) => {
    const [names = '', type = '""'] = field.split(':');
    const [name = '', key = name.charAt(0).toLowerCase() + name.slice(1)] = names.split('=');
    return [
      name,
      /^[A-Z]/.test(type) ? internal(type, fieldOf(value, key)) : (fieldOf(value, key) ?? JSON.parse(type)),
    ];
  });
  return Object.fromEntries(fields);
}

/** A rule as a refusal shows it. */
export const shownRule = (rule: ValidationRule): Verbatim => new Verbatim(goStructJson(internal('Rule', rule)));

/** The versions as a refusal shows them: without the parts that all have alike, which the server keeps elsewhere. */
export function shownVersions(versions: readonly Version[]): Verbatim {
  const shared = (['schema', 'subresources', 'additionalPrinterColumns', 'selectableFields'] as const)
    .filter((part) => versions.every((version) => deepEqual(version[part], versions[0]?.[part])))
    .map((part) => [part, null]);
  const shown = versions.map((version) => internal('Version', { ...version, ...Object.fromEntries(shared) }));
  return new Verbatim(goStructJson(shown.length > 0 ? shown : null));
}
