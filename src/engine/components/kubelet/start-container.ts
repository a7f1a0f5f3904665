import type { Container, EphemeralContainer } from '../../../model/api/generated/types.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { onlyProbedPortsOf } from '../../../model/pods/probed-ports.ts';
import { extended } from '../../api/share.ts';
import type {
  ContainerConfig,
  CreateContainer,
  CreateContainerResponse,
  ExecSync,
  NetworkProbe,
  RuntimeImage,
  StartContainer,
  StartContainerResponse,
} from '../../os/cri/messages.ts';
import { nextAttempt, observed } from './copied-pods.ts';
import { environmentOf, expand } from './env.ts';
import { hashOf } from './hash.ts';
import { unsendable } from './hooks.ts';
import { descriptionOf, portsOf } from './image-hints.ts';
import { after, callRuntime, type Kubelet, podEvent, podRef, update, type Writable } from './kubelet.ts';
import { networkTarget } from './probes.ts';
import { cgroupOf } from './resize.ts';
import { initContainersOf, isSidecar, isTask, oomScoreAdj, securityOf } from './resources.ts';
import type { PodWorker, Run, WaitingReason } from './state.ts';
import { lowestStorageLimit } from './storage-limits.ts';
import { killContainers } from './termination.ts';
import { envFilesOf, mountsOf, subPathProblem } from './volumes.ts';
import { endSync, NO_PLAN, proceed } from './work.ts';

/** A container could not be started; the others get their turn, unless they wait for this one. */
export function containerFailed(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  reason: string,
  message: string,
  backOffUntil = 0,
): void {
  const plan = worker.plan ?? NO_PLAN;
  const reasons = { ...worker.reasons, [container.name]: { reason, message } };
  const until = backOffUntil === 0 ? plan.backOffUntil : Math.min(plan.backOffUntil || backOffUntil, backOffUntil);
  const failed = plan.failed || backOffUntil === 0;
  const next = update(k, worker, { reasons, plan: { ...plan, failed, backOffUntil: until } });
  // The others wait for an init container.
  if (initContainersOf(worker.pod).includes(container) && !isSidecar(container)) endSync(k, next);
  else proceed(k, next);
}

function withoutReason(reasons: Readonly<Record<string, WaitingReason>>, name: string) {
  if (reasons[name] === undefined) return reasons;
  const { [name]: _gone, ...rest } = reasons;
  return rest;
}

export function createContainer(k: Kubelet, worker: PodWorker, container: Container, image: RuntimeImage): void {
  const { name } = container;
  const config = rootProblem(worker, container, image.user) ?? containerConfig(k, worker, container);
  if (typeof config === 'string') {
    podEvent(k, worker.pod, 'Warning', 'Failed', `Error: ${config}`, name);
    containerFailed(k, worker, container, 'CreateContainerConfigError', config);
    return;
  }
  const podSandboxId = worker.sandbox?.id ?? '';
  update(k, worker, { task: { at: 'create', container: name, containerId: '', image } });
  const about = { uid: worker.uid, container: name };
  callRuntime<CreateContainer>(k, { type: 'createContainer', podSandboxId, config }, about);
}

/**
 * Why `runAsNonRoot` forbids a container.
 * Source: pkg/kubelet/kuberuntime/security_context_others.go (verifyRunAsNonRoot)
 */
function rootProblem({ pod }: PodWorker, { name, securityContext }: Container, user = '0'): string | undefined {
  if (!(securityContext?.runAsNonRoot ?? pod.spec.securityContext?.runAsNonRoot)) return undefined;
  const runAsUser = securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser;
  const about = `(pod: "${podRef(pod)}", container: ${name})`;
  if (runAsUser !== undefined)
    return runAsUser === 0 ? `container's runAsUser breaks non-root policy ${about}` : undefined;
  if (user === '0') return `container has runAsNonRoot and image will run as root ${about}`;
  if (/^\d+$/.test(user)) return undefined;
  return `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root ${about}`;
}

const NO_WORDS: readonly string[] = [];

/** The container as the runtime is to make it; a text says what stands in the way. */
function containerConfig(k: Kubelet, worker: PodWorker, container: Container): ContainerConfig | string {
  const environment = environmentOf(k, worker, container);
  if (typeof environment === 'string') return environment;
  const { envs, value } = environment;
  const problem = subPathProblem(container, value);
  if (problem !== undefined) return problem;
  const { command, args, stdin, stdinOnce } = container;
  const { pod } = worker;
  const storageBytes = lowestStorageLimit(pod);
  const seesProcessesOf = pod.spec.shareProcessNamespace ? '*' : (container as EphemeralContainer).targetContainerName;
  const envFiles = envFilesOf(worker, container);
  const security = securityOf(pod, container);
  const seen = observed(k, worker, container);
  const config: Writable<ContainerConfig> = {
    name: container.name,
    attempt: nextAttempt(k, worker, container.name),
    image: container.image ?? '',
    command: command ? command.map((word) => expand(word, value)) : NO_WORDS,
    args: args ? args.map((word) => expand(word, value)) : NO_WORDS,
    workingDir: container.workingDir ?? '',
    envs,
    mounts: mountsOf(k, worker, container, value),
    ports: portsOf(container),
    stopSignal: container.lifecycle?.stopSignal ?? '',
    terminationMessagePath: container.terminationMessagePath ?? '/dev/termination-log',
    terminationMessagePolicy: container.terminationMessagePolicy ?? 'File',
    hash: hashOf(container),
    linux: Object.assign(cgroupOf(container, pod), {
      oomScoreAdj: oomScoreAdj(pod, container, bytes(k.state.config.memory)),
    }),
  };
  if (pod.metadata.annotations || k.state.config.images)
    Object.assign(config, descriptionOf(pod, container, k.state.config));
  const onlyProbed = onlyProbedPortsOf(container);
  if (onlyProbed.length > 0) config.onlyProbedPorts = onlyProbed;
  if (stdin) config.stdin = stdinOnce ? 'once' : 'open';
  if (stdin && !container.tty) config.isPipe = true;
  if (seen?.is === 'exiting') config.observedExit = { exitCode: seen.exitCode ?? 0, reason: seen.reason ?? '' };
  if (seen === undefined && isTask(pod, container)) config.isTask = true;
  if (config.isTask && initContainersOf(pod).includes(container)) config.isInit = true;
  if (storageBytes !== undefined) config.storageBytes = storageBytes;
  if (seesProcessesOf) config.seesProcessesOf = seesProcessesOf;
  if (envFiles?.length) config.envFiles = envFiles;
  if (security) config.security = security;
  return config;
}

export function containerCreated(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  { error, code, containerId }: CreateContainerResponse,
): void {
  const { name } = container;
  if (error !== undefined) {
    podEvent(k, worker.pod, 'Warning', 'Failed', `Error: ${error}`, name);
    containerFailed(
      k,
      worker,
      container,
      code === 'InvalidArgument' ? 'CreateContainerConfigError' : 'CreateContainerError',
      error,
    );
    return;
  }
  podEvent(k, worker.pod, 'Normal', 'Created', 'Container created', name);
  const image = worker.task && 'image' in worker.task ? worker.task.image : null;
  const old = worker.runs[name];
  const run: Run = {
    id: containerId,
    podSandboxId: worker.sandbox?.id ?? '',
    podUid: worker.uid,
    name,
    attempt: nextAttempt(k, worker, name),
    state: 'CREATED',
    createdAt: k.env.wallNow,
    startedAt: 0,
    finishedAt: 0,
    exitCode: 0,
    reason: '',
    message: '',
    image: image?.repoTags[0] ?? container.image ?? '',
    imageRef: image?.repoDigests[0] ?? image?.id ?? '',
    hash: hashOf(container),
  };
  const before = old ? { ...worker.before, [name]: old } : worker.before;
  const task = { at: 'start' as const, container: name, containerId, image };
  update(k, worker, { runs: extended(worker.runs, { [name]: run }), before, task });
  callRuntime<StartContainer>(k, { type: 'startContainer', containerId }, { uid: worker.uid, container: name });
}

export function containerStarted(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  { error, startedAt, runsAs }: StartContainerResponse,
): void {
  const { name } = container;
  const created = worker.runs[name] as Run;
  if (error !== undefined) {
    podEvent(k, worker.pod, 'Warning', 'Failed', `Error: ${error}`, name);
    // The runtime reports a container that could not start as one that has exited with 128.
    const run: Run =
      created.state === 'EXITED'
        ? created
        : {
            ...created,
            state: 'EXITED',
            exitCode: 128,
            reason: 'StartError',
            message: error,
            startedAt: 0,
            finishedAt: k.env.wallNow,
          };
    // The next relist finds it dead.
    const plan = { ...(worker.plan ?? NO_PLAN), started: true };
    const failed = update(k, worker, { runs: { ...worker.runs, [name]: run }, plan });
    containerFailed(k, failed, container, 'RunContainerError', error);
    return;
  }
  podEvent(k, worker.pod, 'Normal', 'Started', 'Container started', name);
  // A process that ends at once may have been reported before the answer came.
  const run: Run =
    created.state === 'EXITED' ? created : { ...created, state: 'RUNNING', startedAt, ...(runsAs && { runsAs }) };
  const plan = { ...(worker.plan ?? NO_PLAN), started: true };
  const reasons = withoutReason(worker.reasons, name);
  const next = update(k, worker, { runs: { ...worker.runs, [name]: run }, reasons, plan });
  if (container.lifecycle?.postStart && run.state === 'RUNNING') runPostStart(k, next, container, run);
  else proceed(k, next);
}

function runPostStart(k: Kubelet, worker: PodWorker, container: Container, run: Run): void {
  const { name } = container;
  const { exec, httpGet, tcpSocket, sleep } = container.lifecycle?.postStart ?? {};
  const task = { at: 'post-start' as const, container: name, containerId: run.id, image: null };
  const waiting = update(k, worker, { task });
  const about = { uid: worker.uid, container: name, detail: 'post-start' };
  if (sleep) after(k, `post-start/${worker.uid}/${name}`, sleep.seconds * 1000);
  else if (exec) {
    const command = exec.command ?? [];
    callRuntime<ExecSync>(k, { type: 'execSync', containerId: run.id, command, timeoutSeconds: 0 }, about);
  } else {
    const target = networkTarget(waiting, container, { httpGet, tcpSocket });
    const error = unsendable(worker.pod, container, { httpGet }, target);
    if (error) postStartEnded(k, waiting, container, error);
    else
      callRuntime<NetworkProbe>(k, { type: 'networkProbe', containerId: run.id, ...target, timeoutSeconds: 0 }, about);
  }
}

/** The postStart hook has ended; `error` is what the status says when it failed. */
export function postStartEnded(k: Kubelet, worker: PodWorker, container: Container, error: string | undefined): void {
  if (error === undefined) {
    proceed(k, worker);
    return;
  }
  const { name } = container;
  podEvent(k, worker.pod, 'Warning', 'FailedPostStartHook', `PostStartHook failed`, name);
  const plan = { ...(worker.plan ?? NO_PLAN), failed: true };
  const reasons = { ...worker.reasons, [name]: { reason: 'PostStartHookError', message: error } };
  const failed = update(k, worker, { plan, reasons });
  killContainers(k, failed, [{ container: name, message: 'FailedPostStartHook' }]);
}
