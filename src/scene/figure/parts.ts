/** The cards that each word of `show` stands for. */
import type { Pod } from '../../model/api/generated/types.ts';
import { isStrip } from '../../model/figures/size.ts';
import { callBetween } from './calls.ts';
import type { Card, FigureContext, FigurePart } from './context.ts';
import { clockCard, counterCard, usersCard } from './counts.ts';
import { addFrame } from './namespace-frame.ts';
import { absentCard, componentCard, isComponent, kindNamed, objectCard, objectsNamed } from './objects.ts';
import { containerCards, lonePodCard, probeCards } from './one-pod.ts';
import { podCards, zoneCards } from './pods.ts';
import { stripCard } from './strips.ts';

/** Apps that call each other become parts of their own, and so do their Services. The clock stands with the users. */
export function partNames(context: FigureContext): string[] {
  // These cards are not drawn, so their fields must not count as shown.
  const apps = podCards({ ...context, fieldsOf: () => [] });
  const hasCalls =
    apps.every(({ app }) => app) && apps.some((from) => apps.some((to) => callBetween(context, from, to)));
  const names = context.parts.flatMap((name) => {
    if (name === 'clock' && context.parts.includes('users')) return [];
    if (!hasCalls || !/^(pods|services|deployments)$/.test(name)) return name;
    return partOf(context, name).cards.map((card) => `${name}/${nameOf(card)}`);
  });
  return [...new Set(names)];
}

const nameOf = ({ id, app }: Card): string => app?.object.metadata.name ?? id.split('/').at(-1) ?? '';

/** A note goes to the last card of the part that it names, or else to the last card of that name. */
export function partsOf(context: FigureContext, names: readonly string[]): FigurePart[] {
  const parts = names.map((name) => ({ ...partOf(context, name), name }));
  const notes = new Map(
    Object.entries(context.notes).map(([written, note]) => {
      const key = written.toLowerCase();
      const [own, word] = key.split('/').reverse();
      const ofKind = parts.filter(({ name }) => word === undefined || kindOf(name) === kindOf(word));
      const named = ofKind.flatMap(({ cards }) => cards).findLast((card) => nameOf(card) === own);
      return [parts.find(({ name }) => name === key)?.cards.at(-1) ?? named, { name: written, says: note }];
    }),
  );
  return parts.map((part) => ({ ...part, cards: part.cards.map((card) => ({ ...card, note: notes.get(card) })) }));
}

function kindOf(part: string): string {
  const [word = ''] = part.split('/');
  return kindNamed(word) ?? word.replace(/s$/, '');
}

const isInside = ({ namespace }: FigureContext, { name, cards }: FigurePart): boolean =>
  !isComponent(name) &&
  !/^(user|zone|Node|Namespace|PersistentVolume|Cluster\w+|\w+Class)$/.test(kindOf(name)) &&
  cards.every(({ objects }) => objects.every(({ metadata }) => metadata.namespace === namespace));

function partOf(context: FigureContext, part: string): Omit<FigurePart, 'name'> {
  const { sheet, namespace } = context;
  const { state } = sheet;
  const [word = '', wanted] = part.split('/');
  const pod = state.object<Pod>(context.pod ?? '');
  const one = (card: Card, weight: number): Omit<FigurePart, 'name'> => ({ cards: [card], weight });
  if (isStrip(part)) return one(stripCard(context, part as 'output', pod), 1);
  if (isComponent(part)) return one(componentCard(context, part), 190);
  switch (word) {
    case 'users':
      return one(usersCard(context), 150);
    case 'counter':
      return one(counterCard(context), 150);
    case 'clock':
      return one(clockCard(context), 130);
    case 'pods':
      return { cards: podCards(context, wanted), weight: 370 };
    case 'zones': {
      const cards = zoneCards(context);
      return cards.length > 0 ? { cards, weight: 400 } : one(absentCard(context, part, 'Zone'), 300);
    }
    case 'pod':
      return one(
        lonePodCard(context, wanted ? (objectsNamed(state, namespace, 'Pod', wanted)[0] as Pod) : pod, part),
        430,
      );
    case 'probes':
      return { cards: probeCards(context, pod), weight: 430 };
    case 'containers':
      return { cards: containerCards(context, pod), weight: 450 };
  }
  const kind = kindNamed(word, state.kinds()) ?? word;
  const objects = objectsNamed(state, namespace, kind, wanted);
  const isFrame =
    kind === 'Namespace' && wanted === namespace && context.parts.filter((name) => kindOf(name) === kind).length === 1;
  const cards = objects.map((object) => objectCard(context, object));
  return {
    cards: cards.length > 0 ? cards : [absentCard(context, part, kind, wanted)],
    isAbsent: cards.length === 0,
    ...(isFrame && {
      frame: { around: (other) => isInside(context, other), draw: (area) => addFrame(context, objects[0], area) },
    }),
    weight: kind === 'Service' ? 196 : wanted ? 235 : 280,
  };
}
