/** In format 1, the reader counted as told of whatever the sentences of a stop mentioned. */

import { stringsIn } from '../../../model/api/unvalidated.ts';
import { type Condition, type Conditions, leavesOf } from '../../../model/steps/conditions.ts';
import type { Files } from '../../../model/steps/steps.ts';
import { fieldWordsOf } from '../../format/field-words.ts';
import type { Goal, Lesson, Marked, Stop, Task, Told } from '../../format/lesson.ts';
import { filesOfSteps } from '../../format/named-files.ts';
import { refersTo } from '../../format/references.ts';
import { sentencesForWorkIn } from './files.ts';
import { foundIn, OBJECT_NAME, wordsOf } from './words.ts';

export function withTold(lesson: Lesson): Lesson {
  let files = lesson.files ?? {};
  let context = '';
  const stops = lesson.stops.map((stop): Stop => {
    const { intro, prepare = [], tasks, goal } = stop;
    context += ` ${stringsIn([intro, prepare, tasks?.map(({ text }) => text)]).join(' ')}`;
    for (const step of prepare) if (typeof step === 'object' && 'write' in step) files = { ...files, ...step.write };
    const declared = (task: Task): Task => {
      const told = toldOfTask(task, stop, files, context);
      return told.length > 0 ? { told, ...task } : task;
    };
    return {
      ...stop,
      ...(tasks && { tasks: tasks.map(declared) }),
      ...(goal && isAllToldOfGoal(goal, stop) && { goal: { told: 'all', ...goal } }),
    };
  });
  return { ...lesson, stops };
}

const invariantsOf = ({ always = [] }: Marked): Condition[] => always.flatMap(({ holds }) => holds);

/** In troubleshooting, even the name of a field says where to look. */
function isAllToldOfGoal(goal: Goal, { intro }: Stop): boolean {
  const conditions = [goal.until ?? [], goal.also ?? [], invariantsOf(goal)].flat();
  return saysNoMore(conditions, `${intro} ${goal.text}`) && leavesOf(conditions).every(({ where }) => !where);
}

function toldOfTask(task: Task, stop: Stop, files: Files, context: string): Told {
  const { until, solution } = task;
  const own = `${stop.intro} ${task.text}`;
  if (saysNoMore([until, invariantsOf(task)].flat(), own, context)) return 'all';
  const text = sentencesForWorkIn(stop).join(' ');
  const made = foundIn([solution, filesOfSteps(files, solution).map((name) => files[name])], OBJECT_NAME);
  const ofConditions = [until].flat().flatMap((condition) => toldOfCondition(condition, text));
  return [...new Set([...made.filter((name) => refersTo(own, name)), ...ofConditions])];
}

/** The parts of a condition that "What is missing?" would repeat, as far as the text has them. */
function toldOfCondition(condition: Condition, text: string): string[] {
  const { objects = '', where = {}, pods, node, ran, reaches, connects } = condition;
  // A name has to be whole: `kind-worker2` does not tell `kind-worker`.
  const hasName = (value: string): boolean =>
    value !== '' && new RegExp(`(?<![\\w-])${value.replace(/[^\w-]/g, '\\$&')}(?![\\w-])`, 'i').test(text);
  const hasStem = (word: string): boolean =>
    word !== '' && text.toLowerCase().includes(word.toLowerCase().replace(/s$/, ''));
  if (ran !== undefined) return ran.split(' ').every((word) => word === 'kubectl' || hasName(word)) ? [ran] : [];
  const [kind = '', name = ''] = objects.split('/');
  if (hasName(name)) {
    const fields = Object.keys(where)
      .filter((path) => !path.startsWith('status.'))
      .map(fieldWordsOf);
    const values = Object.values(where).flatMap((test) =>
      typeof test === 'object' ? Object.values(test).flat() : test,
    );
    return [name, ...fields.filter((words) => words.split(' ').every(hasStem)), ...values.map(String).filter(hasName)];
  }
  const to = reaches ?? connects ?? '';
  const names = [/^Service\/[^/]+\/([^/:]+)/.exec(to)?.[1] ?? to, pods?.split('=').at(-1) ?? '', node ?? ''];
  return [...[kind].filter(hasStem), ...names.filter((one) => one !== 'all' && hasName(one))];
}

const COMMON_WORDS = ['app', 'all', 'default', 'http', 'true', 'service', 'pod', 'deployment', 'node', 'kubectl'];

/** What a text that has one of these words has said as well. */
const IMPLIED: Readonly<Record<string, readonly string[]>> = {
  drain: ['drained'],
  label: ['labels'],
  taint: ['taints', 'key', 'value', 'effect'],
};

/** The parts of a field's path that only lead to it. */
const ON_THE_WAY = /^(spec|status|metadata|template|containers|conditions|ports|data|\d+)$/;
/** Fields that give nothing away once the text has named their value. */
const PLAIN_FIELD = /^(image|replicas|readyreplicas|port|type|unschedulable)$/;

/** Whether conditions have no command, name, field or value that is not in the text already. Pods may be known from the `context`. */
function saysNoMore(conditions: Conditions, text: string, context = ''): boolean {
  const known = new Set([...COMMON_WORDS, ...wordsOf(text)]);
  for (const [word, implied] of Object.entries(IMPLIED)) if (known.has(word)) for (const one of implied) known.add(one);
  const apps = new Set([...known, ...wordsOf(context)]);
  const isKnown = (value: unknown, key = ''): boolean => {
    if (key === 'succeeds') return false;
    if (key === 'pods') return wordsOf(String(value)).every((word) => apps.has(word));
    if (['are', 'count', 'requests'].includes(key)) return true;
    // Sending a request from there only means from inside the cluster.
    if (key === 'from' && String(value).endsWith('control-plane')) return true;
    const fields = key === 'where' || key === 'has' ? Object.keys(value as object).flatMap(wordsOf) : [];
    if (!fields.every((word) => ON_THE_WAY.test(word) || PLAIN_FIELD.test(word) || known.has(word))) return false;
    if (typeof value !== 'object' || value === null) return wordsOf(String(value)).every((word) => known.has(word));
    return Object.entries(value).every(([inner, item]) => isKnown(item, inner));
  };
  return isKnown(conditions);
}
