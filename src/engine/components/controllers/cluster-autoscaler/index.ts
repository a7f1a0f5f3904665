import type { Pod } from '../../../../model/api/generated/types.ts';
import type { NodeGroup } from '../../../../model/views/cloud.ts';
import { cloudCall, errorOf } from '../../../api/client/cloud-api.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import type { Delta } from '../../../api/client/state.ts';
import { type Effect, log, type Message } from '../../../kernel/types.ts';
import { ignoredLine, StartError } from '../../../os/node/flags.ts';
import type { Controller, ControllerContext } from '../controller.ts';
import { controllerManager, type ManagerDefinition } from '../manager.ts';
import { groupsOf } from './groups.ts';
import { resumeNode, syncNode } from './removal.ts';
import { statusEvent, warn, writeFirstStatus } from './report.ts';
import { type Order, orderAnswered } from './scale-up.ts';
import { runScan } from './scan.ts';
import { type Settings, settingsOf } from './settings.ts';
import { isUnschedulable } from './snapshot.ts';
import { type AutoscalerState, newState } from './state.ts';

const NAME = 'cluster-autoscaler';
const SCAN = 'scan';
/** This timer does nothing. It keeps the cluster from counting as settled while a node waits for its removal. */
const REMOVAL_DUE = 'removal-due';
/** The view has the verdicts on so many nodes. */
const MOST_SHOWN = 200;

type Tag = readonly ['groups' | 'status'] | readonly ['order', Order] | readonly ['overdue', machine: string];

/** Adds nodes for pods that fit nowhere, and removes nodes that are not needed. The keys of its queue are nodes. */
const autoscaler: Controller<AutoscalerState> = {
  name: NAME,
  watches: ['pods'],
  reads: [
    'nodes',
    'namespaces',
    'configmaps',
    'daemonsets',
    'poddisruptionbudgets',
    'persistentvolumeclaims',
    'persistentvolumes',
    'storageclasses',
  ],
  workers: 10,
  create: newState,
  start(state, context) {
    const { writesStatus, scanMs } = state.settings as Settings;
    if (writesStatus) writeFirstStatus(state, context);
    // A new cluster has the size that was asked for, so the first scan waits until its boot is over.
    planScan(state, context, Math.max(context.now, scanMs));
  },
  observe(state, delta, context) {
    const pod = delta.object as Pod;
    if (delta.type !== 'delete' && isUnschedulable(pod)) state.unschedulable.set(objectKey(pod), true);
    else state.unschedulable.delete(objectKey(pod));
    if (state.hasNews || !isNews(delta)) return;
    state.hasNews = true;
    if (state.nextScanAt !== null) planScan(state, context, state.nextScanAt);
  },
  timer(state, name, context) {
    if (name !== SCAN) return;
    state.nextScanAt = null;
    state.hasNews = false;
    context.call(cloudCall({ action: 'ListNodeGroups', name: '' }), ['groups']);
  },
  answered(state, given, answer, context) {
    const tag = given as Tag;
    if (tag[0] === 'groups') takeGroups(state, answer, context);
    else if (tag[0] === 'order') orderAnswered(state, tag[1], answer, context);
    else if (tag[0] === 'status' && !isSuccess(answer)) state.status = '';
    else if (tag[0] === 'overdue' && isSuccess(answer))
      statusEvent(context, 'Normal', 'DeleteUnregistered', `Removed unregistered node ${tag[1]}`);
  },
  sync: syncNode,
  resume: resumeNode,
  view: ({ judged }) => ({
    verdicts: Object.fromEntries(
      [...judged.entries()].slice(0, MOST_SHOWN).map(([node, { verdict }]) => [node, verdict]),
    ),
  }),
};

/** A pod has found no node, or has left one. Scans are regular, and this only says that the next one is no routine. */
function isNews({ type, object, old }: Delta): boolean {
  return type === 'delete' || (isUnschedulable(object as Pod) && !(old && isUnschedulable(old as Pod)));
}

function planScan(state: AutoscalerState, context: ControllerContext, at: number): void {
  state.nextScanAt = at;
  context.setTimer(SCAN, at - context.now, { periodic: !state.hasNews });
}

function takeGroups(state: AutoscalerState, answer: Answer, context: ControllerContext): void {
  const settings = state.settings as Settings;
  if (isSuccess(answer)) {
    const listed = (answer.body as { groups: readonly NodeGroup[] }).groups;
    if (!state.hasScanned)
      for (const { name } of settings.groups.filter((one) => !listed.some((group) => group.name === one.name)))
        warn(context, 'cloud_provider.go:88', `Node group ${name} does not exist in the cloud provider`);
    state.hasScanned = true;
    const groups = groupsOf(listed, { state, settings, context });
    if (runScan({ state, settings, context, groups })) state.hasNews = true;
    awaitRemoval(state, settings, context);
  } else warn(context, 'static_autoscaler.go:349', `Failed to refresh cloud provider config: ${errorOf(answer)}`);
  planScan(state, context, context.now + settings.scanMs);
}

function awaitRemoval({ judged }: AutoscalerState, { scanMs }: Settings, context: ControllerContext): void {
  const times = [...judged.values()].flatMap(({ verdict }) => verdict.dueAt ?? []);
  if (times.length === 0) context.cancelTimer(REMOVAL_DUE);
  else context.setTimer(REMOVAL_DUE, Math.max(0, Math.min(...times) - context.now) + 2 * scanMs, { periodic: false });
}

const manager = controllerManager({ component: NAME, name: NAME }, [autoscaler]);

/** Cluster Autoscaler v1.35, with the model's cloud as its provider. Source: kubernetes/autoscaler, cluster-autoscaler */
export const definition: ManagerDefinition = {
  ...manager,
  step(state, message, env) {
    if ((message as Message).body.type !== 'start') return manager.step(state, message, env);
    try {
      const own = state.manager.controllers[NAME]?.own as AutoscalerState;
      own.settings = settingsOf(state.manager.config.args ?? []);
      return [...own.settings.ignored.map((what) => log(ignoredLine(what))), ...manager.step(state, message, env)];
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      return refusal(error);
    }
  },
};

const refusal = ({ message, isUsage }: StartError): Effect[] => [
  log(isUsage ? message : `{klogError} main.go:317] Failed to create autoscaler: ${message}`),
  { effect: 'exit', exitCode: isUsage ? 2 : 255 },
];
