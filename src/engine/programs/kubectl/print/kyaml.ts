/** An object in KYAML: YAML with braces, in which every text has quotes. Source: sigs.k8s.io/yaml/kyaml */
export const kyaml = (value: unknown): string => `${written(value, '')}\n`;

const PLAIN_KEY = /^[A-Za-z_][\w./-]*$/;
const WORDS = /^(y|yes|n|no|on|off|true|false|null)$/i;

function written(value: unknown, margin: string): string {
  const inner = `${margin}  `;
  if (Array.isArray(value)) {
    if (value.length === 0) return '[]';
    // A list of objects needs no lines of its own.
    if (value.every((item) => typeof item === 'object' && item !== null))
      return `[${value.map((item) => written(item, margin)).join(', ')}]`;
    return `[\n${value.map((item) => `${inner}${written(item, inner)},\n`).join('')}${margin}]`;
  }
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  if (fields.length === 0) return '{}';
  const keyText = (key: string): string => (PLAIN_KEY.test(key) && !WORDS.test(key) ? key : JSON.stringify(key));
  return `{\n${fields.map(([key, field]) => `${inner}${keyText(key)}: ${written(field, inner)},\n`).join('')}${margin}}`;
}
