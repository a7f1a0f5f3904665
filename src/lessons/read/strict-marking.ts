/** Hands a lesson's `marking: strict` down to its tasks and goals, and reads their conditions as their texts mean them. */
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import type { Files, Step } from '../../model/steps/steps.ts';
import type { Lesson, Stop, Task } from '../format/lesson.ts';
import { filesOfSteps, textsIn } from '../format/named-files.ts';

export function withMarking(lesson: Lesson): Lesson {
  const { marking, files = {} } = lesson;
  const mayPause = /rollout pause|paused\W+true/.test(
    JSON.stringify([
      files,
      lesson.stops.map(({ prepare, tasks }) => [prepare, tasks?.map(({ solution }) => solution)]),
    ]),
  );
  const inherited = marking && { marking };
  const meant = <One extends Pick<Task, 'marking' | 'text' | 'solution'>>(until: Conditions, one: One): Conditions => {
    if (!(one.marking ?? marking)) return until;
    const read = (condition: Condition): Condition => asMeant(condition, one.text, one.solution, files, mayPause);
    return Array.isArray(until) ? until.map(read) : read(until as Condition);
  };
  const stops = lesson.stops.map((stop): Stop => {
    const { tasks, goal, exam } = stop;
    const examTasks = exam?.tasks.map((task) => ({
      ...task,
      ...inherited,
      checks: task.checks.map((check) => ({ ...check, until: meant(check.until, task) })),
    }));
    return {
      ...stop,
      ...(tasks && { tasks: tasks.map((task) => ({ ...task, ...inherited, until: meant(task.until, task) })) }),
      ...(goal && { goal: { ...goal, ...inherited, ...(goal.until && { until: meant(goal.until, goal) }) } }),
      ...(exam && examTasks && { exam: { ...exam, tasks: examTasks } }),
    };
  });
  return { ...lesson, stops };
}

function asMeant(
  condition: Condition,
  text: string,
  solution: readonly Step[],
  files: Files,
  mayPause: boolean,
): Condition {
  // A text that does not name the means leaves it to the reader how a node is closed.
  if (condition.where?.['spec.unschedulable'] === true && condition.count !== 0)
    return /cordon|drain|unschedulable/i.test(text) ? condition : { strict: true, ...condition };
  const isOfTemplate = Object.keys(condition.where ?? {}).some((path) => path.startsWith('spec.template.'));
  if (isOfTemplate && condition.objects?.startsWith('Deployment'))
    return mayPause ? condition : { strict: true, ...condition };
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
  const ports = textsIn([solution, filesOfSteps(files, solution).map((name) => files[name])])
    .flatMap((text) => text.split(/^---|&&|;/m))
    .filter((text) => text.includes(service) && /\b(expose|(create|patch) (service|svc)|kind: Service)\b/.test(text))
    .flatMap((text) => [...text.matchAll(/(?:--(?:port|tcp)[= ]|\bport"?: ?)(\$?\w+)/g)].map(([, port = '']) => port));
  return [...new Set(ports)];
}
