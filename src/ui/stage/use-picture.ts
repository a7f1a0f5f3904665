import { useMemo } from 'react';
import { useStore } from 'zustand';
import { isSystemPodKey } from '../../model/pod-names.ts';
import { CONTROLLERS } from '../kit/controllers.ts';
import { useSession } from '../session/context.ts';
import { shownOf } from '../session/processes.ts';
import { useMirror, useView } from '../session/selectors.ts';
import { mainUsers } from '../session/users.ts';
import { type Composition, compose } from './composition.ts';
import type { Rect } from './geometry.ts';
import { arrange, type Size } from './layout/arrange.ts';
import { excerpt } from './layout/excerpt.ts';
import type { Layout } from './layout/types.ts';
import { measureText } from './measure-text.ts';
import { cardUnder, partsNamed } from './named-parts.ts';
import { isShownBy } from './parts.ts';
import { placeBetween } from './sentence.ts';
import { type Structure, structureId, structureOf } from './structure.ts';
import { type Told, useIsTelling, useTold, useToldParts } from './telling.ts';
import { TEXT } from './text.ts';
import { useShowsWhole } from './whole.ts';

/** In a lower view only the parts of the beat are drawn. */
const EXCERPT_HEIGHT = 470;

interface Picture {
  readonly structure: Structure;
  readonly layout: Layout;
  readonly told: Told | undefined;
  /** How that is drawn. */
  readonly composition: Composition | undefined;
  /** Where the sentence stands; undefined when there is none in the diagram. */
  readonly words: Rect | undefined;
}

/**
 * Where everything is, for a view of this size: it depends on what there is and on what is told, never on how things are.
 * `says`: what is put in words, the story alone or also that there is none yet.
 */
export function usePicture(room: Size, isPhone: boolean, says: 'all' | 'story' | 'nothing'): Picture {
  const structure = useStructure();
  const told = useTold();
  const isTelling = useIsTelling();
  const isIdle = useIsIdle() && !isTelling && says === 'all';
  const isSmall = told !== undefined && (isPhone || room.height < EXCERPT_HEIGHT);
  const isWhole = useShowsWhole() && isSmall;
  const only = useOnly(structure, isSmall && !isWhole);
  const hasSentence = !isPhone && !isWhole && says !== 'nothing' && (isTelling || isIdle);
  const insides = useView(({ selection }) => selection !== null && PLANES.some((part) => isShownBy(part, selection)));
  const side = told?.beat.isOfRequests ? 'below' : 'above';
  const layout = useMemo(
    () =>
      only === undefined
        ? arrange(structure, room, { sentence: hasSentence ? side : undefined, insides })
        : excerpt(structure, room, only, hasSentence),
    [structure, room, hasSentence, side, insides, only],
  );
  const composition = useComposition(layout, told, hasSentence);
  const idle = useMemo(() => (isIdle && hasSentence ? idleWords(layout) : undefined), [layout, isIdle, hasSentence]);
  const words = composition === undefined ? idle : composition.words;
  return useMemo(
    () => ({ structure, layout, told, composition, words }),
    [structure, layout, told, composition, words],
  );
}

/** The parts that are drawn when not all are: those that a lesson asks for, or in a small view those of the beat. */
function useOnly(structure: Structure, followsBeat: boolean): ReadonlySet<string> | undefined {
  const session = useSession();
  const asked = useStore(session.direction, ({ only }) => only);
  const roles = useToldParts();
  const ofBeat = followsBeat && asked === undefined && roles.size > 0 ? roles : undefined;
  return useMemo(() => {
    const server = shownOf(session.mirror, partsNamed(session.mirror, 'apiserver').slice(1))?.address ?? '';
    if (asked === undefined) return ofBeat && new Set([...ofBeat.keys(), server]);
    const band = structure.etcd.length > 1 && asked.includes('etcd') ? ['quorum'] : [];
    return new Set([
      server,
      ...band,
      ...asked
        .flatMap((name) => partsNamed(session.mirror, name))
        .flatMap((part) => [part, cardUnder(session.mirror, part) ?? part]),
    ]);
  }, [session, asked, ofBeat, structure]);
}

const PLANES = ['etcd', 'scheduler', 'controller-manager', 'cloud', ...CONTROLLERS.map(({ part }) => part)];

/** The same value as long as the structure is equal. */
function useStructure(): Structure {
  const { mirror } = useSession();
  useMirror('machines', () => mirror.machineNames());
  useMirror('components', () => mirror.addresses());
  useMirror('kind:Service', () => mirror.keysOfKind('Service'));
  useMirror('users', () => `${mainUsers(mirror.users)?.service} ${mainUsers(mirror.users)?.entry}`);
  const id = structureId(structureOf(mirror));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the id stands for the structure.
  return useMemo(() => structureOf(mirror), [mirror, id]);
}

/** Whether nothing runs but the cluster itself. */
const useIsIdle = (): boolean => {
  const { mirror } = useSession();
  return useMirror('kind:Pod', () => mirror.keysOfKind('Pod').every(isSystemPodKey));
};

/** The same value as long as the same beat is told: only how far it has come changes. */
function useComposition(layout: Layout, told: Told | undefined, hasSentence: boolean): Composition | undefined {
  const { mirror } = useSession();
  const { beat, next } = told ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: the beat and what comes after it stand for what is told.
  return useMemo(
    () => (told === undefined ? undefined : compose(mirror, layout, told, hasSentence, measureText)),
    [mirror, layout, beat, next, hasSentence],
  );
}

/** Before anybody has asked for anything, the gutter says so: between two lines that are at rest. */
function idleWords(layout: Layout): Rect | undefined {
  const first = layout.machines.find(({ role }) => role === 'worker');
  if (first === undefined) return undefined;
  const lines = layout.edges.filter(({ isHidden }) => isHidden !== true);
  const said = { lead: TEXT.idleLead, rest: TEXT.idleRest, beside: [`machine@${first.name}`] };
  return placeBetween(layout, said, lines, measureText) ?? placeBetween(layout, said, [], measureText);
}
