/** A name that every file system takes, of these parts. Letters of any script stay. */
export function fileNameOf(parts: readonly string[], extension: string): string {
  const words = parts.map((part) => (part.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-').slice(0, 50)).filter(Boolean);
  return `${words.join('_') || 'homework'}.${extension}`;
}
