/** The solution with another value in a field, where the task's text spells the value out. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn, type Field, patchOf } from './changed-fields.ts';
import { firstToTellApart, versionsIn } from './differences.ts';
import { textsOf } from './subjects.ts';
import { AT_LEAST, asWord, isSpelledOut, LEAVES_CHOICE } from './wording.ts';
import { plus, type WrongWay, withTexts } from './wrong-work.ts';

const MOST_VALUES = 5;
function otherThan({ path, value }: Field): string {
  const text = String(value);
  if (path.endsWith('.image')) return text.replace(/:[^/]*$/, ':latest');
  return /^\d/.test(text) ? plus(text, 1) : text.replace(/\w+/, 'other');
}

export function changedValuesIn(
  { text, solution }: Task,
  before: SimulatedCluster,
  solved: SimulatedCluster,
): WrongWay[] {
  const written = solution.flatMap(textsOf).join('\n');
  const versions = versionsIn(before, solved);
  const names = new Set(versions.map(({ object }) => object.metadata.name));
  const isAsked = (value: string): boolean =>
    value !== '' && !names.has(value) && asWord(value).test(written) && isSpelledOut(text, value);
  const isOpen = AT_LEAST.test(text) || LEAVES_CHOICE.test(text);
  const ways = new Map<string, WrongWay>();
  for (const { object, old, which } of versions)
    for (const field of object === old ? [] : changesIn(object, old)) {
      const right = String(field.value);
      const wrong = otherThan(field);
      if (/\.(volumes|volumeMounts)\.\*\.name$/.test(field.path)) continue;
      if (ways.has(right) || right === wrong || !isAsked(right) || (isOpen && /^\d/.test(right))) continue;
      const changed = solution.map((step) => withTexts(step, (line) => line.replace(asWord(right), () => wrong)));
      // One number often sets both of a Service's ports, and only a Service with the right target port answers.
      const isPort = object.kind === 'Service' && field.path.endsWith('.port');
      const target = { keys: field.keys.with(-1, 'targetPort') };
      ways.set(right, {
        work: { what: isPort ? 'port' : 'value', right, wrong },
        attempts: [changed, ...(isPort ? [[...changed, patchOf(which, target, field.value)]] : [])],
        caughtBy(_, other) {
          const path = isPort ? 'spec.ports.*.port' : field.path;
          return firstToTellApart([{ ...which, where: { [path]: field.value } }], solved, other);
        },
      });
    }
  return [...ways.values()].slice(0, MOST_VALUES);
}
