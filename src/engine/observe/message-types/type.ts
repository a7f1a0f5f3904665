import type { KubernetesObject } from '../../../model/api/object.ts';
import type { MessageView, Traffic } from '../../../model/cluster.ts';
import type { MessageFact, Speaker } from '../../../words/facts.ts';
import { distinctKindOf } from '../../api/kinds/index.ts';
import type { Body, BodyOf, Message } from '../../kernel/types.ts';

/** Looks up a message that is still remembered. */
export type Find = (id: number) => Message | undefined;

export type Label = Pick<MessageView, 'label' | 'objects' | 'actor' | 'failed'>;

/** All that observers know of one type of message. What it leaves out is found from its name and its two ends. */
export interface MessageType<B extends Body = Body> {
  /** The wire that it takes on the diagram. */
  readonly traffic?: Traffic;
  /** What engineers call it, and what it is about. */
  label?(message: Message<B>, find: Find): Label | string;
  /** What it says to anybody. */
  means?(message: Message<B>, who: Speaker, whom: Speaker): MessageFact;
  /** What is kept of an old one. Literals, not spreads: every message of a long run comes by. */
  light?(body: B): object;
  /** Whether it carries a story on, as writes and calls on nodes do; answers and reads do not. */
  carries?(body: B): boolean;
}

/** Rows by message type. Each row's functions get the body of its own type. */
export type MessageTypes = { readonly [Type in Body['type']]?: MessageType<BodyOf<Type>> };

export const always = (): boolean => true;

/** For what is kept as it is. */
export const whole = (body: Body): Body => body;

/** Of a batch of events so many are named. */
export const MOST_NAMED = 20;

export const keyOf = ({ apiVersion, kind, metadata }: KubernetesObject): string =>
  `${distinctKindOf({ apiVersion, kind })}/${metadata.namespace ?? ''}/${metadata.name}`;

interface Name {
  readonly kind: string | undefined;
  readonly metadata: { readonly name: string; readonly namespace: string | undefined };
}

const recentNames = new Map<string, Name>();
const MAX_RECENT_NAMES = 1024;

/** What is left of an object in a light body. The dozens of messages about one object share it. */
export function nameOf(object: unknown): object | undefined {
  const { kind, metadata } = (object ?? {}) as Partial<KubernetesObject>;
  if (!metadata) return undefined;
  const { name, namespace } = metadata;
  const recent = recentNames.get(name);
  if (recent !== undefined && recent.kind === kind && recent.metadata.namespace === namespace) return recent;
  if (recentNames.size >= MAX_RECENT_NAMES) recentNames.clear();
  const made = { kind, metadata: { name, namespace } };
  recentNames.set(name, made);
  return made;
}
