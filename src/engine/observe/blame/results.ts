/** Compares what is wrong at the end of an experiment with what is wrong in the real cluster. */

import { idOfSymptom } from '../../../model/protocol/blame.ts';
import type { Finding, Symptom } from '../../../model/protocol/diagnosis.ts';
import { says } from '../../../model/says.ts';
import type { Result } from './replay.ts';

/**
 * Faults are numbered as they come, so leaving one out changes the numbers of the others. While only some requests fail,
 * chance decides whether the newest one was answered.
 */
const kindOf = ({ id }: Finding): string =>
  id.replace(/fault-\d+$/, 'fault').replace(/requests-recover$/, 'requests-fail');

const isIn = (findings: readonly Finding[], finding: Finding): boolean =>
  findings.some((one) => kindOf(one) === kindOf(finding));

export const shows = (result: Result, finding: Finding): boolean =>
  result?.some((look) => isIn(look, finding)) === true;

/** It says only that requests fail or have failed, and not what has to change. */
export const isVague = ({ isUnknown, fact }: Finding): boolean =>
  isUnknown === true ||
  says(fact, 'requests-outlive-pod', 'requests-get-error', 'requests-fail', 'requests-recover', 'service-was-empty');

/** Findings that last, that the real cluster does not have, and from which the same things or the `edited` ones suffer. */
export function successorsOf(
  finding: Finding,
  result: Result,
  known: readonly Finding[],
  edited: readonly string[] = [],
): Finding[] {
  const sufferers = new Set([...edited, finding.subject, ...finding.symptoms.map(({ of }) => of)]);
  return (result?.at(-1) ?? []).filter(
    (one) =>
      one.harm !== 'starts' &&
      !isIn(known, one) &&
      [one.subject, ...one.symptoms.map(({ of }) => of)].some((key) => sufferers.has(key)) &&
      (result?.filter((look) => isIn(look, one)).length ?? 0) > 1,
  );
}

/** The finding is gone, and no other has taken its place. */
export const isCured = (
  finding: Finding,
  result: Result,
  known: readonly Finding[],
  edited: readonly string[],
): boolean =>
  result !== undefined && !shows(result, finding) && successorsOf(finding, result, known, edited).length === 0;

/** One or two requests may be lost for any reason, so only a larger share of them weighs as much as a pod. */
const PERCENT_PER_POD = 20;

/** How bad a symptom is on average, in pods. */
export function severityOf(symptom: Symptom, result: NonNullable<Result>): number {
  const inLook = (findings: readonly Finding[]): number => {
    const all = findings.flatMap(({ harm, symptoms }) => (harm === 'starts' ? [] : symptoms));
    const { fact } = all.find((one) => idOfSymptom(one) === idOfSymptom(symptom)) ?? {};
    if (fact === undefined) return 0;
    if (fact.say === 'app-answers') return (100 - fact.percent) / PERCENT_PER_POD;
    if (fact.say === 'app-unpowered') return fact.pods;
    return fact.say === 'app-short' || fact.say === 'app-waits' ? fact.wanted - fact.ready : 1;
  };
  return result.reduce((sum, look) => sum + inLook(look), 0) / result.length;
}
