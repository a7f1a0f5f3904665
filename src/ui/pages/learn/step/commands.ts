import { splitKey } from '../../../../model/keys.ts';

/** The line that does something with an object. */
export function commandFor(verb: 'describe' | 'edit', key: string): string {
  const { kind, namespace, name } = splitKey(key);
  const where = namespace === '' || namespace === 'default' ? '' : ` -n ${namespace}`;
  return `kubectl ${verb} ${kind.toLowerCase()} ${name}${where}`;
}
