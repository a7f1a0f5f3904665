/** Keeps the teacher's own marks and comments in the browser, so that they come back with the same hand-in. */

import type { HandIn } from '../../../lessons/format/homework.ts';
import type { Corrections } from '../../../lessons/homework/gradebook.ts';
import { isFields } from '../../../model/api/unvalidated.ts';
import { hashOf } from '../../../model/text/hash.ts';
import { readJson } from '../../../model/text/read-json.ts';
import type { Backup } from '../../kit/backup/backup.ts';
import { store, stored, storedKeys } from '../../kit/stored.ts';
import { reportSaving } from '../../kit/unsaved.ts';

const PREFIX = 'orrery.corrections ';
const FORMAT = 'orrery-marks';

/** The changes that the browser has refused to store, by their key. They last as long as the page. */
const unsaved = new Map<string, Corrections>();

/** It leaves out the positions of answers, which change when the teacher reorders them. */
function keyOf({ of, student, studentId, seed, stops }: HandIn): string {
  const work = [of.title, studentId, seed, stops.map(({ inputs, answerText }) => [inputs, answerText])];
  return `${PREFIX}${hashOf(JSON.stringify(work)).toString(36)} ${student}`;
}

export const correctionsOf = (work: HandIn): Corrections => correctionsUnder(keyOf(work));

/** Changes only the fields that are given, because another tab may have changed others. */
export function keepCorrections(work: HandIn, changes: Corrections): void {
  keepUnder(keyOf(work), changes);
}

function keepUnder(key: string, changes: Corrections): void {
  unsaved.set(key, merged(unsaved.get(key) ?? {}, changes));
  for (const one of unsaved.keys())
    if (store('localStorage', one, JSON.stringify(correctionsUnder(one)))) unsaved.delete(one);
  reportSaving('marks', unsaved.size === 0);
}

/** A copy has the corrections of all hand-ins. Where it and this browser have changed the same field, the browser's stays. */
export const marksBackup = (onLoaded: () => void): Backup => ({
  work: 'marks',
  fileName: 'orrery-marks.json',
  text() {
    const all = allKeys().map((key) => [key.slice(PREFIX.length), correctionsUnder(key)]);
    return JSON.stringify({ format: FORMAT, version: 1, corrections: Object.fromEntries(all) });
  },
  read(text) {
    const json = readJson(text);
    const { format, version, corrections } = Object('value' in json && json.value);
    if (format === FORMAT && version > 1) return 'newer';
    if (format !== FORMAT || !isFields(corrections)) return 'other';
    return () => {
      for (const [name, one] of Object.entries(corrections))
        keepUnder(PREFIX + name, merged(soundIn(one), correctionsUnder(PREFIX + name)));
      onLoaded();
    };
  },
});

export const hasCorrections = (): boolean => allKeys().length > 0;

const allKeys = (): string[] => [...new Set([...storedKeys(PREFIX), ...unsaved.keys()])];

const correctionsUnder = (key: string): Corrections => merged(storedUnder(key), unsaved.get(key) ?? {});

function merged(corrections: Corrections, changes: Corrections): Corrections {
  const changed = Object.entries(changes).map(([label, change]) => [label, { ...corrections[label], ...change }]);
  return { ...corrections, ...Object.fromEntries(changed) };
}

function storedUnder(key: string): Corrections {
  const json = readJson(stored('localStorage', key) ?? '{}');
  return 'value' in json ? soundIn(json.value) : {};
}

function soundIn(value: unknown): Corrections {
  const isSound = (one: unknown): boolean => {
    const { points = 0, comment = '' } = Object(one);
    return isFields(one) && Number.isFinite(points) && typeof comment === 'string';
  };
  const all: [string, Corrections[string]][] = Object.entries(Object(value));
  return Object.fromEntries(all.filter(([, one]) => isSound(one)));
}
