/** The engine's interface to the worker: no DOM, no timers, no promises. Programs in Node use index.ts. */

import type { ClusterOptions } from '../model/cluster.ts';
import type { SavedChoices } from '../model/protocol/choices.ts';
import { isLarge } from '../model/runs/sizes.ts';
import { SimulatedCluster } from './cluster-acts.ts';
import { newState, stateOfRecording, stateOfSnapshot } from './cluster-state.ts';
import type { KernelAndInputs } from './inputs/state.ts';
import { type Choice, Choices } from './kernel/choices.ts';
import type { PackedSnapshot } from './kernel/pack.ts';
import { stopIfPartMissed } from './kernel/parts.ts';
import type { BaseBody, Message as KernelMessage } from './kernel/types.ts';
import { bootInSteps, switchOn, takeShortcuts } from './setup/bootstrap.ts';

export type { RestRequest, RestResponse } from '../model/api/rest.ts';
export type * from '../model/cluster.ts';
export type { Act, Outcome } from '../model/protocol/act.ts';
export type { SchedulingDecision } from '../model/views/scheduler.ts';
export { encodeBase64 } from './api/base64.ts';
export type { WatchEvent } from './api/client/messages.ts';
export { isRead } from './api/client/read-requests.ts';
export { outlineOf, readManifests } from './api/manifests.ts';
export { readYaml } from './api/read-yaml.ts';
export { requireSchemas } from './api/schema.ts';
export { lineOfField, parseYaml } from './api/yaml.ts';
export { continueFrom, SimulatedCluster, type TestedRequest } from './cluster-acts.ts';
export { KUBECTL } from './cluster-queries.ts';
export { parseImageReference } from './components/runtime/image-reference.ts';
export {
  imageNamed,
  inventedTagOf,
  needsOpenRegistry,
  pullError,
} from './components/runtime/images.ts';
export type { OutcomePoll } from './inputs/acts/act-target.ts';
export { perform } from './inputs/acts/acts.ts';
export { GroupError } from './inputs/acts/group-changes.ts';
export { unanswered } from './inputs/calls/calls.ts';
export { isLastPiece, type Piece } from './inputs/calls/pieces.ts';
export { ReadOnlyCall } from './inputs/calls/read-only-call.ts';
export { outputOfRead, undosIn } from './inputs/calls/read-only-command.ts';
export type { Crash } from './inputs/crash-recovery.ts';
export type { Position } from './inputs/event-loop.ts';
export { FAULT_KINDS, FaultError } from './inputs/faults/catalogue.ts';
export { randomFault } from './inputs/faults/chaos.ts';
export { type Choice, choicesUpTo, linked } from './kernel/choices.ts';
export { bytesBeside, type Moment } from './kernel/moment.ts';
export type { PackedSnapshot as Snapshot } from './kernel/pack.ts';
export { hash32, mix } from './kernel/random.ts';
export { nearestTick } from './kernel/time.ts';
export type { AnswerWork } from './observe/answer/answer.ts';
export { Consequences } from './observe/consequences.ts';
export type { ForecastWork, PrognosisWork } from './observe/diagnosis/forecast.ts';
export { changingCommandsIn, isInContainerAt, isWatchedAt, lastTypedWriteAt, ranLinesIn } from './observe/ran-lines.ts';
export { failedCommands } from './observe/refused-objects.ts';
export { type Foresight, Lookahead } from './observe/story/lookahead.ts';
export { watchForHappening } from './observe/story/next-happening.ts';
export { shownWith } from './observe/story/shown.ts';
export { admitsUnknown } from './os/cri/image-description.ts';
export { type FileUse, whileNotingFiles } from './programs/laptop/file-uses.ts';
export { OptionsError } from './setup/options.ts';

/** A message as programs see it. The types of the bodies are not part of the package's interface. */
export type Message<B extends BaseBody = BaseBody> = KernelMessage<B>;

/** At about 20 kB for each pod, this leaves a tab enough memory for the run's past. */
const PAGE_OBJECT_LIMIT = 10_000;

/** A large cluster has room for its 20,000 pods, their replacements and the objects of its nodes. */
const LARGE_OBJECT_LIMIT = 40_000;

/** A cluster for a page. With `choices` it generates the names and addresses that a saved run had. */
export const createCluster = (options: ClusterOptions = {}, choices?: SavedChoices): SimulatedCluster =>
  forPage(newState(options, choices));

/**
 * The same, a little at a time. Each call of the result boots on until `stop` says true, and returns how far that has
 * come, from 0 to 1, or the cluster.
 */
export function bootCluster(
  options: ClusterOptions,
  choices?: SavedChoices,
): (stop: () => boolean) => number | SimulatedCluster {
  const state = newState(options, choices, switchOn);
  const [kernel] = state;
  const start = kernel.now;
  const bootOn = bootInSteps(kernel, options);
  return (stop) => (start === 0 || bootOn(stop) ? forPage(state) : 1 - kernel.now / start);
}

function forPage(state: KernelAndInputs): SimulatedCluster {
  stopIfPartMissed();
  const cluster = new SimulatedCluster(...state);
  if (cluster.options.shortcuts) takeShortcuts(cluster.kernel);
  cluster.kernel.objectLimit = objectLimitOf(cluster.options);
  return cluster;
}

const objectLimitOf = (options: ClusterOptions): number =>
  isLarge(options) || options.copy ? LARGE_OBJECT_LIMIT : PAGE_OBJECT_LIMIT;

/** A page's cluster from a snapshot of this same engine. It has made the choices up to `last`, and goes on with `saved`. */
export function resumeCluster(snapshot: PackedSnapshot, last?: Choice, saved?: SavedChoices): SimulatedCluster {
  const cluster = new SimulatedCluster(...stateOfSnapshot(snapshot));
  const { kernel } = cluster;
  kernel.choices = new Choices(kernel, saved, last);
  kernel.objectLimit = objectLimitOf(cluster.options);
  return cluster;
}

/** The cluster with its past, for `continueRecording` in the same build. */
export const takeRecording = (cluster: SimulatedCluster): PackedSnapshot => cluster.recording();

/** A page's cluster from the recording of one with these options. */
export const continueRecording = (recording: PackedSnapshot, options: ClusterOptions): SimulatedCluster =>
  forPage(stateOfRecording(recording, options));
