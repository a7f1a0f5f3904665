import type { ApplyResult } from '../../model/cluster.ts';
import { lineOfField, type YamlDocument } from './yaml.ts';

/** As `resource.Quantity` writes it, with the forms that decode. */
const QUANTITY = /^[-+]?(\d+\.?\d*|\.\d+)(([numkMGTPE]|[KMGTPE]i)?|[eE][-+]?\d+)$/;
/** Where manifests have quantities. */
const QUANTITIES = new Set([
  'requests',
  'limits',
  'capacity',
  'hard',
  'overhead',
  'default',
  'defaultRequest',
  'max',
  'min',
]);

/** The line (in the whole text) of the field that a result complains of; without one, the first of its document. */
export function lineOf({ status, warnings }: ApplyResult, source: YamlDocument | undefined): number {
  const told = /^line (\d+)[,:]/.exec(status?.message ?? warnings?.[0] ?? '')?.[1];
  if (told !== undefined) return Number(told);
  if (source === undefined) return 1;
  const details = status?.details as { readonly causes?: readonly { readonly field?: string }[] } | undefined;
  const message = status?.message ?? warnings?.[0] ?? '';
  const field =
    details?.causes?.[0]?.field ??
    /unknown field "([^"]+)"/.exec(message)?.[1] ??
    wrongType(source.value, message) ??
    (message.includes('quantities must match') ? pathWhere(source.value, isBadQuantity) : undefined);
  return lineOfField(source, field ?? '');
}

/** The decoder's path has no indexes and no keys of maps, so the value is found by its type. */
function wrongType(document: unknown, message: string): string | undefined {
  const [, found = '', field, wanted = ''] =
    /unmarshal (\w+).* Go struct field \w+\.(\S+) of type (\S+)/.exec(message) ?? [];
  const isIt: Test = (item, names, isInList) =>
    (Array.isArray(item) ? 'array' : typeof item).startsWith(found) &&
    (names.join('.') === field
      ? !(isInList && wanted.startsWith('[]'))
      : wanted === 'string' && names.slice(0, -1).join('.') === field);
  return field && (pathWhere(document, isIt) ?? field);
}

const isBadQuantity: Test = (item, names) =>
  QUANTITIES.has(names.at(-2) ?? '') && typeof item === 'string' && !QUANTITY.test(item);

/** `names`: the keys that lead to the item, without the indexes of lists. */
type Test = (item: unknown, names: readonly string[], isInList: boolean) => boolean;

/** The path of the first item that passes the test. */
function pathWhere(value: unknown, test: Test, above: readonly string[] = []): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const isList = Array.isArray(value);
  for (const [key, item] of Object.entries(value)) {
    const names = isList ? above : [...above, key];
    const rest = test(item, names, isList) ? '' : pathWhere(item, test, names);
    if (rest !== undefined) return `[${key}]${rest}`;
  }
  return undefined;
}
