import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { DescribeWriter } from './sheet.ts';

/** Whatever has no form of its own: its fields, under their names in words. */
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

const ACRONYMS = new Set(['API', 'URL', 'UID', 'OSB', 'GUID']);

function fields(sheet: DescribeWriter, content: Record<string, unknown>, level: number): void {
  for (const key of Object.keys(content).sort()) {
    const value = content[key];
    const words = /^[A-Za-z-]+$/.test(key) ? key.split(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/) : [key];
    const title = words
      .map((word) =>
        ACRONYMS.has(word.toUpperCase())
          ? word.toUpperCase()
          : word.charAt(0).toUpperCase() + word.slice(1).toLowerCase(),
      )
      .join(' ');
    const name = words.length === 1 && words[0] === key && !/^[A-Za-z-]+$/.test(key) ? key : title;
    if (typeof value !== 'object' || value === null) sheet.field(name, value ?? '<nil>', level);
    else {
      sheet.line(level, `${name}:`);
      for (const item of Array.isArray(value) ? value : [value])
        if (typeof item === 'object' && item !== null) fields(sheet, item as Record<string, unknown>, level + 1);
        else sheet.line(level + 1, String(item));
    }
  }
}
