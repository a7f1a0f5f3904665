import { splitKey } from '../../../model/objects/keys.ts';
import { TEXT } from './text.ts';

const ELLIPSIS = /…|\.{2,}/;

/** Pictures show `shop-7c9f5d8b6-q2xkd` as `shop…q2xkd`, `…q2xkd`, `shop-q2xkd` or `shop`. */
function isShortFor(typed: string, name: string): boolean {
  const [head = '', tail] = typed.split(ELLIPSIS);
  if (tail === undefined)
    return name.startsWith(`${typed}-`) || name.endsWith(`-${typed}`) || name.replace(/-\w+(?=-\w+$)/, '') === typed;
  return head + tail !== '' && name.startsWith(head) && name.endsWith(tail);
}

/** Names the pod that a command has not found because its name was shortened. `pods` are keys. */
export function fullNameFor(line: string, output: string, pods: readonly string[]): string | undefined {
  const [, asName, asType] = /pods "([^"]+)" not found|resource type "([^"]+)"/.exec(output) ?? [];
  // A whole word in place of the type could as well mean a Deployment or a Service.
  const typed = asName ?? (asType && ELLIPSIS.test(asType) ? asType : undefined);
  if (typed === undefined) return undefined;
  const wanted = /(?: in namespace "| -n[ =]?| --namespace[ =])([\w-]+)/.exec(`${output} ${line.split(' -- ')[0]}`);
  const names = pods
    .map(splitKey)
    .flatMap(({ namespace, name }) =>
      namespace === (wanted?.[1] ?? 'default') && isShortFor(typed, name) ? name : [],
    );
  const [first] = names;
  return first && (asName ? TEXT.fullName(first, names.length) : TEXT.typeAndName(first));
}
