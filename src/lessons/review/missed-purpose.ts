/** Work that has every value that a task names, and still misses its purpose. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import type { Step } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { permissionsOf } from '../../runs/steps/permissions.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Task } from '../format/lesson.ts';
import { isNamedIn } from './subjects.ts';
import { FORBIDS_MORE, SAYS_DRAIN } from './wording.ts';
import { objectIn, ownObjects, podsOfWorkload, readyPodsOf, WORKLOADS, type WrongWay } from './wrong-work.ts';

export const drainedBy = (step: Step): string | undefined =>
  typeof step === 'string' ? /^kubectl drain (?:--\S+ )*(?:nodes?\/)?(\w[\w.-]*)/.exec(step)?.[1] : undefined;

/**
 * A node that is only cordoned, or that keeps one of its apps. Emptying it by hand is wrong only where the task says
 * "drain". The task may count on these `workloads`.
 */
export function cordonsFor(
  { text, solution }: Task,
  workloads: readonly KubernetesObject[],
  before: SimulatedCluster,
): WrongWay[] {
  return solution.flatMap((step, i): WrongWay[] => {
    const node = drainedBy(step);
    if (node === undefined) return [];
    const cordon = sh`kubectl cordon ${node}`;
    const deletion = sh`kubectl delete pods -A --field-selector spec.nodeName=${node},metadata.namespace!=kube-system`;
    // Its last line may be piped away, but a drain that waits for a disruption budget prints errors before that.
    const withoutError = { ran: sh`kubectl drain ${node}`, strict: true };
    const mayWait = before.list('PodDisruptionBudget').length > 0 || solution.length > 1;
    const drained: Condition = mayWait
      ? { any: [withoutError, { ran: 'kubectl drain', strict: true, contains: `${node} drained` }] }
      : withoutError;
    const ofNoPod = sh`kubectl drain ${node} --pod-selector=no=pod`;
    const leftBehind = (solved: SimulatedCluster, wrong: SimulatedCluster): Condition[] | undefined => {
      const ifLeft = (which: Condition): Condition[] => {
        const isLeftIn = (one: SimulatedCluster): boolean =>
          podsOf(one, which.pods ?? '', { ...which, node }).length > 0;
        return isLeftIn(wrong) && !isLeftIn(solved) ? [{ ...which, node, count: 0 }] : [];
      };
      const ofWorkloads = workloads.flatMap((object) =>
        ifLeft(podsOfWorkload(object)).flatMap((left) => [left, ...readyPodsOf(object, solved, text)]),
      );
      return [ofWorkloads, ifLeft({ pods: 'all' })].find((conditions) => conditions.length > 0);
    };
    const ways: WrongWay[] = [
      {
        work: { what: 'cordoned', right: node, wrong: cordon },
        attempts: [solution.with(i, cordon)],
        caughtBy: (solved, wrong) => leftBehind(solved, wrong) ?? [drained],
      },
      {
        work: { what: 'cordoned', right: node, wrong: ofNoPod },
        attempts: [solution.with(i, ofNoPod)],
        caughtBy: leftBehind,
      },
    ];
    const saysDrain = SAYS_DRAIN.test(text);
    const apps = ownObjects(before, WORKLOADS).map(({ object }) => object);
    const isAboutAll = saysDrain || !apps.some((app) => isNamedIn(text, app));
    for (const app of isAboutAll ? apps : []) {
      const { pods, namespace } = podsOfWorkload(app);
      if (podsOf(before, pods, { namespace, node, are: 'evictable' }).length === 0) continue;
      const others = sh`--pod-selector=${pods.replace(/,.*/, '').replace('=', '!=')}`;
      ways.push({
        work: { what: 'left', right: node, wrong: app.metadata.name ?? '' },
        attempts: [solution.with(i, String(step).replace('kubectl drain', `$& ${others}`))],
        isLastResort: true,
        caughtBy: () => ({ pods: 'all', are: 'evictable', namespace: '*', node, count: 0 }),
      });
    }
    if (!saysDrain) return ways;
    return [
      ...ways,
      {
        work: { what: 'emptied', right: node, wrong: 'kubectl delete pods' },
        attempts: [solution.toSpliced(i, 1, cordon, deletion)],
        caughtBy: () => drained,
      },
    ];
  });
}

const DEAD_PORT = 9999;

/** A new Service that leads to a port on which nothing listens. */
export function deadServicesIn(solved: SimulatedCluster, before: SimulatedCluster): WrongWay[] {
  // A node reaches every type of Service.
  const from = solved.list('Node')[0]?.metadata.name;
  const patch = JSON.stringify([{ op: 'replace', path: '/spec/ports/0/targetPort', value: DEAD_PORT }]);
  return ownObjects(solved, ['Service'])
    .filter(({ which }) => !objectIn(before, which))
    .map(({ object }): WrongWay => {
      const { name = '', namespace = 'default' } = object.metadata;
      const to = `Service/${namespace}/${name}`;
      const answers = ['reaches', 'connects'].map((measure) => ({ [measure]: to, from }));
      return {
        work: { what: 'unanswered', right: name, wrong: String(DEAD_PORT) },
        attempts: [[sh`kubectl patch service ${name} -n ${namespace} --type=json -p ${patch}`]],
        isAfterSolution: true,
        caughtBy: () => firstTrueIn(solved, answers),
      };
    });
}

/** The user who has to get a permission, and where. */
function granteeOf({ until }: Task): { readonly as: string; readonly namespace?: string } | undefined {
  const { as, namespace } = [until].flat().find(({ can, count }) => can !== undefined && count !== 0) ?? {};
  return as === undefined ? undefined : { as, ...(namespace && { namespace }) };
}

/** Somebody who should get one permission is given all of them. */
export function grantsFor(task: Task): WrongWay[] {
  const who = granteeOf(task);
  if (who === undefined) return [];
  const { as } = who;
  const denied = ['delete secrets', 'delete nodes'].map((can) => ({ can, ...who, count: 0 }));
  return [
    {
      work: { what: 'granted', right: as, wrong: 'cluster-admin' },
      attempts: [[sh`kubectl create clusterrolebinding everything --clusterrole=cluster-admin --user=${as}`]],
      caughtBy: (solved) => firstTrueIn(solved, denied),
    },
  ];
}

/** Where a task allows nothing else, somebody gets one permission too many. */
export function extraGrantsFor(task: Task): WrongWay[] {
  const who = granteeOf(task);
  if (who === undefined || !FORBIDS_MORE.test(task.text)) return [];
  const { as } = who;
  const extra = [
    'kubectl create clusterrole one-more --verb=delete --resource=limitranges',
    sh`kubectl create clusterrolebinding one-more --clusterrole=one-more --user=${as}`,
  ];
  return [
    {
      work: { what: 'overgranted', right: as, wrong: 'delete limitranges' },
      attempts: [[...extra, ...task.solution]],
      caughtBy: (solved) => ({ canBeyond: permissionsOf(solved, who).join('; '), ...who, count: 0 }),
    },
  ];
}

const firstTrueIn = (cluster: SimulatedCluster, conditions: readonly Condition[]): Condition | undefined =>
  conditions.find((condition) => new Watch(cluster).holds(condition));
