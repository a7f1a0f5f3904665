/** Everything that the search box finds. */

import english from '../../../../languages/en/search.json';
import lessons from '../../../../lessons/course/course.ts?titles';
import { phrase } from '../../../../lessons/format/overlay.ts';
import { isSystemKey, keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { search } from '../../../../model/objects/search.ts';
import { IDEAS } from '../../../../model/view-addresses.ts';
import { catalogue } from '../../../../words/catalogue.ts';
import { faultWords } from '../../../../words/index.ts';
import { unbreakable } from '../../../../words/writing.ts';
import { ACTIONS } from '../../../features/actions/actions.ts';
import { addItems } from '../../../features/free-play/add-items.ts';
import { openPicture } from '../../../features/pictures/open.ts';
import { choiceOf } from '../../../features/selection/choice.ts';
import { CONTROL_PLANE, waysToStop } from '../../../features/selection/stopping.ts';
import { choicesFor } from '../../../features/selection/table.ts';
import { ownWorkloads } from '../../../features/selection/workloads.ts';
import { TEXT as FREE_PLAY } from '../../../kit/free-play-text.ts';
import { QUESTIONS } from '../../../kit/picture-text.ts';
import type { Session } from '../../../session/session.ts';
import { openBreak, openView, selectObject } from '../../../session/view.ts';
import { VIEW_TITLES } from '../../../stage/Diagram.tsx';
import { showItems } from '../bars/menus.ts';

export const TEXT = catalogue('search', english);

export interface Entry {
  readonly id: string;
  readonly group: keyof typeof TEXT.groups;
  readonly label: string;
  readonly hint?: string;
  run(): void;
}

/** So many of each group are listed, so that one group cannot push the others out of sight. */
const MOST_IN_GROUP = 8;
/** The actions of so many objects of each kind are searched, beginning with those that the query names. */
const MOST_TARGETS = 8;

/** In Chinese, a word may begin at any character. */
const hasWordWith = (label: string, start: string): boolean =>
  unbreakable(label).some((_, i, pieces) => pieces.slice(i).join('').startsWith(start));

/** Without a query it lists the close-ups. A query with `=` is a label selector, and finds only objects. */
export function find(
  session: Session,
  query: string,
  faultKinds: readonly string[],
): { entries: Entry[]; error?: string } {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return { entries: closeUps(session) };
  const found = search(session.mirror, query);
  if ('error' in found) return { entries: [], error: found.error };
  const matches = ({ id, label, hint }: Entry): boolean =>
    words.every((word) => `${id} ${label} ${hint ?? ''}`.toLowerCase().includes(word));
  const allActions = [...actions(session), ...actionsOnObjects(session, words)];
  const others = [allActions, faults(session, faultKinds), closeUps(session), courses()].map((all) =>
    all.filter(matches),
  );
  const groups = [found.keys.slice(0, MOST_IN_GROUP).map((key) => objectEntry(session, key)), ...others];
  const isNamed = (all: readonly Entry[]): number =>
    Number(all.some(({ label, group }) => group !== 'lessons' && hasWordWith(label.toLowerCase(), words[0] ?? '')));
  return {
    entries: groups.sort((one, other) => isNamed(other) - isNamed(one)).flatMap((all) => all.slice(0, MOST_IN_GROUP)),
  };
}

function objectEntry(session: Session, key: string): Entry {
  const { kind, namespace, name } = splitKey(key);
  const run = (): void => {
    // What the reader has folded or panned away may hide it.
    session.view.setState(({ choices: { layers } }) => ({ choices: layers === undefined ? {} : { layers } }));
    session.camera.setState({}, true);
    selectObject(session, key);
  };
  return { id: key, group: 'objects', label: `${kind} ${name}`, hint: namespace, run };
}

function actions(session: Session): Entry[] {
  const { selection, presenting } = session.view.getState();
  const general = ACTIONS.filter((one) => one.id !== 'search' && !one.needsTarget && one.enabled(session, selection));
  return [
    ...(selection === null ? [] : choicesFor(session, selection)).map(({ id, label, line, run }) => ({
      id: `selection ${id}`,
      label,
      hint: line,
      run,
    })),
    ...(presenting ? CONTROL_PLANE.flatMap((component) => waysToStop(session.mirror, component)) : []).map((offer) =>
      choiceOf(session, offer),
    ),
    ...addItems(session)
      .filter(({ disabled }) => !disabled)
      .map(({ id, label, hint, run }) => ({ id: `add ${id}`, label: FREE_PLAY.add.named(label), hint, run })),
    ...showItems(session)
      .filter(({ keyHint }) => keyHint === undefined)
      .map(({ id, label, group, run }) => ({ id: `show ${id}`, label, hint: group, run })),
    ...general.map(({ id, label, keys, run }) => ({ id, label, hint: keys?.[0], run: () => run(session, selection) })),
  ].map((entry) => ({ ...entry, group: 'actions' }));
}

/** What a node, a workload or a Service would offer if it were selected. A name alone finds none of these. */
function actionsOnObjects(session: Session, words: readonly string[]): Entry[] {
  const { mirror, view } = session;
  const { selection } = view.getState();
  const hitsIn = (text: string): number => words.filter((word) => text.toLowerCase().includes(word)).length;
  const kinds = [
    ownWorkloads(mirror).map(keyIn),
    mirror.keysOfKind('Node'),
    mirror.keysOfKind('Service').filter((key) => !isSystemKey(key)),
  ];
  return kinds
    .flatMap((keys) => [...keys].sort((one, other) => hitsIn(other) - hitsIn(one)).slice(0, MOST_TARGETS))
    .filter((key) => selection?.type !== 'object' || selection.key !== key)
    .flatMap((key) => {
      const { kind, name } = splitKey(key);
      return choicesFor(session, { type: 'object', key })
        .filter(
          ({ id, label, group }) =>
            group !== 'connect' && group !== 'look' && hitsIn(`${key} ${id} ${label}`) > hitsIn(key),
        )
        .map(
          ({ id, label, run }): Entry => ({
            id: `${key} ${id}`,
            group: 'actions',
            label,
            hint: `${kind} ${name}`,
            run,
          }),
        );
    });
}

/** A stop's headline speaks of its own picture, so another one is shown in a detour. */
async function outsideStop(session: Session, open: () => void): Promise<void> {
  if (session.view.getState().presenting) {
    const { beginDetour } = await import('../../../lessons/player/detour.ts');
    await beginDetour(session);
  }
  open();
}

const faults = (session: Session, kinds: readonly string[]): Entry[] =>
  kinds.map((id) => ({ id, group: 'faults', label: faultWords(id).title, run: () => openBreak(session, null, id) }));

function closeUps(session: Session): Entry[] {
  const views = Object.entries(VIEW_TITLES).filter(([id]) => id !== 'machines' && id !== 'architecture');
  return [
    ...views.map(([id, label]) => ({ id, label, run: () => openView(session, id) })),
    ...IDEAS.map((idea) => ({
      id: `idea/${idea}`,
      label: QUESTIONS.titles[idea],
      hint: QUESTIONS.questions[idea],
      run: () => openPicture(session, `idea/${idea}`),
    })),
    {
      id: 'operator',
      label: QUESTIONS.operator,
      run: () => void import('../../../features/pictures/own-operator.ts').then((own) => own.openOperator(session)),
    },
  ].map((entry) => ({ ...entry, group: 'closeUps', run: () => void outsideStop(session, entry.run) }));
}

const courses = (): Entry[] =>
  lessons.map(({ id, title, tagline }) => ({
    id: `learn/${id}`,
    group: 'lessons',
    label: phrase(title),
    hint: tagline && phrase(tagline),
    run: () => location.assign(`learn/${id}.html`),
  }));
