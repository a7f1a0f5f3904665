/** Format 1 reads the conditions of an exercise as its text seems to mean them. */

import { stringsIn } from '../../../model/api/unvalidated.ts';
import type { Condition, Conditions } from '../../../model/steps/conditions.ts';
import type { Files, Step } from '../../../model/steps/steps.ts';
import { type Exercise, withExercises, withUntil } from '../../format/exercises.ts';
import type { Lesson } from '../../format/lesson.ts';
import { filesOfSteps } from '../../format/named-files.ts';
import { isOnTemplate } from '../../format/strict-marking.ts';

export function withConditionsAsWorded(lesson: Lesson): Lesson {
  const { files = {}, stops } = lesson;
  const steps = stops.map(({ prepare, tasks }) => [prepare, tasks?.map(({ solution }) => solution)]);
  // Marks depend on this very search, which also finds the field in the patch of an act.
  const mayPause = /rollout pause|paused\W+true/.test(JSON.stringify([files, steps]));
  const asWorded = (condition: Condition, { text, solution }: Exercise): Condition => {
    // A text that does not name the means leaves it to the reader how a node is closed.
    if (condition.where?.['spec.unschedulable'] === true && condition.count !== 0)
      return /cordon|drain|unschedulable/i.test(text) ? condition : { strict: true, ...condition };
    if (condition.any && mayPause) return withTemplatesAsWritten(condition);
    if (isOnTemplate(condition)) return mayPause ? { strict: false, ...condition } : condition;
    return withPort(condition, text, solution, files);
  };
  const read = <One extends Exercise>(one: One): One => withUntil(one, (condition) => asWorded(condition, one));
  return { ...lesson, stops: stops.map((stop) => withExercises(stop, read)) };
}

function withTemplatesAsWritten(condition: Condition): Condition {
  const changed = (way: Conditions): Conditions =>
    Array.isArray(way) ? way.map(withTemplatesAsWritten) : withTemplatesAsWritten(way as Condition);
  if (condition.any) return { ...condition, any: condition.any.map(changed) };
  return isOnTemplate(condition) ? { strict: false, ...condition } : condition;
}

/** A Service has to answer at the port that the solution gives it, if the text names that port and no other. */
function withPort(condition: Condition, text: string, solution: readonly Step[], files: Files): Condition {
  const measure = condition.reaches === undefined ? 'connects' : 'reaches';
  const [, service, name = '', path = ''] = /^(Service\/[^/]+\/([^/:]+))(\/.*)?$/.exec(condition[measure] ?? '') ?? [];
  if (service === undefined || condition.count === 0) return condition;
  const words: readonly string[] = text.match(/\$?\w+/g) ?? [];
  const [port, other] = portsOf(name, solution, files).filter((one) => words.includes(one));
  return port === undefined || other !== undefined
    ? condition
    : { ...condition, [measure]: `${service}:${port}${path}` };
}

/** The ports that a solution gives to a Service. */
function portsOf(service: string, solution: readonly Step[], files: Files): string[] {
  const ports = stringsIn([solution, filesOfSteps(files, solution).map((name) => files[name])])
    .flatMap((text) => text.split(/^---|&&|;/m))
    .filter((text) => text.includes(service) && /\b(expose|(create|patch) (service|svc)|kind: Service)\b/.test(text))
    .flatMap((text) => [...text.matchAll(/(?:--(?:port|tcp)[= ]|\bport"?: ?)(\$?\w+)/g)].map(([, port = '']) => port));
  return [...new Set(ports)];
}
