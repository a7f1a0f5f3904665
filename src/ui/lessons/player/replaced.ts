/** Tells the reader what of their own work a stop's preparation has taken away, and why. */

import type { Stop } from '../../../lessons/format/lesson.ts';
import { isAbout } from '../../../lessons/format/references.ts';
import type { Visit } from '../../../lessons/walk/visits.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { listed } from '../../../words/lists.ts';
import { paragraphOf } from '../../../words/writing.ts';
import { TEXT } from './off-script-text.ts';

/** `visits` end with that of the stop. In homework nothing is named, because finding it may be the task. */
export function noteOnReplaced(stop: Stop, visits: readonly Visit[], isHomework = false): string | undefined {
  const earlier = visits.slice(0, -1);
  const own = new Set<string>();
  for (const { removed = [], made = [] } of earlier) {
    for (const key of removed) own.delete(key);
    for (const key of made) own.add(key);
  }
  // What the cook has done to the objects of a puzzle is its secret, and the introduction tells of him.
  const isPuzzle = (stop.cook ?? stop.goal) !== undefined;
  const listOf = (keys: readonly string[] = []): string =>
    listed(
      keys
        .filter((key) => own.has(key))
        .map(splitKey)
        .filter(({ name }) => !(isPuzzle && isAbout(stop, name)))
        .map(({ kind, name }) => `${kind} \`${name}\``),
    );
  const { replacedFile, removed, changed } = visits.at(-1) ?? {};
  if (isHomework)
    return earlier.at(-1)?.marks && !stop.cook && (replacedFile ?? removed) ? TEXT.preparedCluster : undefined;
  const gone = listOf(removed);
  const other = listOf(changed);
  const file = !isPuzzle && earlier.some(({ made, isSkipped }) => made && !isSkipped) && replacedFile;
  const overwritten = listed([file ? `\`${file}\`` : '', other].filter(Boolean));
  const losses = [gone && TEXT.prepared.removed(gone), overwritten && TEXT.prepared.changed(overwritten)].filter(
    Boolean,
  );
  return losses.length === 0 ? undefined : paragraphOf([...losses, stop.prepareReason ?? TEXT.prepared.reason]);
}
