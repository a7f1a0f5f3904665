import { goYaml, type YamlOptions } from '../../../model/api/go-yaml.ts';

/** Longer texts are cut: nobody reads them, and the page must stay quick. */
export const MAX_YAML_LINES = 3000;

/** A value as `kubectl get -o yaml` prints it, cut to a length that the inspector can show. */
export function toYaml(value: unknown, options?: YamlOptions): string {
  const text = goYaml(value, options);
  const lines = text.slice(0, -1).split('\n');
  if (lines.length <= MAX_YAML_LINES) return text;
  return `${lines.slice(0, MAX_YAML_LINES).join('\n')}\n# ${lines.length - MAX_YAML_LINES} more lines\n`;
}
