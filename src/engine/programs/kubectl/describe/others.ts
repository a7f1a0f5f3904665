import type { KubernetesObject } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import type { DescribeWriter } from './sheet.ts';

/** Describes a kind that has no describer of its own, by listing all its fields. */
export function describeAnything(sheet: DescribeWriter, object: KubernetesObject): void {
  const { name, namespace = '' } = object.metadata;
  sheet.field('Name', name);
  sheet.field('Namespace', namespace);
  sheet.marks(object.metadata);
  const { metadata: own, ...rest } = object as unknown as Record<string, unknown>;
  const {
    managedFields: _,
    name: __,
    namespace: ___,
    labels: ____,
    annotations: _____,
    ...metadata
  } = own as Record<string, unknown>;
  fields(sheet, { ...rest, metadata }, 0);
}

const ACRONYMS = new Set(['API', 'URL', 'UID', 'GUID']);

/** `Creation Timestamp` for `creationTimestamp`. Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (smartLabelFor) */
function titleOf(key: string, keepsCapitals: boolean): string {
  if (!/^[A-Za-z-]+$/.test(key)) return key;
  const spaced = key.replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ');
  const words = keepsCapitals ? spaced.replace(/(?<=[A-Z]{2}) /g, '') : spaced;
  return words
    .replace(/-+/g, ' $& ')
    .trim()
    .replace(/\S+/g, (word) => {
      const upper = word.toUpperCase();
      if (ACRONYMS.has(upper) || (upper === 'OSB' && !keepsCapitals)) return upper;
      return upper.charAt(0) + (keepsCapitals ? word : word.toLowerCase()).slice(1);
    });
}

function fields(sheet: DescribeWriter, content: Record<string, unknown>, level: number): void {
  for (const key of Object.keys(content).sort()) {
    const value = content[key];
    const name = titleOf(key, hasFeature(sheet.version, 'KubectlDescribeAcronyms'));
    if (typeof value !== 'object' || value === null) sheet.field(name, value ?? '<nil>', level);
    else {
      sheet.line(level, `${name}:`);
      for (const item of Array.isArray(value) ? value : [value])
        if (typeof item === 'object' && item !== null) fields(sheet, item as Record<string, unknown>, level + 1);
        else sheet.line(level + 1, String(item));
    }
  }
}
