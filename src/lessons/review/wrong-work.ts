/** Wrong ways to do a task, each with the condition that would tell it from the solution. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition, Conditions, FieldTest } from '../../model/steps/conditions.ts';
import type { Files, Step } from '../../model/steps/steps.ts';
import { objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { fieldAt, hasFields, pairsAt } from '../../runs/steps/fields.ts';
import type { WrongWork } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { filesOfSteps } from '../format/named-files.ts';
import { textsOf } from './subjects.ts';
import { AT_LEAST, mentions } from './wording.ts';

export interface WrongWay {
  readonly work: WrongWork;
  /** They are tried in turn, until one passes. */
  readonly attempts: readonly (readonly Step[])[];
  /** The attempts spoil the solution's result, instead of taking its place. */
  readonly isAfterSolution?: boolean;
  /** It is reported only if the conditions that are suggested against other wrong work let it pass. */
  readonly isLastResort?: boolean;
  /** It is too contrived to fail a task by itself, and is tried only against conditions that are suggested anyway. */
  readonly testsSuggestion?: boolean;
  /** Undefined if the two clusters do not differ in this respect, so that the work was not wrong after all. */
  caughtBy(solved: SimulatedCluster, wrong: SimulatedCluster): Conditions | undefined;
  /** What holds throughout the solution, and not throughout the attempt. */
  harm?(): Condition | undefined;
  /** It is wrong even though it ends like the solution. */
  readonly needsOrder?: boolean;
}

/** A value in a command or a manifest: what stands before it, and what a careless student might give instead. */
interface Slip {
  readonly what: 'image' | 'port' | 'count' | 'value';
  readonly before: string;
  instead(value: string, taskText: string): string[];
}

export const plus = (value: string, by: number): string =>
  value.replace(/\d+/, (digits) => String(Number(digits) + by));

export const otherImage = (image: string): string => (image.startsWith('httpd') ? 'nginx:1.27' : 'httpd:2.4');

const SLIPS: readonly Slip[] = [
  {
    what: 'image',
    before: String.raw`--image[= ]|\bimage"?: *|set image .*=`,
    instead: (image) => [otherImage(image)],
  },
  { what: 'port', before: String.raw`--(?:port|tcp)[= ]|\bport"?: *`, instead: (port) => [plus(port, 1)] },
  {
    what: 'port',
    before: String.raw`--target-port[= ]|\b(?:target|container|node)Port"?: *`,
    instead: (port) => [plus(port, 1)],
  },
  {
    what: 'count',
    before: String.raw`--(?:replicas|min|max)[= ]|\b(?:r|minR|maxR)eplicas"?: *`,
    instead: (count, text) => [
      ...(Number(count) > 1 ? [plus(count, -1)] : []),
      ...(AT_LEAST.test(text) ? [] : [plus(count, 1)]),
    ],
  },
  {
    what: 'value',
    before: String.raw`(?:--type[= ]|\btype"?: *)(?=["']?(?:NodePort|LoadBalancer))`,
    instead: () => ['ClusterIP'],
  },
  {
    what: 'value',
    before: String.raw`\b(?:cpu|memory|storage)(?:=|"?: *)(?=["']?\d)`,
    instead: (amount) => [plus(amount, 1)],
  },
  {
    what: 'value',
    before: String.raw`(?:--from-literal[= ]|--env[= ]|kubectl (?:set env|label|annotate) .* )\w[\w./-]*=`,
    instead: () => ['other'],
  },
];

/**
 * The solution with one value changed. Only values that the task names are tried, because any other is the student's
 * choice. `secrets` are the files that only solutions have.
 */
export function slipsIn({ text, solution }: Task, cluster: SimulatedCluster, secrets: Files): WrongWay[] {
  const used = Object.entries(secrets).filter(([name]) => filesOfSteps(secrets, solution).includes(name));
  const steps = used.length > 0 ? [{ write: Object.fromEntries(used) }, ...solution] : solution;
  const given = solution.flatMap((step) =>
    typeof step === 'object' && 'write' in step
      ? Object.keys(step.write).map((name) => (Object.hasOwn(secrets, name) ? '' : cluster.laptopFile(name)))
      : [],
  );
  return SLIPS.flatMap(({ what, before, instead }) => {
    const form = what === 'port' || what === 'count' ? '\\d+' : '\\w[\\w./:@-]*';
    const pattern = new RegExp(`((?:${before})["']?)(${form})`, 'g');
    const valuesIn = (texts: readonly (string | undefined)[]): string[] =>
      [...texts.join('\n').matchAll(pattern)].map(([, , value = '']) => value);
    const asked = valuesIn(steps.flatMap(textsOf)).filter(
      (value) =>
        (what === 'image' ? value.split(':') : [value]).some((part) => mentions(text, part)) &&
        !valuesIn(given).includes(value),
    );
    return [...new Set(asked)].flatMap((right) =>
      instead(right, text).map((wrong): WrongWay => {
        const change = (line: string): string =>
          line.replace(pattern, (all, start, value) => (value === right ? start + wrong : all));
        return {
          work: { what, right, wrong },
          attempts: [steps.map((step) => withTexts(step, change))],
          caughtBy: (solved, other) =>
            fieldThatDiffers(solved, other, right, wrong, what === 'image' ? imageTest(right, text) : undefined),
        };
      }),
    );
  });
}

/** Where a task does not name a tag, any tag is right. */
function imageTest(image: string, taskText: string): FieldTest | undefined {
  const [name = '', tag] = image.split(':');
  return tag !== undefined && mentions(taskText, tag) ? undefined : { contains: name };
}

export function withTexts(step: Step, change: (text: string) => string): Step {
  if (typeof step === 'string') return change(step);
  if ('apply' in step) return { apply: change(step.apply) };
  if (!('write' in step)) return step;
  return { write: Object.fromEntries(Object.entries(step.write).map(([name, text]) => [name, change(text)])) };
}

export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet'];
/** Owners come before the pods that they make. */
export const KINDS = [
  ...WORKLOADS,
  ...'CronJob Job Service HorizontalPodAutoscaler ConfigMap PersistentVolumeClaim NetworkPolicy ResourceQuota Node Namespace Pod'.split(
    ' ',
  ),
];

export function ownObjects(
  cluster: SimulatedCluster,
  kinds: readonly string[],
): { object: KubernetesObject; which: Condition }[] {
  return kinds.flatMap((kind) =>
    cluster.list(kind).flatMap((object) => {
      const { name, namespace = 'default', generateName } = object.metadata;
      if (generateName !== undefined || /^(kube-|local-path-storage$)/.test(namespace)) return [];
      return [{ object, which: { objects: `${kind}/${name}`, ...(namespace !== 'default' && { namespace }) } }];
    }),
  );
}

/** The object of a condition, as it is in a cluster. */
export const objectIn = (cluster: SimulatedCluster, which: Condition): KubernetesObject | undefined =>
  objectsOf(cluster, which.objects ?? '', which)[0];

/** The object of a condition, as kubectl's arguments. */
export const targetOf = ({ objects = '', namespace }: Condition): string[] =>
  namespace ? [objects.toLowerCase(), '-n', namespace] : [objects.toLowerCase()];

function pathsTo(value: unknown, wanted: string, path: string[] = []): string[] {
  if (typeof value !== 'object' || value === null) return String(value) === wanted ? [path.join('.')] : [];
  return Object.entries(value).flatMap(([key, inner]) => pathsTo(inner, wanted, [...path, key]));
}

function fieldThatDiffers(
  solved: SimulatedCluster,
  other: SimulatedCluster,
  right: string,
  wrong: string,
  test?: FieldTest,
): Condition | undefined {
  for (const { object, which } of ownObjects(solved, KINDS)) {
    const twin = objectIn(other, which);
    const path = pathsTo({ ...object, status: undefined }, right).find((one) => hasFields(twin, { [one]: wrong }));
    if (path !== undefined) return { ...which, where: { [path]: test ?? (fieldAt(object, path) as string | number) } };
  }
  return undefined;
}

/** Their number counts only if the task names it. A student may have got it wrong in an earlier task, and paid there. */
export function readyPodsOf(workload: KubernetesObject, solved: SimulatedCluster, taskText: string): Condition[] {
  const ready = { ...podsOfWorkload(workload), are: 'ready' } as const;
  const count = podsOf(solved, ready.pods, ready).length;
  return count === 0 ? [] : [mentions(taskText, String(count)) ? { ...ready, count } : ready];
}

export function podsOfWorkload(workload: KubernetesObject): { pods: string; namespace?: string } {
  const { namespace } = workload.metadata;
  return { pods: pairsAt(workload, 'spec.selector.matchLabels').join(), ...(namespace !== 'default' && { namespace }) };
}
