/** Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch/json_patch.go, gopkg.in/evanphx/json-patch.v4 */
import { find } from '../../../../api/kinds/cel/values.ts';
import { applyJsonPatch, JsonPatchError, valueAtPointer } from '../../../../api/patch/json-patch.ts';
import { deepEqual } from '../../../../api/share.ts';
import { internalError } from '../../../../api/status.ts';
import { Interruption } from '../journal.ts';
import { checkTypeNames, jsonOf, MutationError, typeNameOf } from './results.ts';

interface Operation {
  readonly op: string;
  readonly path: string;
  readonly from: string;
  readonly value: unknown;
}

const PANIC =
  "Orrery: kube-apiserver v1.36.3 panics when a JSONPatch's value is a list of Object initializers. Use maps, or add the items one by one.";

/** Applies the result of an expression. If a `test` fails, the object stays as it is. Throws a `MutationError`. */
export function withJsonPatch(object: unknown, result: unknown): unknown {
  if (!Array.isArray(result) || result.some((item) => typeNameOf(item) !== 'JSONPatch'))
    throw new MutationError('type mismatch: JSONPatchType.expression should evaluate to array of JSONPatch');
  let document = object;
  for (const operation of result.map(operationOf)) {
    const { op, path, value } = operation;
    if (!/^(add|remove|replace|move|copy|test)$/.test(op))
      throw new MutationError(`JSON Patch: Unexpected kind: ${op}`);
    const missing = missingParent(document, operation);
    if (missing) throw new MutationError(`JSON Patch: ${op} operation does not apply: ${missing}: missing value`);
    if (op !== 'test') document = applied(document, operation);
    else if (!deepEqual(valueAtPointer(document, path) ?? null, value)) return object;
  }
  return document;
}

function operationOf(item: unknown): Operation {
  const value = find(item, 'value') ?? null;
  checkTypeNames(value);
  if (Array.isArray(value) && value.some(typeNameOf)) throw new Interruption({ status: internalError(PANIC) });
  const text = (name: string): string => String(find(item, name) ?? '');
  return { op: text('op'), path: text('path'), from: text('from'), value: jsonOf(value) };
}

function parentAt(document: unknown, path: string): object | null {
  const parent = path.startsWith('/') && valueAtPointer(document, path.slice(0, path.lastIndexOf('/')));
  return typeof parent === 'object' ? parent : null;
}

function missingParent(document: unknown, { op, path, from }: Operation): string | undefined {
  const hasSource = op === 'move' || op === 'copy';
  if (hasSource && !parentAt(document, from)) return `doc is missing from path: ${from}`;
  if (parentAt(document, path) || (path === '' && (op === 'replace' || op === 'test'))) return undefined;
  if (hasSource) return `doc is missing destination path: ${path}`;
  if (op === 'test') return `is missing path: ${path}`;
  return `doc is missing path: ${op === 'replace' ? path : `"${path}"`}`;
}

function applied(document: unknown, operation: Operation): unknown {
  const { op, path } = operation;
  // Unlike RFC 6902, the library replaces a key that does not exist.
  const isAdded = op === 'replace' && !Array.isArray(parentAt(document, path));
  try {
    return applyJsonPatch(document, [isAdded ? { ...operation, op: 'add' } : operation]);
  } catch (error) {
    if (!(error instanceof JsonPatchError)) throw error;
    const [problem, key] = error.message.split(': ');
    const why =
      problem === 'invalid index'
        ? `Unable to access invalid index: ${key}: invalid index referenced`
        : `Unable to remove nonexistent key: ${key}: missing value`;
    throw new MutationError(`JSON Patch: error in ${op} for path: '${op === 'move' ? key : path}': ${why}`);
  }
}
