import type { ConfigMap, Node, PersistentVolume, Pod } from '../../../../model/api/generated/types.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { creating, deleting, failureOf } from '../../../api/client/writes.ts';
import { annotated } from '../../../api/volume-matching.ts';
import { LOCAL_PATH, LOCAL_PATH_NAMESPACE, MINIKUBE_HOST_PATH, STORAGE_PROVISIONER } from '../../../api/volumes.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { controllerManager } from '../manager.ts';
import { failOrder, isToBeDeleted, minikubeVolumeOf, type Order, takeOrder, volumeOf } from '../volume/provisioning.ts';
import { claimsIn, isClaimKey, volumesIn } from '../volume/stores.ts';
import { helperPod, rootOn } from './helper-pod.ts';

/** A volume that is being made for an order or, without one, deleted. */
interface Task {
  readonly order?: Order;
  readonly volume?: PersistentVolume;
  readonly helper?: string;
  readonly since: number;
}

type Tasks = Table<Task>;

const HOME = `/api/v1/namespaces/${LOCAL_PATH_NAMESPACE}`;
const NODE_OF_VOLUME = 'local.path.provisioner/selected-node';
const HOSTNAME = 'kubernetes.io/hostname';
const POLL_MS = 1000;
const HELPER_TIMEOUT_MS = 120_000;
const newTasks = defineTable<Task>('local-path/tasks');

const provisioner: Controller<{ readonly tasks: Tasks }> = {
  name: 'local-path-provisioner',
  eventSource: LOCAL_PATH,
  watches: ['persistentvolumeclaims', 'persistentvolumes'],
  reads: ['nodes', 'storageclasses'],
  workers: 4,
  backoff: [15_000, 1_000_000],
  create: () => ({ tasks: newTasks() }),
  observe: (_state, { object }, context) => context.enqueue(objectKey(object)),
  sync({ tasks }, key, context) {
    const helper = tasks.get(key)?.helper;
    if (helper) return { calls: [{ method: 'GET', path: `${HOME}/pods/${helper}` }], progress: 'helper' };
    const task = isClaimKey(key) ? making(key, context) : removing(key, context);
    if (!('since' in task)) return task;
    tasks.set(key, task);
    return { calls: [{ method: 'GET', path: `${HOME}/configmaps/local-path-config` }], progress: 'settings' };
  },
  resume({ tasks }, key, progress, answers, context) {
    const answer = answers[0] as Answer;
    // What is there already was made before a restart.
    if (!isSuccess(answer) && answer.status !== 409) return fail(tasks, key, failureOf(answer), context);
    if (progress === 'settings') return sendHelper(tasks, key, answer.body as ConfigMap, context);
    if (progress === 'sent') return { requeueAfterMs: POLL_MS };
    if (progress === 'helper') return followHelper(tasks, key, answer.body as Pod, context);
    const order = tasks.delete(key)?.order;
    if (order)
      context.event(order.claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${order.name}`);
    // The claim may have been made anew meanwhile.
    return { requeueAfterMs: POLL_MS };
  },
};

/** kind's provisioner: a volume is a folder on the node of its first pod. Source: rancher/local-path-provisioner, provisioner.go */
export const definition = controllerManager({ component: provisioner.name, name: provisioner.name }, [provisioner]);

function making(key: string, context: ControllerContext): Task | Outcome {
  const ofMinikube = minikubeOrder(key, context);
  if (ofMinikube) return 'claim' in ofMinikube ? { order: ofMinikube, since: context.now } : ofMinikube;
  const order = takeOrder(LOCAL_PATH, key, context);
  if (!('claim' in order)) return order;
  const refusal = refusalOf(order);
  return refusal ? failOrder(order, refusal, context) : { order, since: context.now };
}

/** A minikube cluster in a snapshot of Orrery 1.0 has no provisioner of its own. Its folders are all on the first node. */
function minikubeOrder(key: string, context: ControllerContext): Order | Outcome | undefined {
  if (claimsIn(context).get(key)?.metadata.annotations?.[STORAGE_PROVISIONER] !== MINIKUBE_HOST_PATH) return undefined;
  const nodes = [...context.store<Node>('nodes').values()];
  const node = nodes.find(({ metadata }) => metadata.labels?.['minikube.k8s.io/primary'] === 'true');
  const order = node && takeOrder(MINIKUBE_HOST_PATH, key, context);
  return order && 'claim' in order ? { ...order, node } : order;
}

function refusalOf({ claim: { spec }, node }: Order): string | undefined {
  if (spec.volumeMode === 'Block') return `${LOCAL_PATH} does not support block volume provisioning`;
  if (spec.selector) return 'claim.Spec.Selector is not supported';
  if (spec.accessModes?.some((mode) => mode.endsWith('Many')))
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes';
  return node ? undefined : 'configuration error, no node was specified';
}

function removing(key: string, context: ControllerContext): Task | Outcome {
  const volume = volumesIn(context).get(key);
  if (!volume || ![LOCAL_PATH, MINIKUBE_HOST_PATH].some((name) => isToBeDeleted(name, volume))) return DONE;
  // The folder has gone with its node.
  if (!context.store('nodes').has(volume.metadata.annotations?.[NODE_OF_VOLUME] ?? ''))
    return { calls: [deleting(volume)] };
  return { volume, since: context.now };
}

function sendHelper(tasks: Tasks, key: string, settings: ConfigMap, context: ControllerContext): Outcome {
  const task = tasks.get(key) as Task;
  const volume = task.order ? plannedVolume(task.order, settings) : task.volume;
  if (!volume) return fail(tasks, key, `no local path available on node ${task.order?.node?.metadata.name}`, context);
  const { name, annotations } = volume.metadata;
  const place = { node: annotations?.[NODE_OF_VOLUME] ?? '', folder: volume.spec.hostPath?.path ?? '' };
  const helper = helperPod({ action: task.order ? 'create' : 'delete', volume: name, ...place }, settings);
  tasks.set(key, { ...task, volume, helper: helper.metadata.name });
  return { calls: [creating(helper)], progress: 'sent' };
}

function plannedVolume(order: Order, settings: ConfigMap): PersistentVolume | undefined {
  const { name: node = '', labels } = order.node?.metadata ?? {};
  const { namespace, name } = order.claim.metadata;
  if (order.storageClass.provisioner === MINIKUBE_HOST_PATH)
    return annotated(minikubeVolumeOf(order), { [NODE_OF_VOLUME]: node });
  const root = rootOn(node, settings);
  if (root === undefined) return undefined;
  const hostPath = { path: `${root}/${order.name}_${namespace}_${name}`, type: 'DirectoryOrCreate' } as const;
  return annotated(volumeOf(order, { hostPath }, HOSTNAME, labels?.[HOSTNAME] ?? node), { [NODE_OF_VOLUME]: node });
}

function followHelper(tasks: Tasks, key: string, helper: Pod, context: ControllerContext): Outcome {
  const { order, volume, since } = tasks.get(key) as Task;
  if (volume && helper.status?.phase === 'Succeeded') {
    const last: Call = order ? creating(volume) : deleting(volume);
    return { calls: [last, deleting(helper)], progress: 'stored' };
  }
  if (context.now - since < HELPER_TIMEOUT_MS) return { requeueAfterMs: POLL_MS };
  context.call(deleting(helper), 'cleanup');
  return fail(
    tasks,
    key,
    `failed to ${order ? 'create' : 'delete'} volume ${volume?.metadata.name}: create process timeout after 120 seconds`,
    context,
  );
}

function fail(tasks: Tasks, key: string, why: string, context: ControllerContext): Outcome {
  const { order, volume } = tasks.delete(key) as Task;
  if (order) return failOrder(order, why, context);
  if (volume) context.event(volume, 'Warning', 'VolumeFailedDelete', why);
  return { retry: why };
}
