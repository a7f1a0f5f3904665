/** The lines below a question, each of which says what was found and where. */

import type { Evidence, Place } from '../../model/apps/evidence.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { code, listOf, quoted, TEXT } from './words.ts';

export interface Fact extends Place {
  readonly text: string;
}

/** Places with the same fact share a line, which names at most `most` of them. */
export function linesOf(facts: readonly Fact[], { origins }: Survey, say: Namer, most: number): string[] {
  const nameOf = ({ object, file, line }: Place): string[] => {
    if (file !== undefined) return [code(line ? `${file}:${line}` : file)];
    if (object === undefined) return [];
    const origin = origins?.[object];
    return [`${splitKey(object).kind} ${say.name(object)}${origin ? ` (${code(origin)})` : ''}`];
  };
  return groupsOf(facts, ({ text }) => text).map((same) => {
    const places = [...new Set(same.flatMap(nameOf))];
    return places.length > 0 ? `${listOf(places, most)}: ${same[0].text}` : same[0].text;
  });
}

export function factOf({ say, what, field, instead = '', ...place }: Evidence): Fact {
  const text = TEXT.questions.assumed[say]({
    what: what === undefined ? 'none' : code(what),
    message: quoted(what ?? '').replace(/\.$/, ''),
    field: field === undefined ? 'none' : code(field),
    instead,
  });
  return { ...place, text };
}
