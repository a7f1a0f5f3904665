import type { PodDNSConfig } from '../../../model/api/generated/types.ts';
import { extended } from '../../api/share.ts';
import { CNI_ADD_MS, CREATE_MS, PAUSE_MS, START_MS } from '../../os/cri/durations.ts';
import type {
  DnsConfig,
  PodSandboxConfig,
  PodSandboxStatusRequest,
  RunPodSandbox,
  RunPodSandboxResponse,
} from '../../os/cri/messages.ts';
import { beginContainer } from './begin-container.ts';
import { claimsAreKnown } from './claims.ts';
import { computePodActions, type Observed, type PodActions } from './compute-pod-actions.ts';
import { disksAreMounted } from './disks.ts';
import { hashOf } from './hash.ts';
import { after, callRuntime, grpcError, type Kubelet, podEvent, update, type Writable } from './kubelet.ts';
import { objectsAreKnown, runtimeHandlerOf } from './pod-objects.ts';
import { waitsForVictims } from './preemption.ts';
import { probeResult } from './probe-results.ts';
import { startProbes } from './probes.ts';
import { actuate, allocate, cgroupOf, restartsForResize } from './resize.ts';
import { containersOf } from './resources.ts';
import { firstStatus, hasJustStarted, precedentOf } from './self-contained.ts';
import { containersForSandbox, withStarted } from './start-together.ts';
import type { KubeletConfig, PodWorker } from './state.ts';
import { ensureMirror } from './static-pods.ts';
import { isAboutToRun, publish, refreshStatus } from './status-manager.ts';
import { beginTermination, killContainers } from './termination.ts';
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
  const { state, env } = k;
  // A kubelet that finds containers running looks at their probes before it says anything about them.
  if (synced.syncedAt === 0 && synced.sandbox !== null) startProbes(k, synced);
  // A status that would only be held back is not computed while the pod gets on with its start.
  const isStarting = synced.status.startTime === undefined && synced.sandbox === null && isAboutToRun(k, synced);
  const firstSyncAt = isStarting ? (synced.firstSyncAt ?? env.wallNow) : undefined;
  const start = isStarting && isNew(k, synced) && precedentOf(synced.pod).start;
  if (start) {
    const plan = extended(NO_PLAN, { createSandbox: true, start });
    runSandbox(k, update(k, synced, { again: false, syncedAt: env.now, plan, firstSyncAt }));
    return;
  }
  if (synced.firstSyncAt !== undefined && hasJustStarted(synced)) {
    const status = firstStatus(k, synced);
    publish(k, update(k, synced, { again: false, syncedAt: env.now, endedAt: env.now, plan: null, status }), true);
    return;
  }
  const worker = update(k, allocate(k, synced), { again: false, syncedAt: env.now, plan: NO_PLAN, firstSyncAt });
  reconcile(k, isStarting ? worker : refreshStatus(k, worker));
  const left = isStarting ? state.pods.get(worker.uid) : undefined;
  if (left?.task === null) refreshStatus(k, left);
}

/** Nothing has been done for the pod yet, and the node is ready for it. */
const isNew = ({ state }: Kubelet, { syncedAt, runs, resize }: PodWorker): boolean =>
  syncedAt === 0 && !resize && state.node.networkReady && Object.keys(runs).length === 0;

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
  // A wrong clock makes a new container look older than the kubelet, as if it had been ready all the time.
  if (startProbes(k, worker)) worker = refreshStatus(k, worker);
  const actions = computePodActions(observedOf(k, worker));
  const { createSandbox, attempt, start } = actions;
  const running = start.filter((name) => worker.runs[name]?.state === 'RUNNING');
  const plan = { createSandbox, attempt, start, failed: false, backOffUntil: 0, started: false, running };
  if (createSandbox || attempt > 0 || start.length > 0) worker = update(k, worker, { plan });
  carryOut(k, actuate(k, worker), actions);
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
    endSync(k, worker);
    return;
  }
  beginContainer(k, update(k, worker, { plan: { ...plan, start: plan.start.slice(1) } }), next);
}

function runSandbox(k: Kubelet, worker: PodWorker): void {
  const { runtimeClassName } = worker.pod.spec;
  const runtimeHandler = runtimeHandlerOf(k, runtimeClassName);
  if (runtimeHandler === undefined) {
    failSandbox(k, worker, `runtimeclass.node.k8s.io "${runtimeClassName}" not found`);
    return;
  }
  const config = sandboxConfig(worker, k.state.config);
  const request: Writable<Omit<RunPodSandbox, 'requestId'>> = { type: 'runPodSandbox', config };
  if (runtimeHandler !== '') request.runtimeHandler = runtimeHandler;
  const containers = containersForSandbox(k, worker);
  if (containers) request.containers = containers;
  update(k, worker, { task: containers ? { at: 'sandbox', pod: worker.pod } : { at: 'sandbox' } });
  const sandboxMs = PAUSE_MS + (config.hostNetwork ? 0 : CNI_ADD_MS);
  const workMs = containers && sandboxMs + containers.length * (CREATE_MS + START_MS);
  callRuntime<RunPodSandbox>(k, request, { uid: worker.uid }, false, workMs);
}

function failSandbox(k: Kubelet, worker: PodWorker, why: string): void {
  podEvent(k, worker.pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${why}`);
  endSync(k, fail(k, worker));
}

function sandboxConfig({ pod, uid, plan }: PodWorker, { name: node, clusterDNS }: KubeletConfig): PodSandboxConfig {
  const { metadata, spec } = pod;
  const { hostNetwork = false, hostAliases, subdomain, dnsPolicy, dnsConfig } = spec;
  const sysctls = spec.securityContext?.sysctls;
  const namespace = metadata.namespace ?? 'default';
  const short = (spec.hostname ?? metadata.name).slice(0, 63);
  const domain = subdomain && `${subdomain}.${namespace}.svc.cluster.local`;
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
    hostname: hostNetwork ? node : (spec.hostnameOverride ?? (isFull ? `${short}.${domain}` : short)),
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
  if (clusterDNS) config.clusterDNS = clusterDNS;
  return config;
}

function ownDns({ nameservers = [], searches = [], options = [] }: PodDNSConfig): DnsConfig {
  const written = options.map(({ name, value }) => (value === undefined ? `${name}` : `${name}:${value}`));
  return { servers: nameservers, searches, options: written };
}

export function sandboxCreated(k: Kubelet, asked: PodWorker, answer: RunPodSandboxResponse): void {
  const { ip = '', started } = answer;
  // The start takes longer than this one call, so the status that the sync has left out is needed after all.
  const isLate = asked.status.startTime === undefined && started?.length !== asked.plan?.start.length;
  const worker = isLate ? refreshStatus(k, asked) : asked;
  if (answer.error !== undefined) {
    failSandbox(k, worker, grpcError(answer));
    return;
  }
  const plan = worker.plan ?? NO_PLAN;
  const sandbox = {
    id: answer.podSandboxId,
    ip,
    ready: true,
    attempt: plan.attempt,
    hostNetwork: worker.pod.spec?.hostNetwork === true,
  };
  const oldSandboxes = worker.sandbox ? [...worker.oldSandboxes, worker.sandbox.id] : worker.oldSandboxes;
  if (started) {
    goOn(k, withStarted(k, worker, sandbox, started));
    return;
  }
  update(k, worker, { sandbox, oldSandboxes, task: { at: 'sandbox-status' } });
  callRuntime<PodSandboxStatusRequest>(k, { type: 'podSandboxStatus', podSandboxId: sandbox.id }, { uid: worker.uid });
}

export function sandboxInspected(k: Kubelet, worker: PodWorker, ip: string): void {
  if (worker.sandbox === null) return;
  const plan = { ...(worker.plan ?? NO_PLAN), createSandbox: false, started: true };
  goOn(k, update(k, worker, { sandbox: { ...worker.sandbox, ip }, plan }));
}
