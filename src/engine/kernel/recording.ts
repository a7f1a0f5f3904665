/**
 * A young cluster as plain data. Unlike a snapshot it has its messages and its choices too, so that `why` and saved runs
 * are as if it had really been played. Only the build that wrote it may read it.
 */
import { type Choice, Choices, choicesUpTo, linked } from './choices.ts';
import type { Kernel } from './kernel.ts';
import { type LogDump, MessageLog } from './message-log.ts';
import { type PackedSnapshot, pack, unpack } from './pack.ts';
import { isObject, Reader, restoreSnapshot, takeSnapshot } from './snapshot.ts';
import type { Definitions } from './types.ts';

interface WithPast {
  readonly more: unknown;
  readonly log: LogDump;
  readonly choices: readonly Omit<Choice, 'previous'>[];
}

export function takeRecording(kernel: Kernel, more: unknown): PackedSnapshot {
  const choices = choicesUpTo(kernel.choices.last).map(({ previous: _, ...choice }) => choice);
  return pack(takeSnapshot(kernel, { more, log: kernel.log.dump(kernel.agenda.all()), choices } satisfies WithPast));
}

/** A recording is unpacked for one cluster, so its plain objects need not be copied again. */
class InPlaceReader extends Reader {
  protected override value(dump: unknown): unknown {
    if (!isObject(dump) || Array.isArray(dump)) return super.value(dump);
    for (const name in dump) if (name[0] === '$') return super.value(dump);
    for (const name in dump) if (typeof dump[name] === 'object') dump[name] = this.read(dump[name]);
    return dump;
  }
}

export function restoreRecording(
  definitions: Definitions,
  recording: PackedSnapshot,
): { kernel: Kernel; more: unknown } {
  const { kernel, more: withPast } = restoreSnapshot(definitions, unpack(recording), InPlaceReader);
  const { more, log, choices } = withPast as WithPast;
  kernel.log = MessageLog.load(log);
  kernel.choices = new Choices(kernel, undefined, linked(choices));
  return { kernel, more };
}
