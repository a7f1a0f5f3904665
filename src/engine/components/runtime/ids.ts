import { hexText } from '../../../model/api/names.ts';
import { joined } from '../../api/share.ts';
import { chooseUnique } from '../../kernel/choices.ts';
import type { Env } from '../../kernel/types.ts';

/** An id of 64 hexadecimal digits, as containers and sandboxes have. */
export function newId(env: Env): string {
  const words: number[] = [];
  for (let i = 0; i < 8; i++) words.push((env.random() * 2 ** 32) | 0);
  return hexText(words);
}

/** The same for something that a user can name to crictl: a pod's sandbox, or one of its containers. */
export function chosenId(
  env: Env,
  { namespace, name }: { namespace: string; name: string },
  container?: string,
): string {
  const key = joined('id ', namespace, '/', name, container === undefined ? '' : ` ${container}`);
  return chooseUnique(env, key, newId(env), () => newId(env));
}
