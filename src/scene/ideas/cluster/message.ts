/** The one message that is shown, and what it says. */
import { componentOf, hostOf } from '../../../model/address.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { MessageView } from '../../../model/frame.ts';
import { isCommand, mainMessages } from '../../../model/main-messages.ts';
import { shortHost } from '../../../model/short-host.ts';
import { hasFactWords, messageLabel } from '../../../words/first-words.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT } from './text.ts';

export interface Shown {
  readonly message: MessageView;
  /** False once the step is over, and its main message rests on its wire. */
  readonly isTravelling: boolean;
}

/** At a fixed speed, a message is shown for so long after it has arrived. */
const LINGERS_MS = 1_500;

export function shownMessage({ state, focus: { step } }: Sheet): Shown | undefined {
  const { now, messages = [] } = state;
  if (step === undefined) {
    const message = messages.slice(-200).findLast(isCommand);
    return message && now - message.dueAt < LINGERS_MS ? { message, isTravelling: true } : undefined;
  }
  const main = mainMessages(step);
  const isTravelling = step.to !== undefined && now < step.to;
  const speaker = componentOf(step.actors[0] ?? '');
  const message = isTravelling
    ? main.findLast(({ sentAt }) => sentAt <= now)
    : (main.findLast((one) => isCommand(one) && componentOf(one.from) === speaker) ?? main.at(-1));
  if (message?.fact?.say !== 'binding-wanted') return message && { message, isTravelling };
  // Bindings overtake each other, and the words must be about a pod that has moved.
  const hasMoved = ({ fact, objects = [] }: MessageView): boolean =>
    fact?.say === 'binding-wanted' &&
    objects.some((key) => key.startsWith('Pod/') && state.object<Pod>(key)?.spec.nodeName !== undefined);
  const moved = hasMoved(message) ? undefined : step.messages.find(hasMoved);
  return moved ? { message: moved, isTravelling: false } : { message, isTravelling };
}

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

/** `step` is the key of the step's fact, which knows more about a change of status than the message does. */
export const wordsOf = (message: MessageView, step: string | undefined): string =>
  plainWords(message, step) ?? (message.fact && hasFactWords() ? messageLabel(message.fact) : message.label);

const CALLS: Readonly<Partial<Record<string, string>>> = TEXT.says.calls;

function plainWords({ fact, from, to }: MessageView, step: string | undefined): string | undefined {
  const { says } = TEXT;
  const [sender, receiver] = [componentOf(from), componentOf(to)];
  switch (fact?.say) {
    case 'binding-wanted':
      return fact.node && says.bind(shortHost(fact.node));
    case 'storing-wanted':
      return says.store(fact.isDeletion);
    case 'called':
      return CALLS[fact.call];
    case 'change-told':
      if (fact.kind === 'EndpointSlice') return says.endpoints;
      if (fact.kind === 'Pod' && fact.change === 'new' && receiver === 'scheduler') return says.needsNode;
      if (fact.kind === 'Pod' && fact.change === 'new' && receiver === 'kubelet') return says.yours;
      return says.news(fact.kind, fact.change);
    case 'object-wanted': {
      const { verb, kind, name, subresource } = fact;
      if (verb === 'delete' || subresource === 'eviction') return says.delete(subresource ? 'Pod' : kind);
      if (verb === 'create' && kind === 'Deployment' && sender === 'kubectl' && name) return says.run(name);
      if (verb === 'create') return says.create(kind, sender === 'kubectl' ? name : undefined);
      if (verb !== 'change' && verb !== 'replace') return undefined;
      if (subresource !== 'status') return subresource === 'scale' ? says.scale : says.change(kind);
      if (kind === 'Node' && step === 'nodes-silent') return says.silent(shortHost(name ?? ''));
      if (kind === 'Pod' && step === 'pods-unready') return says.unready;
      return kind === 'Pod' && step === 'pods-ready' ? says.ready : says.status(kind);
    }
    default:
      return undefined;
  }
}
