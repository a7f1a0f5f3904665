/** The fields that an author wants to see on a card. */
import type { KubernetesObject } from '../model/api/object.ts';
import type { Figure } from '../model/figures/figure.ts';
import { valuesAt } from '../runs/steps/fields.ts';
import { kindNamed } from '../scene/figure/kinds.ts';

/** The values nearest to the top whose paths end like this. */
function found(level: readonly unknown[], path: string): unknown[] {
  const maps = level.filter((one): one is object => typeof one === 'object' && one !== null);
  const values = maps.flatMap((one) => valuesAt(one, path.split('.')));
  return values.length > 0 || maps.length === 0 ? values : found(maps.flatMap(Object.values), path);
}

function written(value: unknown): string {
  if (Array.isArray(value)) return value.map(written).join(', ');
  if (typeof value !== 'object' || value === null) return `${value}`;
  return (
    Object.entries(value)
      .map(([key, inner]) => `${key}=${written(inner)}`)
      .join(', ') || '{}'
  );
}

export function isPart(part: string, { kind, metadata: { name, generateName = '' } }: KubernetesObject): boolean {
  const [word = '', own = name] = part.toLowerCase().split('/');
  const owners = kind === 'Pod' ? [/-$/, /-\w+-$/].map((ending) => generateName.replace(ending, '')) : [];
  return kindNamed(word, [kind]) === kind && [name, ...owners].includes(own);
}

/** Each as "name: value", from long to short. */
export const chosenFields = (
  { fields = {} }: Figure,
  object: KubernetesObject,
  onFound: (part: string, path: string) => void,
): string[][] =>
  Object.entries(fields).flatMap(([part, paths]) =>
    (isPart(part, object) ? paths : []).flatMap((path) => {
      const values = found([object], path);
      if (values.length === 0) return [];
      onFound(part, path);
      const name = path.replace(/^(metadata\.(labels|annotations)|spec|status|data)\./, '');
      const short = /(requests|limits)\.\w+$|[^./]*$/.exec(name)?.[0];
      return [[name, short].map((one) => `${one}: ${written([...new Set(values.map(written))])}`)];
    }),
  );
