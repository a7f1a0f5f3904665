import type { ExpressionWarning, ValidatingAdmissionPolicy } from '../../../../model/api/generated/types.ts';
import { compileCel } from '../../../api/kinds/cel/compile.ts';
import { type CelType, celNames, celTypeOf, DYN } from '../../../api/kinds/cel/types.ts';
import { kinds } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { admissionVariables, withVariables } from '../../../api/kinds/on-demand/expressions.ts';
import { perVersion } from '../../../api/per-version.ts';
import { hasSchema, schemaOf, type TypeSchema } from '../../../api/schema.ts';
import { servedKinds } from '../extensions/served.ts';
import type { ApiServerState } from '../state.ts';

const KINDS_MAX = 10;

/**
 * Each new generation of a policy, with what is wrong with its expressions for the kinds that it names.
 * Source: pkg/controller/validatingadmissionpolicystatus, apiserver/pkg/admission/plugin/policy/validating/typechecking.go
 */
export function checkedPolicies(state: ApiServerState): ValidatingAdmissionPolicy[] {
  const all = state.objects.by('collection', kinds.validatingadmissionpolicies.storage) as ValidatingAdmissionPolicy[];
  return all
    .filter(({ metadata, status }) => (status?.observedGeneration ?? 0) < (metadata.generation ?? 0))
    .map((policy) => {
      const expressionWarnings = warningsOf(policy, servedKinds(state), state.config.version);
      const typeChecking = expressionWarnings.length > 0 ? { expressionWarnings } : {};
      return { ...policy, status: { ...policy.status, observedGeneration: policy.metadata.generation, typeChecking } };
    });
}

function warningsOf(
  { spec }: ValidatingAdmissionPolicy,
  served: readonly Kind[],
  serverVersion: string | undefined,
): ExpressionWarning[] {
  const { matchConstraints, paramKind, validations = [] } = spec;
  const params = served.find(({ apiVersion, kind }) => apiVersion === paramKind?.apiVersion && kind === paramKind.kind);
  const checked = served
    .filter(({ group, version, plural }) =>
      matchConstraints?.resourceRules?.some(
        (rule) =>
          rule.apiGroups?.includes(group) && rule.apiVersions?.includes(version) && rule.resources?.includes(plural),
      ),
    )
    .slice(0, KINDS_MAX)
    .map((kind) => {
      const given = admissionVariables(
        typeOfKind(kind, serverVersion),
        params ? typeOfKind(params, serverVersion) : paramKind && DYN,
      );
      return { kind, variables: withVariables(given, spec.variables) };
    });
  return validations.flatMap((validation, index) =>
    (['expression', 'messageExpression'] as const).flatMap((field) => {
      const expression = validation[field];
      const found = (expression ? checked : []).flatMap(({ kind, variables }) => {
        const compiled = compileCel(expression as string, variables);
        return 'issues' in compiled ? `${kind.group}/${kind.version}, Kind=${kind.kind}: ${compiled.issues}\n` : [];
      });
      return found.length > 0 ? { fieldRef: `spec.validations[${index}].${field}`, warning: found.join('\n') } : [];
    }),
  );
}

export function typeOfKind(
  { custom, openApiSchema = {}, kind, struct = kind }: Kind,
  version: string | undefined,
): CelType {
  if (!custom) return hasSchema(struct, version) ? typeOf({ kind: 'struct', struct }, version) : DYN;
  const fields = new Map(celTypeOf(openApiSchema, true).fields);
  return { name: 'object', fields: fields.set('metadata', typeOf({ kind: 'struct', struct: 'ObjectMeta' }, version)) };
}

const SCALARS: Readonly<Record<string, string>> = {
  string: 'string',
  int32: 'int',
  int64: 'int',
  boolean: 'bool',
  double: 'double',
};
const structsIn = perVersion(() => new Map<string, CelType>());

function typeOf(type: TypeSchema, version: string | undefined): CelType {
  if ('item' in type)
    return {
      name: type.kind,
      inner: typeOf(type.item, version),
      ...(type.kind === 'map' && { key: { name: 'string' } }),
    };
  if (type.kind !== 'struct') return { name: SCALARS[type.kind] ?? 'dyn' };
  const structs = structsIn(version);
  const known = structs.get(type.struct);
  if (known) return known;
  const fields = new Map<string, CelType>();
  const made = { name: 'object', fields };
  // A struct may contain itself.
  structs.set(type.struct, made);
  for (const { name, type: inner } of schemaOf(type.struct, version).fields.values())
    for (const alias of celNames(name)) fields.set(alias, typeOf(inner, version));
  return made;
}
