/** The solution with another value in a field, where the task's text spells the value out. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn, type Field, patchOf } from './changed-fields.ts';
import { firstToTellApart, versionsIn } from './differences.ts';
import { textsOf } from './subjects.ts';
import { AT_LEAST, plus, type WrongWay, withTexts } from './wrong-work.ts';

const MOST_VALUES = 5;
/** A bound or an example leaves the value to the student. */
const LEAVES_CHOICE = /at most|up to|such as|for example|höchstens|zum Beispiel|como máximo|por ejemplo/i;

const asWord = (value: string): RegExp =>
  new RegExp(`(?<![\\w./-])${value.replace(/[^\w]/g, '\\$&')}(?![\\w/-]|[.:]\\w)`, 'g');

/** An ordinary word may be in a sentence by chance, so it counts only as code. */
export const isSpelledOut = (text: string, value: string): boolean =>
  asWord(value).test(/^[a-z]+$/.test(value) ? (text.match(/`[^`]+`|=\S+/g)?.join(' ') ?? '') : text);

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
