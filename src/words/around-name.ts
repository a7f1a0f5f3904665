export type AroundName = readonly [before: string, after: string];

/** The words before and after the name in a message, for code that draws the name in another style. */
export function aroundName(message: (name: string) => string): AroundName {
  const [before = '', after = ''] = message('\0').split('\0');
  return [before.trim(), after.trim()];
}
