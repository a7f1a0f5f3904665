import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Pod } from '../../model/api/generated/types.ts';
import type { MessageView } from '../../model/cluster.ts';
import type { Beat } from '../../model/story.ts';
import { beatText } from '../../words/index.ts';
import { COMPONENTS } from '../kit/components.ts';
import { type Direction, direction } from '../session/direction.ts';
import { componentOf } from '../session/keys.ts';
import { mirror } from '../session/mirror.ts';
import { hasNextBeat, hasPreviousBeat, type StoryState, story } from '../session/story.ts';
import { Topics } from '../session/topics.ts';
import { controllerPart } from './controllers.ts';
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

function read(): TellingState {
  const state = story.getState();
  return { told: directed ?? toldIn(state), isTelling: directed !== undefined || state.told !== undefined };
}

let directed = toldBy(direction.getState());

export const telling = createStore<TellingState>(() => ({ told: directed, isTelling: directed !== undefined }));
story.subscribe(() => telling.setState(read()));
direction.subscribe((wanted) => {
  directed = toldBy(wanted);
  telling.setState(read());
  updateRoles();
});

/** A lesson's sentence stands like that of a beat in which nothing flies. */
function toldBy({ says, points = [] }: Direction): Told | undefined {
  if (says === undefined) return undefined;
  const beat = { from: 0, to: 0, actors: points.flatMap(partsNamed), parts: [], objects: [], messages: [] };
  const alone = { place: 1, count: 1, isShown: true, hasNext: false, hasPrevious: false };
  return { ...alone, beat, next: [], lead: says.lead, rest: says.rest ?? '', isDirected: true };
}

function toldIn(state: StoryState): Told | undefined {
  const { story: present, told: place, beat } = state;
  if (present === undefined || place === undefined || beat === undefined) return undefined;
  const { lead, rest } = beatText(beat.fact);
  return {
    beat,
    next: nextOf(present.beats, place.beat),
    lead,
    rest,
    place: place.beat + 1,
    count: present.isWhole ? present.beats.length : undefined,
    isShown: place.isShown,
    hasNext: hasNextBeat(state),
    hasPrevious: hasPreviousBeat(state),
  };
}

export const useTold = (): Told | undefined => useStore(telling, ({ told }) => told);
export const useIsTelling = (): boolean => useStore(telling, ({ isTelling }) => isTelling);

/** A beat of something else may come between. */
const NEAR = 3;
const NOBODY: readonly MessageView[] = [];
let lastNext = { beats: [] as readonly Beat[], place: -1, messages: NOBODY };

/** The same value as long as it is asked for the same beat and no more beats are known. */
function nextOf(beats: readonly Beat[], place: number): readonly MessageView[] {
  if (lastNext.beats === beats && lastNext.place === place) return lastNext.messages;
  const about = new Set(beats[place]!.objects);
  const hears = ({ traffic, objects = [] }: MessageView): boolean =>
    traffic === 'watch' && objects.some((key) => about.has(key));
  const coming = beats.slice(place + 1, place + 1 + NEAR).map(({ messages }) => messages.filter(hears));
  lastNext = { beats, place, messages: coming.find(({ length }) => length > 0) ?? NOBODY };
  return lastNext.messages;
}

/** `acts`: it does what is told. `concerned`: it is done to. Everything else recedes while something is told. */
export type Role = 'acts' | 'concerned';

const topics = new Topics();
const NO_ROLES: ReadonlyMap<string, Role> = new Map();
let roles = NO_ROLES;

telling.subscribe(({ told }, before) => {
  if (told?.beat !== before.told?.beat) updateRoles();
});
// A pod that gets a node concerns that node.
mirror.subscribe('bound', updateRoles);

function updateRoles(): void {
  const { told } = telling.getState();
  const now = told === undefined ? new Map<string, Role>() : rolesIn(told.beat);
  for (const part of direction.getState().points?.flatMap(partsNamed) ?? []) {
    const card = cardUnder(part);
    if (card !== undefined && !now.has(card)) now.set(card, 'concerned');
    now.set(part, 'acts');
  }
  const changed = [...new Set([...roles.keys(), ...now.keys()])].filter((part) => roles.get(part) !== now.get(part));
  if (changed.length === 0) return;
  roles = now;
  for (const part of [...changed, ALL]) topics.changed(part);
  topics.tell();
}

const ALL = 'all';

/** Every part of the beat that is told; the same set until another beat is. */
export const useToldParts = (): ReadonlyMap<string, Role> =>
  useSyncExternalStore(
    (listener) => topics.subscribe(ALL, listener),
    () => roles,
  );

/** What a part of the diagram has to do with the beat that is told. */
export function useRole(part: string): Role | undefined {
  const subscribe = useCallback((listener: () => void) => topics.subscribe(part, listener), [part]);
  return useSyncExternalStore(subscribe, () => roles.get(part));
}

/** The parts of a beat: who acts, whom they talk with, and what it is about. A pod's node is concerned with it. */
export function rolesIn(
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

// A story may have begun before this was loaded.
telling.setState(read());
