/** Data on one line and without quotes, as a message repeats it to its author: `{pods: app=web, count: 0}`. */
export function asWritten(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(asWritten).join(', ')}]`;
  const fields = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return `{${fields.map(([name, inner]) => `${name}: ${asWritten(inner)}`).join(', ')}}`;
}
