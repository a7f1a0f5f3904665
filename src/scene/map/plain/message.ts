/** The one message that is shown, and what it says. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { componentOf, hostOf, isNodeAgent } from '../../../model/machines/address.ts';
import { LAPTOP } from '../../../model/machines/links.ts';
import type { MessageView } from '../../../model/protocol/frame.ts';
import { isCommand, mainMessages } from '../../../model/protocol/main-messages.ts';
import { hasFactWords, messageLabel } from '../../../words/first-words.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { PLAIN } from './text.ts';

export interface Shown {
  readonly message: MessageView;
  /** False once the step is over, and its main message rests on its wire. */
  readonly isTravelling: boolean;
}

/** At a fixed speed, a message is shown for so long after it has arrived. */
const LINGERS_MS = 1_500;

export function shownMessage({ state, focus: { step, commandsFrom = -1 } }: Sheet): Shown | undefined {
  const { now, messages = [] } = state;
  if (step === undefined) {
    const message = messages.slice(-200).findLast(isCommand);
    const isRecent = message !== undefined && message.sentAt > commandsFrom && now - message.dueAt < LINGERS_MS;
    return isRecent ? { message, isTravelling: true } : undefined;
  }
  const main = mainMessages(step);
  const isTravelling = step.to !== undefined && now < step.to;
  const speaker = componentOf(step.actors[0] ?? '');
  const message = isTravelling
    ? main.findLast(({ sentAt }) => sentAt <= now)
    : (main.findLast((one) => isCommand(one) && componentOf(one.from) === speaker) ?? main.at(-1));
  return message && { message, isTravelling };
}

export const staysOnNode = ({ from, to }: MessageView): boolean =>
  isNodeAgent(from) && hostOf(from) === hostOf(to) && componentOf(to) !== 'apiserver';

/** Whether the pod's kubelet has sent the report that this step is about. */
export const reportsReady = ({ state, focus: { step } }: Sheet, pod: Pod): boolean =>
  step?.fact?.say === 'pods-ready' &&
  mainMessages(step).some(
    ({ fact, from, sentAt }) =>
      sentAt <= state.now &&
      hostOf(from) === pod.spec.nodeName &&
      fact?.say === 'object-wanted' &&
      fact.subresource === 'status' &&
      fact.name === pod.metadata.name,
  );

/** The nodes that a step's messages go to or come from. */
export const hostsOf = ({ focus: { step } }: Sheet): string[] =>
  step === undefined ? [] : mainMessages(step).flatMap(({ from, to }) => [hostOf(from), hostOf(to)]);

/** Whether the trail has a card for what it asks. */
export const isOnCard = ({ fact, from }: MessageView): boolean =>
  hostOf(from) === LAPTOP ||
  fact?.say === 'binding-wanted' ||
  (fact?.say === 'object-wanted' && /^(Pod|Node|EndpointSlice|ReplicaSet|Deployment)$/.test(fact.kind));

const CALLS: Readonly<Partial<Record<string, string>>> = PLAIN.calls;

export const wordsOf = ({ fact, label }: MessageView): string =>
  (fact?.say === 'called' && CALLS[fact.call]) || (fact && hasFactWords() ? messageLabel(fact) : label);
