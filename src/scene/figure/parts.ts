/** The cards that a word of `show` stands for. */
import type { Pod } from '../../model/api/generated/types.ts';
import { isStrip } from '../../model/figures/size.ts';
import { plainCard } from './card.ts';
import type { Card, FigureContext, FigurePart } from './context.ts';
import { clockCard, counterCard } from './counts.ts';
import { kindNamed, objectsNamed } from './kinds.ts';
import { absentCard, objectCard } from './objects.ts';
import { containerCards, lonePodCard, probeCards } from './one-pod.ts';
import { stepsCard } from './steps.ts';
import { stripCard } from './strips.ts';
import { WORDS } from './text.ts';

const MOST_CARDS = 6;

/** A note goes to the last card of the part that it names, or else to the last card of that name. */
export function partsOf(context: FigureContext): FigurePart[] {
  const parts = context.parts.map((name) => ({ ...partOf(context, name), name }));
  const notes = new Map(
    Object.entries(context.notes).map(([written, says]) => {
      const key = written.toLowerCase();
      const [own, word] = key.split('/').reverse();
      const isMeant = ({ id, object }: Card): boolean =>
        id.split('/').at(-1) === own && (word === undefined || kindNamed(word, [object?.kind ?? '']) === object?.kind);
      const named = parts.flatMap(({ cards }) => cards).findLast(isMeant);
      return [parts.find(({ name }) => name === key)?.cards.at(-1) ?? named, { name: written, says }];
    }),
  );
  // Two parts may name the same object, which is then drawn once.
  const all = parts.flatMap(({ cards }) => cards);
  const isLast = (card: Card): boolean => all.findLast(({ id }) => id === card.id) === card;
  return parts.map((part) => ({
    ...part,
    cards: part.cards.filter(isLast).map((card) => ({ ...card, note: notes.get(card) })),
  }));
}

function partOf(context: FigureContext, part: string): Omit<FigurePart, 'name'> {
  const { sheet, namespace } = context;
  const { state } = sheet;
  const [word = '', wanted] = part.split('/');
  const pod = state.object<Pod>(context.pod ?? '');
  if (part === 'steps') return { cards: [stepsCard(context)] };
  if (isStrip(part)) return { cards: [stripCard(context, part as 'output', pod)] };
  switch (word) {
    case 'counter':
      return { cards: [counterCard(context)] };
    case 'clock':
      return { cards: [clockCard(context)] };
    case 'pod': {
      const own = wanted === undefined ? pod : (objectsNamed(state, namespace, 'Pod', wanted)[0] as Pod | undefined);
      return { cards: [lonePodCard(context, own, part)], isAbsent: wanted !== undefined && own === undefined };
    }
    case 'probes':
      return { cards: probeCards(context, pod) };
    case 'containers':
      return { cards: containerCards(context, pod) };
  }
  const kind = kindNamed(word, state.kinds()) ?? word;
  const objects = objectsNamed(state, namespace, kind, wanted);
  if (objects.length === 0) return { cards: [absentCard(context, part, kind, wanted)], isAbsent: true };
  const shown = objects.length > MOST_CARDS ? objects.slice(0, MOST_CARDS - 1) : objects;
  const label = WORDS.more(objects.length - shown.length);
  const rest = shown === objects ? [] : [plainCard(context, `${part}/more`, { name: label, label })];
  return { cards: [...shown.map((object) => objectCard(context, object)), ...rest] };
}
