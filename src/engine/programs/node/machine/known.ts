/**
 * Known answers. A process that returns to a state in which it has been, as a stateless one does after each request,
 * need not run to answer an input that it has already had in that state. Express keeps the last path in its routes, so a
 * stateless app may move among several states.
 *
 * Taking a fingerprint costs as much as dozens of requests. A process pays for it with credit, which it earns quickly
 * while known answers save work, and slowly otherwise.
 */
import type { NodeInput, NodeSystem } from '../protocol.ts';
import { digestOf } from './digest.ts';
import { agreeWith, fieldsOf, keyOf } from './fields.ts';
import { areRepeatable, stillHold } from './journal.ts';
import {
  type Answer,
  type Entry,
  type KnownAnswer,
  lastPointOf,
  type NodeMemory,
  type Recording,
  sizeOf,
} from './memory.ts';

export const CREDIT = { atStart: 1_536, most: 4_096, perFingerprint: 256, perKnownAnswer: 32, perRun: 1 } as const;

/** It takes one fingerprint before an input and one after it to learn anything. */
const CREDIT_TO_BEGIN = 3 * CREDIT.perFingerprint;

const MOST_ANSWERS = 48;
const MOST_CHARACTERS = 1_500_000;

export function findKnown(memory: NodeMemory, input: NodeInput, system: NodeSystem): KnownAnswer | undefined {
  const { fingerprint } = lastPointOf(memory);
  if (fingerprint === undefined) return undefined;
  const key = keyOf(input);
  const fields = fieldsOf(input);
  return memory.known.findLast(
    (one) =>
      one.from === fingerprint &&
      one.key === key &&
      agreeWith(one.fields, fields) &&
      stillHold(one.entry.answers, system),
  );
}

/** Whether to take a fingerprint after an input that has got these answers. */
export function isWorthAFingerprint(memory: NodeMemory, answers: readonly Answer[]): boolean {
  const needed = lastPointOf(memory).fingerprint === undefined ? CREDIT_TO_BEGIN : CREDIT.perFingerprint;
  return memory.credit >= needed && areRepeatable(answers);
}

/** Adds what an input has done, in place of what it did before a file changed. */
export function withKnown(memory: NodeMemory, answer: Omit<KnownAnswer, 'from'>): readonly KnownAnswer[] {
  const from = lastPointOf(memory).fingerprint;
  if (from === undefined) return memory.known;
  const added = { from, ...answer };
  const others = memory.known.filter(
    (one) => one.from !== from || one.key !== added.key || !agreeWith(one.fields, added.fields),
  );
  const lengthOf = (one: KnownAnswer): number => one.key.length + sizeOf(one.entry) + one.output.length;
  if (lengthOf(added) > MOST_CHARACTERS) return others;
  const known = [...others, added].slice(-MOST_ANSWERS);
  while (known.reduce((sum, one) => sum + lengthOf(one), 0) > MOST_CHARACTERS) known.shift();
  return known;
}

/** The tail after an entry. If the process has been in its state before, all that has happened since is dropped. */
export function withEntry(memory: NodeMemory, entry: Recording): readonly Entry[] {
  const { origin, tail } = memory;
  const { fingerprint } = entry;
  if (fingerprint !== undefined) {
    if (fingerprint === origin.fingerprint) return [];
    const index = tail.findIndex((one) => one.fingerprint === fingerprint);
    if (index >= 0) return index === tail.length - 1 ? tail : tail.slice(0, index + 1);
  }
  const texts = entry.answers.map(({ text }) => (text === undefined ? '' : digestOf(text)));
  return [...tail, { ...entry, id: digestOf(lastPointOf(memory).id, entry.input, fingerprint ?? '', texts.join()) }];
}
