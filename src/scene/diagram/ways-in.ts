/** What the Apps view, the diagram and the list of calls all say about an entrance. */
import { type Entrance, FOUND_ENTRANCE } from '../../model/app-map.ts';
import { splitKey } from '../../model/keys.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { WORDS } from './text.ts';

/** Why an entrance is only likely, if it is. */
export function doubtAbout(store: ObjectStore, { how, service }: Entrance): string | undefined {
  if (how !== 'declared') return how === 'guess' ? WORDS.way.guessed : undefined;
  const { namespace, name } = splitKey(service);
  const by = store.get('Service', namespace, name)?.metadata.annotations?.[FOUND_ENTRANCE]?.split('=')[1] ?? '';
  return /^[A-Z]\w+$/.test(by) ? WORDS.way.optional(by) : WORDS.way.forwarded;
}

/** Some ingress controllers need a NodePort, which users do not call themselves. */
export const withoutBackends = (all: readonly Entrance[]): Entrance[] =>
  all.filter(({ how, key }) => how !== 'NodePort' || !all.some((one) => one.how === 'route' && one.service === key));
