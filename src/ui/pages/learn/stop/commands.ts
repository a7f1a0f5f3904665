import { splitKey } from '../../../../model/objects/keys.ts';
import { namespaceFlagOf, targetOf } from '../../../../model/protocol/command-line.ts';
import { sh } from '../../../../model/text/shell-word.ts';

/** The line that describes an object. */
export function describeCommand(key: string): string {
  const { kind, namespace, name } = splitKey(key);
  // kubectl would take such a name for a flag.
  if (name.startsWith('-')) return sh`kubectl describe ${targetOf({ kind, namespace, name })}`;
  return sh`kubectl describe ${kind.toLowerCase()} ${name} ${namespaceFlagOf(namespace)}`;
}
