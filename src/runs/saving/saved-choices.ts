import { type Choice, choicesUpTo } from '../../engine/cluster.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';

/** A run keeps this many names, nodes and Service addresses even if nothing refers to them. A link has little room. */
const UNMENTIONED_KEPT = 200;
/** These decide how the stage looks, and which pod comes first in a list. */
const VISIBLE = /^(name|node|clusterIP|nodePort) /;
/** A suffix and a node port have five characters, and nobody shortens a UID or a container's ID to fewer. */
const PART = 5;

/** The addresses in a text, and the beginning and the end of each of its words. */
function partsOf(text: string): Set<string> {
  const parts = new Set<string>();
  for (const [word] of text.matchAll(/\b\d{1,3}(?:\.\d{1,3}){3}|[a-z0-9]{5,}/g))
    for (const part of word.includes('.') ? [word] : [word.slice(0, PART), word.slice(-PART)]) parts.add(part);
  return parts;
}

/**
 * The choices that a run has to bring along: those that `text` refers to, the first visible ones, and those that the run
 * itself was loaded with.
 */
export function choicesToSave(last: Choice | undefined, text: string, loaded: SavedChoices = {}): SavedChoices {
  const all = choicesUpTo(last);
  const parts = partsOf(text);
  const isNode = ({ key }: Choice): boolean => key.startsWith('node ');
  const isMentioned = (choice: Choice): boolean =>
    isNode(choice)
      ? parts.has(choice.key.slice(-PART))
      : parts.has(choice.value.includes('.') ? choice.value : choice.value.slice(0, PART));
  const visible = new Set<Choice>();
  for (const choice of all)
    if (visible.size < UNMENTIONED_KEPT && choice.at >= 0 && VISIBLE.test(choice.key)) visible.add(choice);
  // A saved value is reserved during the replay, so everything else that once had the same value is saved too.
  for (const choice of visible) if (!isNode(choice)) parts.add(choice.value);
  // The key of an address or a UID contains the name of its pod, and that name is a choice itself.
  for (const { key } of all.filter(isMentioned))
    if (!key.startsWith('name ')) for (const part of key.split(' ').slice(1)) parts.add(part.slice(-PART));

  const saved: Record<string, Record<number, string>> = { ...loaded };
  const wanted = new Set(all.filter((choice) => visible.has(choice) || isMentioned(choice)));
  // A large cluster has made hundreds of thousands of choices, so only the keys that are saved are counted.
  const counts = new Map([...wanted].map(({ key }) => [key, 0]));
  for (const choice of all) {
    const { key, value } = choice;
    const index = counts.get(key);
    if (index === undefined) continue;
    counts.set(key, index + 1);
    if (!wanted.has(choice)) continue;
    if (saved[key] === undefined || saved[key] === loaded[key]) saved[key] = { ...loaded[key] };
    saved[key][index] = value;
  }
  return saved;
}
