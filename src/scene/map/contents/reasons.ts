/** A pod's reason is one long word, such as CreateContainerConfigError. Cut at its end, it would lose what it is about. */

/** From the whole reason to the end of it that says the most. Any other text has only its own form. */
export function formsOfReason(reason: string): string[] {
  if (!/^(\p{Lu}\p{Ll}+:?){3,}$/u.test(reason)) return [reason];
  // That it is backing off says less than what has failed.
  const core = reason.replace(/BackOff$/, '');
  const end = core === reason ? '' : '…';
  const words = core.split(/(?=\p{Lu})/u);
  const shorter = words.slice(words.at(-1) === 'Error' ? 1 : 2).map((_, i) => `…${words.slice(i + 1).join('')}${end}`);
  return [...new Set([reason, `${core}${end}`, ...shorter])];
}
