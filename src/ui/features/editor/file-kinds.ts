export type FileKind = 'yaml' | 'javascript' | 'json' | 'dockerfile' | 'html' | 'css' | 'python' | 'go' | 'text';

const BY_NAME: readonly (readonly [name: RegExp, kind: FileKind])[] = [
  [/\.ya?ml$/i, 'yaml'],
  [/\.[cm]?js$/i, 'javascript'],
  [/^(Docker|Container)file\b|\.dockerfile$/i, 'dockerfile'],
  [/\.(html?|svg|ejs)$/i, 'html'],
  [/\.css$/i, 'css'],
  [/\.py$/i, 'python'],
  [/\.go$/i, 'go'],
];

/** What the editor takes a file for. A manifest is YAML also if it is written as JSON, or lacks the usual ending. */
export function kindOfFile(path: string, text: string): FileKind {
  const name = path.replace(/.*\//, '');
  if (/\.json$/i.test(name)) return /\b(apiVersion|lesson)"?\s*:/.test(text) ? 'yaml' : 'json';
  const [, kind] = BY_NAME.find(([pattern]) => pattern.test(name)) ?? [];
  return kind ?? (/^(#(?!!).*\n|---\s*\n|\s*\n)*(apiVersion|kind):/.test(text.slice(0, 2_000)) ? 'yaml' : 'text');
}
