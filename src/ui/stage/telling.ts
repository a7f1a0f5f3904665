import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { Pod } from '../../model/api/generated/types.ts';
import type { MessageView } from '../../model/cluster.ts';
import type { Beat } from '../../model/story.ts';
import { beatText } from '../../words/index.ts';
import { COMPONENTS } from '../kit/components.ts';
import { controllerPart } from '../kit/controllers.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import { useSession } from '../session/context.ts';
import type { Direction } from '../session/direction.ts';
import { componentOf } from '../session/keys.ts';
import type { Mirror } from '../session/mirror.ts';
import { perSession } from '../session/per-session.ts';
import type { Session } from '../session/session.ts';
import { hasNextBeat, hasPreviousBeat, type StoryState } from '../session/story.ts';
import { Topics } from '../session/topics.ts';
import { cardUnder, partsNamed } from './named-parts.ts';
import { partsFor } from './parts.ts';

/** What the diagram tells just now: one beat, and where in its story that is. */
export interface Told {
  readonly beat: Omit<Beat, 'fact'>;
  /** A lesson says it, and leads on by itself. */
  readonly isDirected?: boolean;
  /** With what it goes on: who hears next of what this beat is about. */
  readonly next: readonly MessageView[];
  readonly lead: string;
  readonly rest: string;
  /** From 1; the count is undefined while the story is still being looked at. */
  readonly place: number;
  readonly count: number | undefined;
  /** All of it has happened. */
  readonly isShown: boolean;
  readonly hasNext: boolean;
  readonly hasPrevious: boolean;
}

interface TellingState {
  /** Undefined before the first beat of a story, and when none is told. */
  readonly told: Told | undefined;
  /** A story is told, though its first beat may still have to come. */
  readonly isTelling: boolean;
}

function read(session: Session): TellingState {
  const cast = castOf(session);
  const state = session.story.getState();
  return {
    told: cast.directed ?? toldIn(session, state),
    isTelling: cast.directed !== undefined || state.told !== undefined,
  };
}

interface Cast {
  directed?: Told;
  lastNext: { beats: readonly Beat[]; place: number; messages: readonly MessageView[] };
  readonly topics: Topics;
  roles: ReadonlyMap<string, Role>;
}

const castOf = perSession(
  (): Cast => ({ lastNext: { beats: [], place: -1, messages: NOBODY }, topics: new Topics(), roles: NO_ROLES }),
  subscribe,
);

function subscribe(session: Session): void {
  session.story.subscribe(() => tellingStore(session).setState(read(session)));
  session.direction.subscribe((wanted) => {
    castOf(session).directed = toldBy(session.mirror, wanted);
    tellingStore(session).setState(read(session));
    updateRoles(session);
  });
  tellingStore(session).subscribe(({ told }, before) => {
    if (told?.beat !== before.told?.beat) updateRoles(session);
  });
  // A pod that gets a node concerns that node.
  session.mirror.subscribe('bound', () => updateRoles(session));
  // A story may have begun before the diagram was first shown.
  castOf(session).directed = toldBy(session.mirror, session.direction.getState());
  tellingStore(session).setState(read(session));
  updateRoles(session);
}

export const tellingStore = perSession(
  () => createImmerStore<TellingState>({ told: undefined, isTelling: false }),
  castOf,
);

/** A lesson's sentence stands like that of a beat in which nothing flies. */
function toldBy(mirror: Mirror, { says, points = [] }: Direction): Told | undefined {
  if (says === undefined) return undefined;
  const beat = {
    from: 0,
    to: 0,
    actors: points.flatMap((name) => partsNamed(mirror, name)),
    parts: [],
    objects: [],
    messages: [],
  };
  const alone = { place: 1, count: 1, isShown: true, hasNext: false, hasPrevious: false };
  return { ...alone, beat, next: [], lead: says.lead, rest: says.rest ?? '', isDirected: true };
}

function toldIn(session: Session, state: StoryState): Told | undefined {
  const { story: present, told: place, beat } = state;
  if (present === undefined || place === undefined || beat === undefined) return undefined;
  const { lead, rest } = beatText(beat.fact);
  return {
    beat,
    next: nextOf(session, present.beats, place.beat),
    lead,
    rest,
    place: place.beat + 1,
    count: present.isWhole ? present.beats.length : undefined,
    isShown: place.isShown,
    hasNext: hasNextBeat(state),
    hasPrevious: hasPreviousBeat(state),
  };
}

export const useTold = (): Told | undefined => {
  const session = useSession();
  return useStore(tellingStore(session), ({ told }) => told);
};
export const useIsTelling = (): boolean => {
  const session = useSession();
  return useStore(tellingStore(session), ({ isTelling }) => isTelling);
};

/** A beat of something else may come between. */
const NEAR = 3;
const NOBODY: readonly MessageView[] = [];

/** The same value as long as it is asked for the same beat and no more beats are known. */
function nextOf(session: Session, beats: readonly Beat[], place: number): readonly MessageView[] {
  const cast = castOf(session);
  if (cast.lastNext.beats === beats && cast.lastNext.place === place) return cast.lastNext.messages;
  const about = new Set(beats[place]!.objects);
  const hears = ({ traffic, objects = [] }: MessageView): boolean =>
    traffic === 'watch' && objects.some((key) => about.has(key));
  const coming = beats.slice(place + 1, place + 1 + NEAR).map(({ messages }) => messages.filter(hears));
  cast.lastNext = { beats, place, messages: coming.find(({ length }) => length > 0) ?? NOBODY };
  return cast.lastNext.messages;
}

/** `acts`: it does what is told. `concerned`: it is done to. Everything else recedes while something is told. */
export type Role = 'acts' | 'concerned';

const NO_ROLES: ReadonlyMap<string, Role> = new Map();

function updateRoles(session: Session): void {
  const cast = castOf(session);
  const { told } = tellingStore(session).getState();
  const now = told === undefined ? new Map<string, Role>() : rolesIn(session.mirror, told.beat);
  for (const part of session.direction.getState().points?.flatMap((name) => partsNamed(session.mirror, name)) ?? []) {
    const card = cardUnder(session.mirror, part);
    if (card !== undefined && !now.has(card)) now.set(card, 'concerned');
    now.set(part, 'acts');
  }
  const changed = [...new Set([...cast.roles.keys(), ...now.keys()])].filter(
    (part) => cast.roles.get(part) !== now.get(part),
  );
  if (changed.length === 0) return;
  cast.roles = now;
  for (const part of [...changed, ALL]) cast.topics.changed(part);
  cast.topics.tell();
}

const ALL = 'all';

/** Every part of the beat that is told; the same set until another beat is. */
export const useToldParts = (): ReadonlyMap<string, Role> => {
  const session = useSession();
  return useSyncExternalStore(
    (listener) => castOf(session).topics.subscribe(ALL, listener),
    () => castOf(session).roles,
  );
};

/** What a part of the diagram has to do with the beat that is told. */
export function useRole(part: string): Role | undefined {
  const session = useSession();
  const subscribe = useCallback(
    (listener: () => void) => castOf(session).topics.subscribe(part, listener),
    [session, part],
  );
  return useSyncExternalStore(subscribe, () => castOf(session).roles.get(part));
}

/** The parts of a beat: who acts, whom they talk with, and what it is about. A pod's node is concerned with it. */
export function rolesIn(
  mirror: Mirror,
  beat: Pick<Beat, 'actors' | 'parts' | 'objects' | 'messages' | 'isOfRequests'>,
): Map<string, Role> {
  const { actors, parts, objects, messages } = beat;
  const found = new Map<string, Role>();
  const concern = (part: string): void => {
    if (!found.has(part)) found.set(part, 'concerned');
  };
  if (beat.isOfRequests) concern('users');
  const isNode = (part: string): boolean => part.startsWith('node/');
  for (const address of actors) for (const part of partsFor(address)) if (!isNode(part)) found.set(part, 'acts');
  for (const address of parts) {
    const isOnNode = COMPONENTS[componentOf(address)]?.isOfNode;
    for (const part of partsFor(address)) if (isOnNode || !isNode(part)) concern(part);
  }
  for (const { actor } of messages) if (actor !== undefined) found.set(controllerPart(actor), 'acts');
  for (const key of objects) {
    if (key.startsWith('Node//')) concern(`node/${key.slice(6)}`);
    else concern(key);
    const node = key.startsWith('Pod/') ? mirror.object<Pod>(key)?.spec?.nodeName : undefined;
    if (node !== undefined) concern(`node/${node}`);
  }
  return found;
}
