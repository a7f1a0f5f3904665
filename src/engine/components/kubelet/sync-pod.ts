import type { PodDNSConfig } from '../../../model/api/generated/types.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import type {
  DnsConfig,
  PodSandboxConfig,
  PodSandboxStatusRequest,
  RunPodSandbox,
  RunPodSandboxResponse,
} from '../../os/cri/messages.ts';
import { beginContainer } from './begin-container.ts';
import { claimsAreKnown } from './claims.ts';
import { computePodActions, type Kill, type Observed, type PodActions } from './compute-pod-actions.ts';
import { disksAreMounted } from './disks.ts';
import { hashOf } from './hash.ts';
import { ensureImage } from './image-pulls.ts';
import { nextImageVolume } from './image-volumes.ts';
import { after, callRuntime, grpcError, type Kubelet, podEvent, update, type Writable } from './kubelet.ts';
import { tinyMemoryLimitOf } from './memory-volumes.ts';
import { configuredDns } from './pod-dns.ts';
import { objectsAreKnown, reportMissingPullSecrets, runtimeHandlerOf } from './pod-objects.ts';
import { waitsForVictims } from './preemption.ts';
import { probeResult } from './probe-results.ts';
import { startProbes } from './probes.ts';
import { actuate, allocate, cgroupOf, restartsForResize } from './resize.ts';
import { containersOf, debuggersOf, initContainersOf } from './resources.ts';
import { isRestartingAll } from './restart-all.ts';
import { settingsOf } from './settings.ts';
import type { KubeletConfig, PodWorker } from './state.ts';
import { ensureMirror } from './static-pods.ts';
import { refreshStatus, reportSandboxReady } from './status-manager.ts';
import { beginTermination, killContainers, removeContainers } from './termination.ts';
import { announceUnmodelled } from './unmodelled.ts';
import { mountProblem } from './volumes.ts';
import { endSync, fail, NO_PLAN } from './work.ts';

/** Mounts are tried again after 500 ms, doubling to 2 min 2 s. Source: pkg/util/goroutinemap/exponentialbackoff */
const MOUNT_RETRY_MS = 500;
const MAX_MOUNT_RETRY_MS = 122_000;

/**
 * One sync of a pod: status first, then what brings it closer to its spec. Everything that this sync does is published
 * by the next one. Source: pkg/kubelet/kubelet.go (SyncPod)
 */
export function syncPod(k: Kubelet, synced: PodWorker): void {
  // A kubelet that finds containers running looks at their probes before it says anything about them.
  if (synced.syncedAt === 0 && synced.sandbox !== null) startProbes(k, synced);
  const worker = update(k, allocate(k, synced), { again: false, syncedAt: k.env.now, plan: NO_PLAN });
  reconcile(k, refreshStatus(k, worker));
}

function reconcile(k: Kubelet, synced: PodWorker): void {
  const { state, env } = k;
  let worker = synced;
  const { pod, status } = worker;
  if (status.phase === 'Failed' || status.phase === 'Succeeded') {
    beginTermination(k, worker, undefined);
    return;
  }
  const { node } = k.state;
  if (worker.sandbox === null && !pod.spec?.hostNetwork && !node.networkReady) {
    podEvent(k, pod, 'Warning', 'NetworkNotReady', `network is not ready: ${node.networkMessage}`);
    update(k, worker, { endedAt: env.now });
    return;
  }
  if (worker.isStatic) ensureMirror(k, worker);
  if (!objectsAreKnown(k, worker)) {
    state.waiting.set(worker.uid, true);
    update(k, worker, { task: { at: 'objects' } });
    return;
  }
  if (waitsForVictims(k, worker)) {
    after(k, `mount/${worker.uid}`, MOUNT_RETRY_MS);
    return;
  }
  if (!claimsAreKnown(k, worker)) return;
  const problem = mountProblem(k, worker);
  if (problem !== undefined) {
    podEvent(k, pod, 'Warning', 'FailedMount', problem);
    const delay = Math.min(MOUNT_RETRY_MS * 2 ** worker.mountFailures, MAX_MOUNT_RETRY_MS);
    update(k, worker, { endedAt: env.now, mountFailures: worker.mountFailures + 1 });
    after(k, `mount/${worker.uid}`, delay);
    return;
  }
  if (!disksAreMounted(k, worker)) return;
  if (pod.spec.imagePullSecrets && !hasFeature(env.version, 'PullSecretEventsAfterFailure'))
    reportMissingPullSecrets(k, pod);
  if (isRestartingAll(status)) {
    killForRestart(k, worker);
    return;
  }
  // A wrong clock makes a new container look older than the kubelet, as if it had been ready all the time.
  if (startProbes(k, worker)) worker = refreshStatus(k, worker);
  const actions = computePodActions(observedOf(k, worker));
  const { createSandbox, attempt, start } = actions;
  const running = start.filter((name) => worker.runs[name]?.state === 'RUNNING');
  const plan = { createSandbox, attempt, start, failed: false, backOffUntil: 0, started: false, running };
  if (createSandbox || attempt > 0 || start.length > 0) worker = update(k, worker, { plan });
  carryOut(k, actuate(k, worker), actions);
}

function killForRestart(k: Kubelet, worker: PodWorker): void {
  const containers = [...containersOf(worker.pod), ...initContainersOf(worker.pod)];
  const kills = containers.map(({ name }): Kill => ({ container: name, message: 'killing', isImmediate: true }));
  killContainers(k, update(k, worker, { plan: { ...NO_PLAN, started: true, removesContainers: true } }), kills);
}

function observedOf({ state }: Kubelet, worker: PodWorker): Observed {
  const { pod, sandbox, runs, uid } = worker;
  return {
    pod,
    sandbox,
    runs,
    probe: (name, type) => probeResult(state, uid, name, type, runs[name]?.id),
    hash: hashOf,
    restartsForResize: (container) => restartsForResize(worker, container),
  };
}

function carryOut(k: Kubelet, worker: PodWorker, { killPod, createSandbox, kill }: PodActions): void {
  if (killPod) {
    if (createSandbox) {
      podEvent(k, worker.pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
    }
    killContainers(k, worker, 'all');
  } else if (kill.length > 0) killContainers(k, worker, kill);
  else goOn(k, worker);
}

/** `PodWork.proceed` */
export function goOn(k: Kubelet, worker: PodWorker): void {
  const plan = worker.plan ?? NO_PLAN;
  if (worker.stage !== 'sync') {
    endSync(k, worker);
    return;
  }
  if (plan.createSandbox) {
    runSandbox(k, worker);
    return;
  }
  const next = plan.start[0];
  if (next === undefined) {
    endSync(k, plan.removesContainers ? removeContainers(k, worker, debuggersOf(worker.pod)) : worker);
    return;
  }
  const volume = nextImageVolume(worker);
  if (volume) ensureImage(k, worker, volume);
  else beginContainer(k, update(k, worker, { plan: { ...plan, start: plan.start.slice(1) } }), next);
}

function runSandbox(k: Kubelet, worker: PodWorker): void {
  const { runtimeClassName } = worker.pod.spec;
  const runtimeHandler = runtimeHandlerOf(k, runtimeClassName);
  if (runtimeHandler === undefined) {
    failSandbox(k, worker, `runtimeclass.node.k8s.io "${runtimeClassName}" not found`);
    return;
  }
  const dns = configuredDns(k, worker.pod);
  if (typeof dns === 'string') {
    failSandbox(k, worker, dns);
    return;
  }
  announceUnmodelled(k, worker.pod);
  const config = Object.assign(sandboxConfig(worker, k.state.config), dns);
  const request: Writable<Omit<RunPodSandbox, 'requestId'>> = { type: 'runPodSandbox', config };
  const memoryLimitBytes = tinyMemoryLimitOf(worker.pod);
  if (memoryLimitBytes !== undefined) request.memoryLimitBytes = memoryLimitBytes;
  if (runtimeHandler !== '') request.runtimeHandler = runtimeHandler;
  update(k, worker, { task: { at: 'sandbox' } });
  callRuntime<RunPodSandbox>(k, request, { uid: worker.uid });
}

function failSandbox(k: Kubelet, worker: PodWorker, why: string): void {
  podEvent(k, worker.pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${why}`);
  endSync(k, fail(k, worker));
}

function sandboxConfig({ pod, uid, plan }: PodWorker, kubelet: KubeletConfig): PodSandboxConfig {
  const { metadata, spec } = pod;
  const { hostNetwork = false, hostAliases, subdomain, dnsPolicy, dnsConfig } = spec;
  const sysctls = spec.securityContext?.sysctls;
  const namespace = metadata.namespace ?? 'default';
  const short = (spec.hostname ?? metadata.name).slice(0, 63);
  const domain = subdomain && `${subdomain}.${namespace}.svc.${settingsOf(kubelet).clusterDomain}`;
  const isFull = domain && spec.setHostnameAsFQDN;
  const portMappings: PodSandboxConfig['portMappings'][number][] = [];
  for (const { ports } of containersOf(pod)) {
    for (const { protocol = 'TCP', containerPort, hostPort, hostIP = '' } of ports ?? []) {
      if (hostPort) portMappings.push({ protocol, containerPort, hostPort, hostIP });
    }
  }
  const config: Writable<PodSandboxConfig> = {
    name: metadata.name,
    namespace,
    uid,
    attempt: plan?.attempt ?? 0,
    hostname: hostNetwork ? kubelet.name : (spec.hostnameOverride ?? (isFull ? `${short}.${domain}` : short)),
    hostNetwork,
    labels: metadata.labels ?? {},
    annotations: metadata.annotations ?? {},
    portMappings,
  };
  if (domain && !isFull && !spec.hostnameOverride) config.domain = domain;
  if (hostAliases) config.hosts = hostAliases.map(({ ip, hostnames = [] }) => [ip, ...hostnames].join('\t'));
  if (dnsPolicy === 'None' || dnsPolicy === 'Default') config.dnsPolicy = dnsPolicy;
  if (dnsPolicy === 'ClusterFirstWithHostNet') config.dnsPolicy = 'ClusterFirst';
  if (dnsConfig) config.dns = ownDns(dnsConfig);
  if (sysctls)
    config.sysctls = Object.fromEntries(sysctls.map(({ name, value }) => [name.replaceAll('/', '.'), value]));
  if (spec.hostPID) config.hostPID = true;
  if (spec.resources) config.resources = cgroupOf(spec, pod);
  return config;
}

function ownDns({ nameservers = [], searches = [], options = [] }: PodDNSConfig): DnsConfig {
  const written = options.map(({ name, value }) => (value === undefined ? `${name}` : `${name}:${value}`));
  return { servers: nameservers, searches, options: written };
}

export function sandboxCreated(k: Kubelet, worker: PodWorker, answer: RunPodSandboxResponse): void {
  if (answer.error !== undefined) {
    failSandbox(k, worker, grpcError(answer));
    return;
  }
  const plan = worker.plan ?? NO_PLAN;
  const sandbox = {
    id: answer.podSandboxId,
    ip: '',
    ready: true,
    attempt: plan.attempt,
    hostNetwork: worker.pod.spec?.hostNetwork === true,
  };
  const oldSandboxes = worker.sandbox ? [...worker.oldSandboxes, worker.sandbox.id] : worker.oldSandboxes;
  update(k, worker, { sandbox, oldSandboxes, task: { at: 'sandbox-status' } });
  callRuntime<PodSandboxStatusRequest>(k, { type: 'podSandboxStatus', podSandboxId: sandbox.id }, { uid: worker.uid });
}

export function sandboxInspected(k: Kubelet, worker: PodWorker, ip: string): void {
  if (worker.sandbox === null) return;
  const plan = { ...(worker.plan ?? NO_PLAN), createSandbox: false, started: true };
  const ready = update(k, worker, { sandbox: { ...worker.sandbox, ip }, plan });
  goOn(k, hasFeature(k.env.version, 'SandboxReadyBeforePull') ? reportSandboxReady(k, ready) : ready);
}
