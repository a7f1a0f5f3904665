/** What is being told: the current step of the story, or a lesson's own sentence. */

import { componentOf } from '../../model/machines/address.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { beatText } from '../../words/first-words.ts';
import { componentName } from './components.ts';
import { TEXT } from './diagram-text.ts';

export interface Sentence {
  /** Absent when a lesson speaks, which then also leads on by itself. */
  readonly beat?: Beat;
  readonly lines: readonly Line[];
  /** The components that the lines are about, in the order of their numbers. */
  readonly numbered: readonly string[];
}

export interface Line {
  readonly text: string;
  /** The component that it is about, unless the line before is about the same one. */
  readonly component?: string;
}

/** The parts that can carry a number in the picture. */
const NUMBERED =
  'kubectl etcd scheduler controller-manager cloud-controller-manager kubelet containerd kube-proxy apiserver';

export const sentenceOf = onceForEach(newSentence);

/** A line is about the first of the step's components that it names. The first line is otherwise about whoever acts. */
function newSentence(beat: Beat): Sentence {
  const { lead, rest } = beatText(beat.fact);
  const drawn = (addresses: readonly string[]): string[] =>
    addresses.map(componentOf).filter((component) => NUMBERED.split(' ').includes(component));
  const actors = drawn(beat.actors);
  const all = drawn([...beat.actors, ...beat.parts]);
  const namedIn = (text: string): string | undefined =>
    all
      .map((component) => ({ component, at: text.toLowerCase().indexOf(componentName(component).toLowerCase()) }))
      .filter(({ at }) => at >= 0)
      .sort((one, other) => one.at - other.at)[0]?.component;
  const first = actors.find((actor) => actor === namedIn(lead)) ?? actors[0];
  const second = first === undefined || namedIn(rest) === first ? undefined : namedIn(rest);
  const lines = [
    { text: lead, component: first },
    { text: rest, component: second },
  ].filter(({ text }) => text !== '');
  return { beat, lines, numbered: lines.flatMap(({ component }) => component ?? []) };
}

export const writtenSentence = ({ lead, rest = '' }: { readonly lead: string; readonly rest?: string }): Sentence => ({
  lines: [lead, rest].filter(Boolean).map((text) => ({ text })),
  numbered: [],
});

/** What is said while the time before a step is skipped. */
export const waitText = ({ fact }: { readonly fact: Pick<Beat['fact'], 'say'> }): string =>
  fact.say === 'pods-given-up' ? TEXT.awaitsNode : TEXT.timePasses;

/** Marks the first sentence of a step that has not happened yet. */
export const comingText = (lead: string): string => TEXT.comingUp(lead);
