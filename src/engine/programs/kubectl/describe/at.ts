/** A field of an object by its path: `spec.strategy.type`; undefined where there is none. */
export function at<Value = string>(object: unknown, path: string): Value | undefined {
  let value = object;
  for (const name of path.split('.')) value = (value as Record<string, unknown> | null | undefined)?.[name];
  return (value ?? undefined) as Value | undefined;
}

export const listAt = <Item = unknown>(object: unknown, path: string): readonly Item[] =>
  at<readonly Item[]>(object, path) ?? [];

export const numberAt = (object: unknown, path: string): number => at<number>(object, path) ?? 0;
