import { bytes } from '../../../../model/api/quantity.ts';
import { durationMs } from '../../../api/go-duration.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { StartError, wrapped } from '../../../os/node/flags.ts';
import { DEFAULT_SETTINGS, type KubeletSettings } from '../settings.ts';
import type { Configuration, FieldName } from './fields.ts';
import { reservationsOf } from './reservations.ts';

/** The fields that take effect. The journal names every other one, unless it is as kubeadm has written it. */
export const OBEYED_FIELDS: readonly FieldName[] = [
  'allowedUnsafeSysctls',
  'clusterDNS',
  'clusterDomain',
  'containerRuntimeEndpoint',
  'crashLoopBackOff',
  'enableDebuggingHandlers',
  'eventBurst',
  'eventRecordQPS',
  'evictionHard',
  'evictionMaxPodGracePeriod',
  'evictionPressureTransitionPeriod',
  'evictionSoft',
  'evictionSoftGracePeriod',
  'kubeAPIBurst',
  'kubeAPIQPS',
  'kubeReserved',
  'maxPods',
  'mergeDefaultEvictionSettings',
  'nodeLeaseDurationSeconds',
  'nodeStatusMaxImages',
  'nodeStatusReportFrequency',
  'nodeStatusUpdateFrequency',
  'podsPerCore',
  'providerID',
  'registerNode',
  'registerWithTaints',
  'reservedSystemCPUs',
  'resolvConf',
  'staticPodPath',
  'syncFrequency',
  'systemReserved',
];

/** Shorter periods would keep the model from doing anything else. */
const SHORTEST_PERIOD_MS = 1000;
/** client-go's rate for a client whose own is 0. */
const CLIENT_QPS = 5;

/** Throws a `StartError`. `ignore` is told of values that have no effect. */
export function settingsFrom(
  given: Configuration,
  machine: MachineConfig,
  ignore: (what: string) => void,
): KubeletSettings {
  const usual = DEFAULT_SETTINGS;
  const period = (name: FieldName & `${string}Frequency`, usualMs: number): number => {
    const ms = durationMs(given[name] ?? '') ?? usualMs;
    if (ms >= SHORTEST_PERIOD_MS) return Math.round(ms);
    ignore(`a ${name} below 1s`);
    return usualMs;
  };
  const statusUpdateMs = period('nodeStatusUpdateFrequency', usual.statusUpdateMs);
  const reportMs = period('nodeStatusReportFrequency', usual.statusReportMs);
  const { podsPerCore, maxPods, resolvConf = '/etc/resolv.conf', providerID } = given;
  const most = podsPerCore ? Math.min(podsPerCore * bytes(machine.cpu), maxPods ?? bytes(machine.pods)) : maxPods;
  const rate = (
    qps: number | undefined,
    burst: number | undefined,
    [usualQps, usualBurst]: KubeletSettings['apiRate'],
  ) => [(qps ?? usualQps) || CLIENT_QPS, burst || usualBurst] as const;
  return {
    ...reservationsOf(given, machine, ignore),
    ...(most !== undefined && { maxPods: most }),
    maxEvictionGraceSeconds: given.evictionMaxPodGracePeriod ?? usual.maxEvictionGraceSeconds,
    pressureTransitionMs: durationMs(given.evictionPressureTransitionPeriod ?? '') ?? usual.pressureTransitionMs,
    statusUpdateMs,
    // A report goes out with an update.
    statusReportMs: Math.ceil(reportMs / statusUpdateMs) * statusUpdateMs,
    leaseSeconds: given.nodeLeaseDurationSeconds ?? usual.leaseSeconds,
    maxImages: given.nodeStatusMaxImages ?? usual.maxImages,
    syncMs: period('syncFrequency', usual.syncMs),
    maxRestartDelayMs: durationMs(given.crashLoopBackOff?.maxContainerRestartPeriod ?? '') ?? usual.maxRestartDelayMs,
    unsafeSysctls: wrapped('failed to create kubelet', () => (given.allowedUnsafeSysctls ?? []).map(sysctlPattern)),
    clusterDomain: given.clusterDomain ?? '',
    ...(resolvConf !== '/etc/resolv.conf' && { resolvConf }),
    registersNode: given.registerNode ?? usual.registersNode,
    ...(providerID && { providerID }),
    hasDebuggingHandlers: given.enableDebuggingHandlers ?? usual.hasDebuggingHandlers,
    apiRate: rate(given.kubeAPIQPS, given.kubeAPIBurst, usual.apiRate),
    eventRate: rate(given.eventRecordQPS, given.eventBurst, usual.eventRate),
  };
}

const NAMESPACED = /^((net|fs\.mqueue)\..*|kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?))$/;

/** Only what each pod has for itself can be allowed. Source: pkg/kubelet/sysctl/allowlist.go (NewAllowlist) */
function sysctlPattern(written: string): string {
  const pattern = written.replaceAll('/', '.');
  const prefix = pattern.replace(/\*$/, '');
  if (!NAMESPACED.test(prefix)) throw new StartError(`the sysctls "${prefix}" are not known to be namespaced`);
  return pattern;
}
