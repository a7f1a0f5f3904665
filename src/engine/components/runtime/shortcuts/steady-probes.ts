/**
 * A probe that passes, changes nothing and depends only on its own pod is steady: the kubelet skips it until the
 * runtime says that something in that pod has changed.
 *
 * A probe is steady if all of this holds:
 * - It has passed, and has changed no file, process or log, except for a line in a web server's access log.
 * - It has asked nobody outside its pod, and has not read the clock, a random number, `/proc` or `/sys`.
 * - No request waits in the pod, and the node has CPU time to spare.
 * - Every program of the pod has started, and the server that answers has no answer that changes with time. One
 *   that is code, such as a Node.js app, always may have.
 *
 * The runtime sends `resumeProbes` as soon as anything could change an answer:
 * - A container of the pod starts, ends, gets a signal, runs a command, or has a volume rewritten.
 * - A request from outside reaches the pod. A container under load is therefore probed in every period.
 * - The containers of the node want nearly all of its CPUs. That resumes the probes of every pod there.
 * - A probe gets a fault, somebody follows a log, a shell or a tool works on the node, or another pod writes to a
 *   volume from the node's disk.
 *
 * A change whose pod is not known resumes all probes of the node. They go on in their old periods, and are skipped
 * again after their next pass. Until then, `probeAt` counts the skipped passes for whoever reads a probe's history, and
 * `readLog` adds their lines to the access log.
 *
 * A failing probe is always sent, because each failure counts up an Event. The probes of the control plane are
 * heartbeats.
 *
 * Whatever newly lets an answer depend on time, or on something outside the tables that `versionOf` counts, has to be
 * added here.
 */
import { type Body, type Effect, type Env, type Message, type Step, send } from '../../../kernel/types.ts';
import type { ExecSync, NetworkProbe } from '../../../os/cri/messages.ts';
import type { ShellWorld } from '../../../os/shell/world.ts';
import { logRepeated, skippedLines } from '../logs.ts';
import { programsOf } from '../processes.ts';
import type { Behaviour } from '../software/behaviour.ts';
import type { Container, ContainerdBody, ContainerdState, SteadyProbe } from '../state.ts';
import { KUBELET } from '../volumes.ts';
import { WATCH_KEY } from '../work/state.ts';

/** A probe that was due this recently would still be on its way, and so would meet a change. */
const UNDER_WAY_MS = 4;

/** These come for each pod that starts, and cannot change an answer. */
const ABOUT_NO_POD: ReadonlySet<string> = new Set(['runPodSandbox', 'cniResult', 'podSandboxStatus', 'imageStatus']);

/** Differs after anything has happened on the node that an answer could depend on, or that a probe would leave behind. */
export const versionOf = (state: ContainerdState): number =>
  state.containers.changes +
  state.files.changes +
  state.volumes.changes +
  state.logLengths.changes +
  state.probeFaults.length +
  state.followers.size +
  (state.meters ? 1 : 0);

/** Runs a step of the runtime. It takes the kubelet's offers, and resumes the probes of a pod that the step has changed. */
export function withSteadyProbes(
  step: Step<ContainerdState, ContainerdBody>,
  state: ContainerdState,
  message: Message<ContainerdBody>,
  env: Env,
): Effect[] {
  const { body } = message;
  if (body.type === 'resumeProbes') return resume(state, body.podUid, env.now);
  if ((body.type === 'networkProbe' || body.type === 'execSync') && body.everyMs) offer(state, body, message.sentAt);
  if (state.steady.size === 0 || ABOUT_NO_POD.has(body.type)) return step(state, message, env);
  const isKubeletLost = body.type === 'connectionLost' && body.peer === state.subscriber;
  const row = subjectOf(state, body);
  const version = versionOf(state);
  const files = state.files.changes;
  const lines = state.probeLines.changes;
  const wasCrowded = state.recentLoad?.isCrowded;
  const taken = state.recentLoad?.backlogs.changes;
  const effects = step(state, message, env);
  const isWatch = body.type === 'timer' && body.key === WATCH_KEY;
  const isLoaded = !isWatch && (state.recentLoad?.backlogs.changes ?? 0) !== (taken ?? 0);
  if (state.recentLoad?.isCrowded && !wasCrowded) effects.push(...resume(state, undefined, env.now));
  else if (versionOf(state) !== version || isKubeletLost || isLoaded) {
    const isOwn = row !== undefined && !reachesOthers(state, row, state.files.changes !== files);
    const podUid = isOwn ? row.podUid : podOf(state, body);
    effects.push(...resume(state, podUid, env.now));
  } else if (row !== undefined) follow(state, row, effects, state.probeLines.changes - lines, env.now);
  return effects;
}

/** Writes the log lines of the skipped probes of a pod, or of all pods, and has the kubelet send those probes again. */
export function resume(state: ContainerdState, podUid: string | undefined, now: number): Effect[] {
  const keys = [...(podUid === undefined ? state.steady.keys() : state.steady.keysBy('pod', podUid))];
  const until = now - UNDER_WAY_MS;
  for (const key of keys) end(state, key, until);
  return keys.length === 0 ? [] : [send(state.subscriber, { type: 'resumeProbes', podUid, until }, { periodic: true })];
}

function end(state: ContainerdState, key: string, now: number): void {
  const probe = state.steady.delete(key);
  const lines = probe?.pending === undefined && probe && skippedLines(probe, now);
  if (lines && probe.line) logRepeated(state, probe.line.of, lines);
}

function offer(state: ContainerdState, request: NetworkProbe | ExecSync, since: number): void {
  const { containerId, probe, requestId, everyMs = 0 } = request;
  const key = `${containerId}/${probe}`;
  // The kubelet has heard of a change before it heard that the probe was steady.
  end(state, key, since - 1);
  const row = state.containers.get(containerId);
  const kind = request.type === 'networkProbe' ? request.handler.kind : 'exec';
  if (row === undefined || state.subscriber === '' || !isPredictable(state, row, kind, since)) return;
  state.steady.set(key, { key, podUid: row.podUid, since, everyMs, pending: requestId, line: undefined });
}

/** Whether neither time nor the present load can change what the pod's servers answer to this kind of request. */
function isPredictable(state: ContainerdState, { podSandboxId }: Container, kind: string, now: number): boolean {
  const answersAlike = ({ component, isProxy, answeredBy, argv, routes = [] }: Behaviour, upMs: number): boolean =>
    component === undefined &&
    !isProxy &&
    (!answeredBy || (kind === 'grpc' && !argv.some((word) => word.includes('delay-unhealthy')))) &&
    routes.every(({ afterMs = 0, calls, cpuMs }) => afterMs <= upMs && !calls && cpuMs === undefined);
  const rows = state.containers.by('sandbox', podSandboxId);
  const isBusy = ({ id }: Container): boolean => (state.recentLoad?.backlogs.get(id)?.queue.at(-1) ?? now) > now;
  if (kind !== 'tcp' && (state.recentLoad?.isCrowded || rows.some(isBusy))) return false;
  for (const row of rows)
    for (const { program, since } of row.state === 'RUNNING' ? programsOf(row) : [])
      if (now < since + program.startMs || (kind !== 'tcp' && kind !== 'exec' && !answersAlike(program, now - since)))
        return false;
  return true;
}

/** Looks at what a step has sent for the pod's pending probes: a request to somebody else ends an offer, a pass takes it. */
function follow(state: ContainerdState, row: Container, effects: readonly Effect[], lines: number, now: number): void {
  for (const probe of state.steady.by('pod', row.podUid)) {
    const { key } = probe;
    if (probe.pending === undefined) continue;
    const bodies: Body[] = [];
    for (const effect of effects) if (effect.effect === 'send') bodies.push(effect.body);
    const answer = bodies.find(({ reply, requestId }) => reply && requestId === probe.pending);
    const asksOthers = (body: Body): boolean =>
      body.type === 'apiRequest' ||
      body.type === 'machineRequest' ||
      (body.type === 'connect' &&
        (body.address !== body.source || state.meters !== undefined || !isPredictable(state, row, 'http', now)));
    if (answer === undefined ? lines > 0 || bodies.some(asksOthers) : lines > 1 || !hasPassed(answer))
      state.steady.delete(key);
    else if (answer !== undefined) {
      Object.assign(answer, { isSteady: true });
      state.steady.set(key, {
        ...probe,
        pending: undefined,
        line: lines > 0 ? newestLine(state, row, now) : undefined,
      });
    }
  }
}

function hasPassed(body: Body): boolean {
  if (body.type === 'execSyncResponse') return body.exitCode === 0 && body.error === undefined;
  if (body.type !== 'networkProbeResponse') return false;
  const { outcome, statusCode = 200, grpcStatus = 'SERVING' } = body;
  return outcome === 'connected' && statusCode >= 200 && statusCode < 300 && grpcStatus === 'SERVING';
}

/** The line that a container of the pod has logged just now. */
function newestLine(state: ContainerdState, { podSandboxId }: Container, now: number): SteadyProbe['line'] {
  for (const { id, startedAt, upSince } of state.containers.by('sandbox', podSandboxId)) {
    const line = state.probeLines.get(id)?.at(-1);
    if (line?.last === startedAt + now - upSince) return { of: id, text: line.text, at: line.last };
  }
  return undefined;
}

/** The container that a message is about, if it is about one. */
function subjectOf(state: ContainerdState, body: ContainerdBody): Container | undefined {
  const [kind = '', id = String(body.requestId)] = body.type === 'timer' ? body.key.split('/') : [body.type];
  const asker =
    kind === 'net' || kind === 'connectAnswer' || kind === 'apiResponse' ? state.asks.get(id)?.asker : undefined;
  const key = asker?.key ?? ('containerId' in body ? body.containerId : id);
  return state.containers.get(
    asker?.for === 'exec' || kind.startsWith('exec-') || kind === 'exec'
      ? (state.execs.get(key)?.containerId ?? '')
      : key,
  );
}

/** The pod that a message is about which names no container. */
function podOf({ sandboxes }: ContainerdState, body: ContainerdBody): string | undefined {
  if (body.type === 'writeVolume') return body.hostPath.split('/')[5];
  if (body.type === 'createContainer') return sandboxes.get(body.podSandboxId)?.config.uid;
  // Its probes have ended with its containers, and no pod has an empty UID.
  if (body.type === 'removePodSandbox') return '';
  return body.type === 'stopPodSandbox' ? sandboxes.get(body.podSandboxId)?.config.uid : undefined;
}

/** Whether a container can signal the processes of other pods, or may have written files that they see. */
const reachesOthers = (
  { sandboxes }: ContainerdState,
  { podSandboxId, config }: Container,
  hasWritten: boolean,
): boolean =>
  sandboxes.get(podSandboxId)?.config.hostPID === true ||
  (hasWritten && config.mounts.some(({ hostPath }) => !hostPath.startsWith(`${KUBELET}pods/`)));

/** A command that reads the clock, a random number or the kernel's files may say something else next time. */
export function watchingTime<World extends ShellWorld>(state: ContainerdState, row: Container, world: World): World {
  if (!state.steady.hasAny('pod', row.podUid)) return world;
  const isPending = (key: string): boolean => state.steady.get(key)?.pending !== undefined;
  const keys = [...state.steady.keysBy('pod', row.podUid)].filter(isPending);
  if (keys.length === 0) return world;
  const { wallNow, startedAt, random, readFile } = world;
  const varying = <T>(value: T): T => {
    for (const key of keys) state.steady.delete(key);
    return value;
  };
  return Object.defineProperties(world, {
    wallNow: { get: () => varying(wallNow) },
    startedAt: { get: () => varying(startedAt) },
    random: { value: () => varying(random()) },
    readFile: { value: (path: string) => readFile(/^\/(proc|sys)\//.test(path) ? varying(path) : path) },
  });
}
