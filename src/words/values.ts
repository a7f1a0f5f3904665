import { listed } from './lists.ts';
import { type Forms, type Names, selectKey } from './names.ts';
import { withoutStop } from './writing.ts';

/** A fact as its message gets it: whoever speaks or is spoken to is named in every form. */
export type Values<Fact> = Fact &
  (Fact extends { who: string } ? Forms<'who'> : unknown) &
  (Fact extends { whom: string } ? Forms<'whom'> : unknown);

/**
 * The message of every fact of a map; it also gets the fact as it was. A message that is missing, or that needs a value which
 * its fact lacks, does not compile.
 */
export type MessagesOf<Facts, Said = string> = {
  readonly [Key in keyof Facts]: (values: Values<Facts[Key]>, fact: Facts[Key]) => Said;
};

/** Fields that choose among the cases of a message. */
const CHOICES = ['because', 'change', 'outcome'];

/** Fields in which the engine has put commas between several names. */
const LISTS = ['containers', 'dropped', 'has', 'modes', 'nodes', 'offered', 'open', 'ports', 'servers', 'split'];

/** Says a fact with its message. */
export function sayWith<Facts, Said>(
  messages: MessagesOf<Facts, Said>,
  fact: { say: keyof Facts },
  names: Names,
): Said {
  const values: Record<string, unknown> = { ...fact };
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'string') continue;
    if (name === 'who' || name === 'whom') Object.assign(values, names.forms(name, [value]));
    else if (name === 'message') values[name] = withoutStop(value);
    else if (LISTS.includes(name)) values[name] = listed(value.split(', '));
    else if (CHOICES.includes(name)) values[name] = selectKey(value);
  }
  return messages[fact.say](values as never, fact as never);
}

/** The message of that name in a group, or the group's `other`. */
export const pick = <Group extends { other: unknown }>(group: Group, name = ''): Group[keyof Group] =>
  group[(Object.hasOwn(group, name) ? name : 'other') as keyof Group];
