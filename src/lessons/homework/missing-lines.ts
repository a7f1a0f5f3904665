/** Tells a student who is still at work what a task lacks. Finding a name or a value may be the task, so only those that are `told` are repeated. */

import type { Condition, Where } from '../../model/steps/conditions.ts';
import type { Check } from '../format/calls.ts';
import { fieldWordsOf } from '../format/field-words.ts';
import type { Told } from '../format/lesson.ts';
import { textOfFailure } from './attempt-text.ts';
import { causesOf, rangeOf, testOf } from './check-lines.ts';
import { TEXT } from './homework-text.ts';

const WORDS = TEXT.missing;

/** What a task's conditions would give away: where to look, or the outcome that its stop's question asks for. */
export type Secret = 'place' | 'outcome';

export function missingLinesOf(checks: readonly Check[], told: Told = [], secret?: Secret): string[] {
  const lineOf = (check: Check): string => {
    if (check.failure) return textOfFailure(check.failure);
    if (secret === 'outcome' && check.condition.ran === undefined) return WORDS.noResult;
    return (secret && withoutPlace(check, told)) ?? sentenceOf(check, told);
  };
  const causes = secret === 'outcome' ? [] : causesOf(checks, false);
  const lines = [...new Set([...checks.filter(({ isMet }) => !isMet).map(lineOf), ...causes])];
  return lines.length > 1 ? lines.filter((line) => line !== WORDS.other) : lines;
}

/** A vaguer sentence, if the usual one would point to a kind or a setting that the student has to find. */
function withoutPlace({ condition: { objects }, field }: Check, told: Told): string | undefined {
  if (objects === undefined) return undefined;
  const [kind = '', name] = objects.split('/');
  if (!ifTold(name, told)) return ifTold(kind, told) ? undefined : WORDS.other;
  const isPlain = field === undefined || field.startsWith('status.') || ifTold(fieldWordsOf(field), told);
  return isPlain ? undefined : WORDS.notAsAsked(`${kind} ${name}`);
}

const ifTold = (value: string | undefined, told: Told): string | undefined =>
  told === 'all' || told.some((one) => String(one) === value) ? value : undefined;

function sentenceOf(check: Check, told: Told): string {
  const { condition, wanted, count } = check;
  const { objects, pods, reaches, connects, ran, can, stoppedApps } = condition;
  const isWanted = wanted !== 0;
  if (objects?.includes('/')) return ofObject(check, told);
  if (stoppedApps !== undefined && !isWanted) return WORDS.stopped;
  if (ran !== undefined && String(wanted).startsWith('0..')) return WORDS.noTries;
  if (ran !== undefined && isWanted) return ifTold(ran, told) ? WORDS.notRun(ran) : WORDS.other;
  if ((can ?? condition.canBeyond) !== undefined) return WORDS.permission(isWanted);
  const to = reaches ?? connects;
  if (to !== undefined) {
    const service = ifTold(/^Service\/[^/]+\/([^/:]+)/.exec(to)?.[1], told);
    return WORDS.answers(service ? `Service ${service}` : (ifTold(to, told) ?? WORDS.target), isWanted);
  }
  const subject = pods === undefined ? objects && ofObjects(condition) : ofPods(condition, told);
  return subject ? WORDS.count(subject, count, rangeOf(wanted)) : WORDS.other;
}

/** The type of the condition that has to be true, if a `where` asks only for that. */
function stateIn(where: Where): string | undefined {
  const [[path = '', test] = [], ...others] = Object.entries(where);
  const isTrue = others.length === 0 && String(test).toLowerCase() === 'true';
  return isTrue ? /^status\.conditions\.(\w+)\.status$/.exec(path)?.[1] : undefined;
}

function ofObjects({ objects = '', where }: Condition): string {
  const state = where && stateIn(where);
  if (state) return WORDS.inState(objects, state);
  return where ? WORDS.asAsked(WORDS.objects(objects)) : WORDS.objects(objects);
}

function ofPods({ pods = '', are, node, where }: Condition, told: Told): string {
  // Which apps run on a node that the task names is no secret.
  const app = ifTold(pods.split('=').at(-1), told) ?? (ifTold(node, told) && pods);
  const subject = [
    TEXT.checks.pods[are ?? 'any'],
    pods !== 'all' && (app ? `(${app})` : WORDS.ofOneApp),
    node && (ifTold(node, told) ? TEXT.checks.node(node) : WORDS.onNode),
  ]
    .filter(Boolean)
    .join(' ');
  return where ? WORDS.asAsked(subject) : subject;
}

function ofObject({ condition, field, wanted, instead }: Check, told: Told): string {
  const [kind = '', name] = condition.objects?.split('/') ?? [];
  if (!ifTold(name, told)) return WORDS.unnamed(kind);
  const object = `${kind} ${name}`;
  if (condition.are === 'old') return WORDS.replaced(object);
  const test = field && condition.where?.[field];
  if (field === undefined || test === undefined) {
    if (wanted !== 0) return WORDS.absent(object);
    return condition.where ? WORDS.unnamed(kind) : WORDS.present(object);
  }
  if (field === 'spec.unschedulable') return WORDS.schedulable(object, test === true);
  const state = stateIn({ [field]: test });
  if (state) return WORDS.notInState(object, state);
  const own = field.split('.').at(-1) ?? '';
  const label = Object.hasOwn(WORDS.fields, own)
    ? WORDS.fields[own as keyof typeof WORDS.fields]
    : WORDS.setting(fieldWordsOf(field));
  const isTold = Object.values(typeof test === 'object' ? test : [test])
    .flat()
    .every((value) => ifTold(String(value), told));
  const found = instead ?? (/replicas$/i.test(own) ? '0' : TEXT.checks.notSet);
  return isTold ? WORDS.value(object, label, testOf(test), found) : WORDS.wrong(object, label);
}
