import type { KubernetesObject } from '../../../model/api/object.ts';
import { fieldAt } from './fields.ts';
import { kindOf } from './index.ts';
import type { FieldReaders, Kind } from './kind.ts';

export interface FieldTerm {
  readonly field: string;
  readonly value: string;
  readonly isEqual: boolean;
}

const METADATA: FieldReaders<KubernetesObject> = {
  'metadata.name': ({ metadata }) => metadata.name,
  'metadata.namespace': ({ metadata }) => metadata.namespace,
};

/**
 * The terms of a field selector for a kind, or upstream's sentence of what is wrong with it.
 * Source: staging/src/k8s.io/apimachinery/pkg/fields/selector.go
 */
export function parseFieldSelector(
  kind: Kind | undefined,
  text: string,
): { terms: readonly FieldTerm[] } | { error: string } {
  const terms: FieldTerm[] = [];
  for (const part of splitTerms(text)) {
    if (part === '') continue;
    const match = /^([^=!]*)(!=|==|=)(.*)$/s.exec(part);
    if (match === null) return { error: `invalid selector: '${text}'; can't understand '${part}'` };
    const [, field = '', sign, value = ''] = match;
    if (!isSelectable(kind, field)) {
      if (kind?.fields !== undefined) return { error: `field label not supported: ${field}` };
      return { error: `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"` };
    }
    terms.push({ field, value: value.replace(/\\([\\,=])/g, '$1'), isEqual: sign !== '!=' });
  }
  return { terms };
}

function isSelectable(kind: Kind | undefined, field: string): boolean {
  if (kind?.fields === undefined) return Object.hasOwn(METADATA, field);
  if (field === 'metadata.namespace') return kind.namespaced;
  return field === 'metadata.name' || Object.hasOwn(kind.fields, field);
}

/** Whether an object has the fields that the terms ask for. */
export function matchesFields(terms: readonly FieldTerm[], object: KubernetesObject): boolean {
  const own = kindOf(object)?.fields;
  for (const term of terms) {
    const value = (METADATA[term.field] ?? own?.[term.field] ?? fieldAt(...term.field.split('.')))(object);
    if ((String(value ?? '') === term.value) !== term.isEqual) return false;
  }
  return true;
}

/** Commas separate terms, unless a backslash stands before them. */
function splitTerms(text: string): string[] {
  const parts: string[] = [];
  let start = 0;
  for (let index = 0; index < text.length; index++) {
    if (text[index] === '\\') index++;
    else if (text[index] === ',') {
      parts.push(text.slice(start, index));
      start = index + 1;
    }
  }
  parts.push(text.slice(start));
  return parts;
}
