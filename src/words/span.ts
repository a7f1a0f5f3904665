/** Milliseconds in one unit, by the symbols that all languages share. */
export function span(ms: unknown): string {
  const value = ms as number;
  if (value < 1000) return `${value} ms`;
  if (value < 120_000) return `${Math.round(value / 100) / 10} s`;
  if (value < 7_200_000) return `${Math.round(value / 6_000) / 10} min`;
  return `${Math.round(value / 360_000) / 10} h`;
}
