/** The few messages of a step that are worth following one at a time. */

import { componentOf, hostOf, isNodeAgent } from '../machines/address.ts';
import { onceForEach } from '../once-for-each.ts';
import type { MessageView } from '../state/frame.ts';
import type { Beat } from './story.ts';

type Told = Pick<Beat, 'actors' | 'messages'> & Partial<Pick<Beat, 'from' | 'to'>>;

const MOST = 4;
const CALLS = /^(pullImage|startContainer|stopContainer|iptablesRestore)$/;

/** Whether a message changes something, as opposed to reading, answering or reporting a heartbeat. */
export function isCommand({ fact }: MessageView): boolean {
  switch (fact?.say) {
    case 'object-wanted':
      return !/^(watch|list|read)$/.test(fact.verb) && fact.kind !== 'Event' && fact.kind !== 'Lease';
    case 'called':
      return CALLS.test(fact.call);
    case 'cloud-asked':
      return !/^(Get|List)/.test(fact.action);
    default:
      return fact?.say === 'binding-wanted';
  }
}

/**
 * What the step's actors ask for, each after the news that made it act, and then the write to etcd. Each is sent after the
 * one before has arrived, and only the first may be older than the step.
 */
export const mainMessages = onceForEach(choose);

function choose({ actors, messages, from = 0, to = Number.POSITIVE_INFINITY }: Told): readonly MessageView[] {
  const usable = onWorkers(messages).filter(({ sentAt }) => sentAt <= to);
  const commands = inSequence(
    firstOfEachKind(usable.filter((one) => one.sentAt >= from && actors.includes(one.from) && isCommand(one))),
  ).slice(0, MOST);
  if (commands.length === 0) return inSequence(usable.filter(({ sentAt }) => sentAt >= from)).slice(0, MOST);
  const main = [...commands];
  for (const [i, command] of commands.entries()) {
    const before = commands[i - 1];
    const news = usable.findLast(
      ({ fact, to: hearer, sentAt, dueAt }) =>
        fact?.say === 'change-told' &&
        hearer === command.from &&
        dueAt <= command.sentAt &&
        sentAt >= (before?.dueAt ?? 0),
    );
    const isHeardAlready = before?.from === command.from || command.sentAt <= from;
    if (news !== undefined && !isHeardAlready && main.length < MOST) main.splice(main.indexOf(command), 0, news);
  }
  const { dueAt, to: receiver } = commands.at(-1) as MessageView;
  const stored = usable.find(
    (one) => one.fact?.say === 'storing-wanted' && one.from === receiver && one.sentAt >= dueAt,
  );
  return stored === undefined || main.length === MOST ? main : [...main, stored];
}

/** The agents of a control-plane node do what those of the workers do, and a picture shows only the workers. */
function onWorkers(messages: readonly MessageView[]): readonly MessageView[] {
  const isOnControlPlane = (address: string): boolean => isNodeAgent(address) && /control-plane/.test(hostOf(address));
  const others = messages.filter(({ from, to }) => !isOnControlPlane(from) && !isOnControlPlane(to));
  return others.some(({ from }) => isNodeAgent(from)) ? others : messages;
}

function firstOfEachKind(messages: readonly MessageView[]): MessageView[] {
  const kindOf = ({ from, fact }: MessageView): string => {
    const { say, verb, kind, call, action } = fact as Readonly<Record<string, unknown>>;
    return [componentOf(from), say, verb, kind, call, action].join();
  };
  const seen = new Set<string>();
  return messages.filter((message) => !seen.has(kindOf(message)) && seen.add(kindOf(message)));
}

function inSequence(messages: readonly MessageView[]): MessageView[] {
  let free = Number.NEGATIVE_INFINITY;
  return messages.filter(({ sentAt, dueAt, from, to }) => {
    if (sentAt < free || from === to || componentOf(from) === 'user') return false;
    free = dueAt;
    return true;
  });
}
