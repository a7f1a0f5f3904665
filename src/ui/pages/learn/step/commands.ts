import { splitKey } from '../../../../model/objects/keys.ts';

/** The line that describes an object. */
export function describeCommand(key: string): string {
  const { kind, namespace, name } = splitKey(key);
  const where = namespace === '' || namespace === 'default' ? '' : ` -n ${namespace}`;
  return `kubectl describe ${kind.toLowerCase()} ${name}${where}`;
}
