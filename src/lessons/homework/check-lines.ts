/** Puts into words what a task expects and what was found, for the feedback sheet and for the teacher. */

import type { Condition, Range, Where } from '../../model/steps/conditions.ts';
import { asWritten } from '../../model/text/as-written.ts';
import { listed } from '../../words/lists.ts';
import type { Check } from '../format/calls.ts';
import { fieldWordsOf } from '../format/field-words.ts';
import { TEXT as ATTEMPT, textOfFailure } from './attempt-text.ts';
import { TEXT } from './homework-text.ts';

export interface CheckLine {
  readonly isMet: boolean;
  readonly subject: string;
  readonly expected: string;
  readonly found: string;
}

const WORDS = TEXT.checks;
const COUNTED = ['restarts', 'endpoints', 'reaches', 'connects', 'logs', 'output', 'running', 'stoppedApps'] as const;
const YES_OR_NO = ['ran', 'succeeds', 'can', 'canBeyond', 'file'] as const;

/** A field in the words that a task would use: `spec.containers.0.resources.limits.memory` is "memory limit". */
function fieldInWords(path: string): string {
  const [, state] = /^status\.conditions\.(\w+)\.status$/.exec(path) ?? [];
  const [, group, name = ''] =
    /(?:^|\.)(limits|requests|labels|selector|env|data)\.(.+?)(?:\.value)?$/.exec(path) ?? [];
  if (group) return WORDS.named[group as keyof typeof WORDS.named](name);
  const words = fieldWordsOf(path);
  return (
    state ?? (Object.hasOwn(WORDS.fields, words) ? WORDS.fields[words as keyof typeof WORDS.fields] : words || path)
  );
}

/** `Deployment/web` and `Service/default/web` without their slashes. */
const inWords = (object = ''): string => object.replace(/^([A-Z]\w*)\/(default\/)?/, '$1 ');
const yesOrNo = (isYes: boolean): string => (isYes ? WORDS.yes : WORDS.no);

export function lineOf({ condition, field, wanted, isMet, count, instead, failure }: Check): CheckLine {
  if (failure) return { isMet, subject: ATTEMPT.whole, expected: WORDS.yes, found: textOfFailure(failure) };
  if (field !== undefined) {
    const subject = `${inWords(condition.objects)}: ${fieldInWords(field)}`;
    const test = condition.where?.[field] ?? '';
    if (test === true) return { isMet, subject, expected: WORDS.yes, found: yesOrNo(isMet) };
    return { isMet, subject, expected: testOf(test), found: instead ?? (/Replicas$/.test(field) ? '0' : WORDS.notSet) };
  }
  const isYesOrNo =
    (wanted === '1..' || wanted === 0) &&
    (condition.objects?.includes('/') || condition.any || condition.not || YES_OR_NO.some((name) => name in condition));
  const counted = isYesOrNo ? yesOrNo(count > 0) : String(count);
  const found = count < 0 ? WORDS.untried : counted;
  const line = {
    isMet,
    subject: [subjectOf(condition), ...limitsOf(condition)].join(' '),
    expected: isYesOrNo ? yesOrNo(wanted !== 0) : rangeOf(wanted),
  };
  if (instead === undefined) return { ...line, found };
  const areInTheWay = wanted === 0 && condition.pods;
  return { ...line, found: areInTheWay ? `${found} (${instead})` : WORDS.instead(found, instead) };
}

function subjectOf(condition: Condition): string {
  const { pods, objects, are = 'any' } = condition;
  if (pods !== undefined) return `${WORDS.pods[are]}${pods === 'all' ? '' : ` (${pods})`}`;
  if (objects !== undefined && condition.are === 'old') return WORDS.kept(inWords(objects));
  if (objects !== undefined) return objects.includes('/') ? WORDS.exists(inWords(objects)) : WORDS.objects(objects);
  if (condition.stoppedApps === 'all') return WORDS.anyStopped;
  const measure = [...COUNTED, ...YES_OR_NO].find((name) => condition[name] !== undefined);
  return measure ? WORDS.measures[measure](inWords(condition[measure])) : WORDS.other(asWritten(condition));
}

function limitsOf({ node, namespace, from, as, ran, succeeds, contains, where = {} }: Condition): string[] {
  return [
    node && WORDS.node(node),
    namespace && namespace !== '*' && WORDS.namespace(namespace),
    from && WORDS.from(from),
    as && WORDS.as(as),
    contains !== undefined && ((ran ?? succeeds) ? WORDS.printing : WORDS.tests.contains)(listed([contains].flat())),
    ...Object.entries(where).map(
      ([path, test]) => `(${fieldInWords(path)}${test === true ? '' : `: ${testOf(test)}`})`,
    ),
  ].filter((text) => typeof text === 'string');
}

export function rangeOf(range: Range): string {
  const [least, most] = String(range).split('..');
  if (most === undefined || (least && most)) return String(range).replace('..', '–');
  return least ? WORDS.tests.atLeast(least) : WORDS.tests.atMost(most);
}

export function testOf(test: Where[string]): string {
  if (typeof test !== 'object') return test === '*' ? WORDS.isSet : String(test);
  const parts = Object.entries(test).map(([name, value]) => {
    if (name === 'exists') return value ? WORDS.isSet : WORDS.notSet;
    if (name === 'is') return String(value);
    const text = listed([value].flat().map(asWritten));
    return name in WORDS.tests ? WORDS.tests[name as keyof typeof WORDS.tests](text) : `${name}: ${text}`;
  });
  return parts.join(', ');
}

/** Without solutions, it leaves out a cause that the student may be meant to find. */
export function causesOf(checks: readonly Check[], hasSolutions: boolean): string[] {
  const causes = checks.flatMap(({ cause }) => cause ?? []).filter((cause) => hasSolutions || !cause.isOfExercise);
  return [...new Set(causes.map((cause) => TEXT.causes[cause.why](cause)))];
}

/** Why a task is not done although every check is met. */
export function reasonBeyond(checks: readonly Check[], afterPrevious = false): string | undefined {
  if (checks.some(({ isMet }) => !isMet)) return undefined;
  return afterPrevious ? TEXT.feedback.tooEarly : TEXT.feedback.missed;
}
