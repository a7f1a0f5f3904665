export type Shape = Readonly<Record<string, 'string' | 'number' | 'object'>>;

/** Whether a value that was read from JSON has fields of these types. */
export const has = (value: unknown, shape: Shape = {}): boolean =>
  Object.entries(shape).every(([name, type]) => typeof (Object(value)[name] ?? undefined) === type);
