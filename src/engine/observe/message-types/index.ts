import type { MessageFact } from '../../../words/facts.ts';
import type { Body, Message } from '../../kernel/types.ts';
import { speakerAt } from '../narrate/speakers.ts';
import { ACTS } from './acts.ts';
import { API } from './api.ts';
import { CLOUD } from './cloud.ts';
import { ETCD } from './etcd.ts';
import { NETWORK } from './network.ts';
import { PROCESSES } from './processes.ts';
import { RUNTIME } from './runtime.ts';
import type { MessageType } from './type.ts';

const TYPES = new Map<string, MessageType>(
  Object.entries({ ...ACTS, ...API, ...CLOUD, ...ETCD, ...NETWORK, ...PROCESSES, ...RUNTIME }),
);
const UNDESCRIBED: MessageType = {};

/** The row of a body's type; an empty one when nobody has described it. */
export const typeOf = ({ type }: Body): MessageType => TYPES.get(type) ?? UNDESCRIBED;

/** What a message between two processes says. */
export function meaningOf(message: Message): MessageFact {
  const { body, from, to } = message;
  const who = speakerAt(from);
  const whom = speakerAt(to);
  return (
    typeOf(body).means?.(message, who, whom) ??
    (body.reply ? { say: 'replied', who, whom, outcome: 'done' } : { say: 'message-sent', who, whom, type: body.type })
  );
}
