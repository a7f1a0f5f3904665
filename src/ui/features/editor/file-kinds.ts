export type FileKind = 'yaml' | 'javascript' | 'dockerfile' | 'text';

/** What the editor takes a file for. JSON is YAML too, and so is a manifest without the usual ending. */
export function kindOfFile(path: string, text: string): FileKind {
  const name = path.replace(/.*\//, '');
  if (/\.(ya?ml|json)$/i.test(name)) return 'yaml';
  if (/\.[cm]?js$/i.test(name)) return 'javascript';
  if (/^(Docker|Container)file\b|\.dockerfile$/i.test(name)) return 'dockerfile';
  return /^(#(?!!).*\n|---\s*\n|\s*\n)*(apiVersion|kind):/.test(text.slice(0, 2_000)) ? 'yaml' : 'text';
}
