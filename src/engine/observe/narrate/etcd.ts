import type { Fact, MemberChange } from '../../../words/facts.ts';
import type { RaftMessage } from '../../components/etcd/messages.ts';
import { type Body, componentOf, hostOf, type Message } from '../../kernel/types.ts';
import type { Observation, Past } from './observation.ts';

/** How far apart the ids of messages are that one step has sent to all members. */
const SIBLINGS = 8;

const told = (caption: Fact | undefined): Observation[] => (caption === undefined ? [] : [{ by: 'etcd', caption }]);

/** Describes the messages of etcd's members to each other and to clients, except for routine heartbeats. */
export function tellEtcd(message: Message, past: Past): Observation[] {
  const fact = factOf(message);
  const caption = fact === undefined || isToldAlready(message, fact, past) ? undefined : fact;
  if (fact?.say !== 'leader-elected') return told(caption);
  return [{ what: 'etcd-led', caption, by: message.from, host: hostOf(message.from) }];
}

/** How many messages may lie between the answer to a change of the group and its request. */
const HOPS = 16;

/** A person's change of who is in the group: when it is asked for, and when a majority has it. */
export function tellMembership({ cause, to, body }: Message, past: Past): Observation[] {
  const wanted = changeIn(body);
  if (wanted !== undefined) return told({ say: 'member-wanted', host: hostOf(to), ...wanted });
  const error = body.type === 'memberResponse' ? body.error : undefined;
  if (error !== undefined) return told({ say: 'member-change-refused', error });
  let request = past.message(cause);
  for (let hops = 0; hops < HOPS && request !== undefined && changeIn(request.body) === undefined; hops++)
    request = past.message(request.cause);
  const change = request && changeIn(request.body);
  return told(change && { say: 'member-changed', ...change });
}

function changeIn(request: Body): { member: string; change: MemberChange } | undefined {
  switch (request.type) {
    case 'memberAdd':
      return { member: request.name, change: request.learner === true ? 'add-learner' : 'add' };
    case 'memberPromote':
      return { member: request.member, change: 'promote' };
    case 'memberRemove':
      return { member: request.member, change: 'remove' };
    default:
      return undefined;
  }
}

/** The same goes to several at once, and is told with the first that arrives. */
function isToldAlready({ id, cause, from, dueAt }: Message, fact: Fact, past: Past): boolean {
  const text = JSON.stringify(fact);
  for (let other = id - SIBLINGS; other <= id + SIBLINGS; other++) {
    const sibling = other === id ? undefined : past.message(other);
    if (sibling?.cause !== cause || sibling.from !== from || JSON.stringify(factOf(sibling)) !== text) continue;
    if (sibling.dueAt < dueAt || (sibling.dueAt === dueAt && other < id)) return true;
  }
  return false;
}

function factOf({ from, to, body }: Message): Fact | undefined {
  switch (body.type) {
    case 'watchResponse':
      return body.canceled === undefined ? undefined : { say: 'watches-ended', who: from };
    case 'etcdError':
      if (componentOf(from) !== 'etcd') return undefined;
      return { say: 'etcd-refuses', who: from, error: body.error };
    case 'raft':
      return factOfRaft(body, from, to);
    default:
      return undefined;
  }
}

function factOfRaft(message: RaftMessage, who: string, whom: string): Fact | undefined {
  const { kind, term, reject, first, force, index, entries = [] } = message;
  switch (kind) {
    case 'preVote':
      return first ? { say: 'votes-sounded', who, term } : undefined;
    case 'vote':
      return { say: 'election-begun', who, term, isTold: force === true };
    case 'voteResponse':
      return { say: reject ? 'vote-refused' : 'vote-given', who, whom, term };
    case 'append':
      if (entries.length !== 1 || entries[0]?.command.type !== 'empty' || entries[0].term !== term) return undefined;
      return { say: 'leader-elected', who, term };
    case 'appendResponse':
      return index === undefined ? { say: 'leader-deposed', who: whom, term } : undefined;
    case 'snapshot':
      return { say: 'snapshot-sent', who, whom };
    case 'timeoutNow':
      return { say: 'leadership-handed-over', who, whom };
    default:
      return undefined;
  }
}
