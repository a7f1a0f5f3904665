import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { at, listAt, numberAt } from './describe/at.ts';
import { REVISION } from './describe/workloads.ts';
import { Failure, visitAll, wrong } from './failure.ts';
import { objectsFound } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { follow } from './waiting.ts';

interface Progress {
  readonly text: string;
  readonly isDone: boolean;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_status.go */
export function* rolloutStatus(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize'))
    throw wrong('required resource not specified');
  const found = yield* objectsFound(kubectl, args, { allowsAll: true });
  if (found.entries.length === 0) kubectl.err(`No resources found in ${yield* kubectl.namespace()} namespace.\n`);
  const timeout = flags.duration('timeout') || undefined;
  yield* visitAll(found.entries, function* (one) {
    const result = yield* follow<true | Failure>(
      kubectl,
      one,
      (object) => {
        if (object === undefined) return wrong('object has been deleted');
        try {
          const { text, isDone } = progressOf(object, flags.number('revision') ?? 0);
          kubectl.out(text);
          return isDone || !flags.isOn('watch') ? true : undefined;
        } catch (error) {
          if (error instanceof Failure) return error;
          throw error;
        }
      },
      timeout,
    );
    if (result === undefined) throw wrong('timed out waiting for the condition');
    if (result instanceof Failure) throw result;
  });
  return 0;
}

function progressOf(object: KubernetesObject, revision: number): Progress {
  switch (object.kind) {
    case 'Deployment':
      return deployment(object, revision);
    case 'DaemonSet':
      return daemonSet(object);
    case 'StatefulSet':
      return statefulSet(object);
    default:
      throw wrong(
        `no status viewer has been implemented for ${[object.kind, ...object.apiVersion.split('/').slice(0, -1)].join('.')}`,
      );
  }
}

const waiting = (text: string): Progress => ({ text: `${text}\n`, isDone: false });
const done = (text: string): Progress => ({ text: `${text}\n`, isDone: true });
const isSeen = (object: KubernetesObject): boolean =>
  (object.metadata.generation ?? 0) <= numberAt(object, 'status.observedGeneration');

/** Source: pkg/polymorphichelpers/rollout_status.go */
function deployment(object: KubernetesObject, revision: number): Progress {
  const name = JSON.stringify(object.metadata.name);
  const running = Number(object.metadata.annotations?.[REVISION] ?? 0);
  if (revision > 0 && revision !== running)
    throw wrong(`desired revision (${revision}) is different from the running revision (${running})`);
  if (!isSeen(object)) return waiting('Waiting for deployment spec update to be observed...');
  const conditions = listAt<{ type: string; reason?: string }>(object, 'status.conditions');
  if (conditions.some(({ type, reason }) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded'))
    throw wrong(`deployment ${name} exceeded its progress deadline`);
  const wanted = numberAt(object, 'spec.replicas');
  const updated = numberAt(object, 'status.updatedReplicas');
  const all = numberAt(object, 'status.replicas');
  const available = numberAt(object, 'status.availableReplicas');
  const begin = `Waiting for deployment ${name} rollout to finish:`;
  if (updated < wanted) return waiting(`${begin} ${updated} out of ${wanted} new replicas have been updated...`);
  if (all > updated) return waiting(`${begin} ${all - updated} old replicas are pending termination...`);
  if (available < updated) return waiting(`${begin} ${available} of ${updated} updated replicas are available...`);
  return done(`deployment ${name} successfully rolled out`);
}

function daemonSet(object: KubernetesObject): Progress {
  const name = JSON.stringify(object.metadata.name);
  if (at(object, 'spec.updateStrategy.type') !== 'RollingUpdate')
    throw wrong('rollout status is only available for RollingUpdate strategy type');
  if (!isSeen(object)) return waiting('Waiting for daemon set spec update to be observed...');
  const wanted = numberAt(object, 'status.desiredNumberScheduled');
  const updated = numberAt(object, 'status.updatedNumberScheduled');
  const available = numberAt(object, 'status.numberAvailable');
  const begin = `Waiting for daemon set ${name} rollout to finish:`;
  if (updated < wanted) return waiting(`${begin} ${updated} out of ${wanted} new pods have been updated...`);
  if (available < wanted) return waiting(`${begin} ${available} of ${wanted} updated pods are available...`);
  return done(`daemon set ${name} successfully rolled out`);
}

function statefulSet(object: KubernetesObject): Progress {
  if (at(object, 'spec.updateStrategy.type') !== 'RollingUpdate')
    throw wrong('rollout status is only available for RollingUpdate strategy type');
  if (numberAt(object, 'status.observedGeneration') === 0 || !isSeen(object))
    return waiting('Waiting for statefulset spec update to be observed...');
  const wanted = numberAt(object, 'spec.replicas');
  const ready = numberAt(object, 'status.readyReplicas');
  const updated = numberAt(object, 'status.updatedReplicas');
  if (ready < wanted) return waiting(`Waiting for ${wanted - ready} pods to be ready...`);
  const partition = at<number>(object, 'spec.updateStrategy.rollingUpdate.partition');
  if (at(object, 'spec.updateStrategy.rollingUpdate') !== undefined) {
    const left = wanted - (partition ?? 0);
    if (partition !== undefined && updated < left)
      return waiting(
        `Waiting for partitioned roll out to finish: ${updated} out of ${left} new pods have been updated...`,
      );
    return done(`partitioned roll out complete: ${updated} new pods have been updated...`);
  }
  const next = at(object, 'status.updateRevision');
  const current = at(object, 'status.currentRevision');
  if (next !== current)
    return waiting(`waiting for statefulset rolling update to complete ${updated} pods at revision ${next}...`);
  const count = numberAt(object, 'status.currentReplicas');
  return done(`statefulset rolling update complete ${count} pods at revision ${current}...`);
}
