/** Source: pkg/kubelet/apis/config/validation/validation.go, with the feature gates at their defaults */

import { hasFeature } from '../../../../model/versions/features.ts';
import { durationMs } from '../../../api/go-duration.ts';
import { isOn } from '../../../os/node/feature-gates.ts';
import { StartError } from '../../../os/node/flags.ts';
import { goDuration } from '../backoff.ts';
import { type Configuration, type FieldName, FLAG_OF } from './fields.ts';
import { isValidTaint } from './registration.ts';

/** Throws a `StartError` that lists all problems. */
export function validateConfiguration(configuration: Configuration, version: string | undefined): void {
  const invalid = [
    ...numberProblems(configuration),
    ...choiceProblems(configuration),
    ...otherProblems(configuration),
    ...versionProblems(configuration, version),
  ];
  const taints = (configuration.registerWithTaints ?? []).filter((taint) => !isValidTaint(taint));
  const problems = [
    ...invalid.map((problem) => `invalid configuration: ${problem}`),
    ...taints.map(({ key = '', value = '', effect = '' }) => `invalid taint: {${key} ${value} ${effect} <nil>}`),
  ];
  if (problems.length > 0) throw new StartError(problems.length === 1 ? problems.join() : `[${problems.join(', ')}]`);
}

const named = (name: FieldName): string => (FLAG_OF[name] ? `${name} (--${FLAG_OF[name]})` : name);

const NOT_NEGATIVE: readonly FieldName[] = [
  'eventBurst',
  'eventRecordQPS',
  'kubeAPIBurst',
  'kubeAPIQPS',
  'maxOpenFiles',
  'maxPods',
  'podsPerCore',
  'registryBurst',
  'registryPullQPS',
];

const RANGES: readonly (readonly [name: FieldName, least: number, most: number])[] = [
  ['healthzPort', 1, 65_535],
  ['imageGCHighThresholdPercent', 0, 100],
  ['imageGCLowThresholdPercent', 0, 100],
  ['iptablesDropBit', 0, 31],
  ['iptablesMasqueradeBit', 0, 31],
  ['oomScoreAdj', -1000, 1000],
  ['port', 1, 65_535],
  ['readOnlyPort', 0, 65_535],
];

function* numberProblems(configuration: Configuration): Iterable<string> {
  for (const name of NOT_NEGATIVE)
    if (Number(configuration[name]) < 0) yield `${named(name)} ${configuration[name]} must not be a negative number`;
  for (const [name, least, most] of RANGES) {
    const value = Number(configuration[name]);
    if ((value < least || value > most) && !(name === 'healthzPort' && value === 0))
      yield `${named(name)} ${value} must be between ${least} and ${most}, inclusive`;
  }
  const { imageGCLowThresholdPercent: low = 80, imageGCHighThresholdPercent: high = 85 } = configuration;
  if (low >= high)
    yield `${named('imageGCLowThresholdPercent')} ${low} must be less than ${named('imageGCHighThresholdPercent')} ${high}`;
  const { nodeLeaseDurationSeconds = 1, nodeStatusMaxImages = 0, maxParallelImagePulls = 1 } = configuration;
  if (nodeLeaseDurationSeconds <= 0) yield 'nodeLeaseDurationSeconds must be greater than 0';
  if (nodeStatusMaxImages < -1) yield `${named('nodeStatusMaxImages')} ${nodeStatusMaxImages} must be -1 or greater`;
  if (maxParallelImagePulls < 1) yield `maxParallelImagePulls ${maxParallelImagePulls} must be a positive number`;
  if (maxParallelImagePulls > 1 && configuration.serializeImagePulls)
    yield 'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false';
  const { containerLogMaxWorkers = 1, containerLogMaxFiles = 5, memoryThrottlingFactor = 1 } = configuration;
  if (containerLogMaxWorkers < 1) yield 'containerLogMaxWorkers must be greater than or equal to 1';
  if (containerLogMaxFiles <= 1) yield 'containerLogMaxFiles must be greater than 1';
  if (memoryThrottlingFactor <= 0 || memoryThrottlingFactor > 1)
    yield `memoryThrottlingFactor ${memoryThrottlingFactor} must be greater than 0 and less than or equal to 1.0`;
}

const isOneOf = (value: string | undefined, choices: string): boolean =>
  value === undefined || choices.split(' ').includes(value);

function* choiceProblems(configuration: Configuration): Iterable<string> {
  const { topologyManagerPolicy: policy, topologyManagerScope: scope, hairpinMode, memorySwap } = configuration;
  if (!isOneOf(policy, 'none best-effort restricted single-numa-node'))
    yield `${named('topologyManagerPolicy')} "${policy}" must be one of: ["none" "best-effort" "restricted" "single-numa-node"]`;
  if (!isOneOf(scope, 'container pod'))
    yield `${named('topologyManagerScope')} "${scope}" must be one of: "container", or "pod"`;
  if (!isOneOf(memorySwap?.swapBehavior, 'NoSwap LimitedSwap'))
    yield `memorySwap.swapBehavior "${memorySwap?.swapBehavior}" must be one of: "", "LimitedSwap" or "NoSwap"`;
  if (!isOneOf(hairpinMode, 'none hairpin-veth promiscuous-bridge'))
    yield `option "${hairpinMode}" specified for ${named('hairpinMode')}. Valid options are "none", "hairpin-veth" or "promiscuous-bridge"`;
  const enforce = named('enforceNodeAllocatable');
  const { enforceNodeAllocatable: enforced = ['pods'], cgroupsPerQOS = true } = configuration;
  for (const what of enforced) {
    const [, owner] = /^(system|kube)-reserved(-compressible)?$/.exec(what) ?? [];
    const cgroup = owner === 'kube' ? 'kubeReservedCgroup' : 'systemReservedCgroup';
    if (owner && !configuration[cgroup])
      yield `${named(cgroup)} must be specified when "${owner}-reserved" or "${owner}-reserved-compressible" included in ${enforce}`;
    if (what === 'none') {
      if (enforced.length > 1) yield `${enforce} may not contain additional enforcements when "none" is specified`;
    } else if (!owner && what !== 'pods')
      yield `option "${what}" specified for ${enforce}. Valid options are "pods", "system-reserved", "system-reserved-compressible", "kube-reserved", "kube-reserved-compressible" or "none"`;
    else if (!cgroupsPerQOS)
      yield `${named('cgroupsPerQOS')} must be set to true when "${what}" contained in ${enforce}`;
  }
}

function* versionProblems(configuration: Configuration, version: string | undefined): Iterable<string> {
  const { featureGates = {}, enableSystemLogQuery, memoryReservationPolicy: policy } = configuration;
  const isNewer = hasFeature(version, 'KubeletSettings136');
  if (enableSystemLogQuery && !isNewer && !isOn(featureGates.NodeLogQuery ?? featureGates.AllBeta))
    yield 'NodeLogQuery feature gate is required for enableSystemLogQuery';
  if (enableSystemLogQuery && configuration.enableSystemLogHandler === false)
    yield 'enableSystemLogHandler is required for enableSystemLogQuery';
  const ageMs = durationMs(configuration.imageMinimumGCAge ?? '') ?? 0;
  if (isNewer && ageMs < 0) yield `imageMinimumGCAge -${goDuration(-ageMs)} must not be negative`;
  if (!isOneOf(policy, 'None TieredReservation'))
    yield `option "${policy}" specified for memoryReservationPolicy. Valid options are "None" or "TieredReservation"`;
}

function* otherProblems(configuration: Configuration): Iterable<string> {
  const { systemCgroups, cgroupRoot, reservedSystemCPUs, systemReservedCgroup, kubeReservedCgroup } = configuration;
  if (systemCgroups && !cgroupRoot)
    yield `${named('systemCgroups')} was specified and ${named('cgroupRoot')} was not specified`;
  if (configuration.runOnce) yield 'runOnce (--runOnce) true, Runonce mode has been deprecated and should not be set';
  const allMs = durationMs(configuration.shutdownGracePeriod ?? '') ?? 0;
  const criticalMs = durationMs(configuration.shutdownGracePeriodCriticalPods ?? '') ?? 0;
  if (criticalMs > allMs)
    yield `shutdownGracePeriodCriticalPods {${goDuration(criticalMs)}} must be <= shutdownGracePeriod {${goDuration(allMs)}}`;
  const restartMs = durationMs(configuration.crashLoopBackOff?.maxContainerRestartPeriod ?? '') ?? 1000;
  if (restartMs < 1000 || restartMs > 300_000)
    yield `CrashLoopBackOff.MaxContainerRestartPeriod (got: ${restartMs / 1000} seconds) must be set between 1s and 300s`;
  if (reservedSystemCPUs && (systemReservedCgroup || kubeReservedCgroup))
    yield `can't use ${named('reservedSystemCPUs')} with ${named('systemReservedCgroup')} or ${named('kubeReservedCgroup')}`;
  const notNumber = reservedSystemCPUs?.split(/[,-]/).find((cpu) => !/^\d+$/.test(cpu));
  if (reservedSystemCPUs && notNumber !== undefined)
    yield `unable to parse ${named('reservedSystemCPUs')} ${reservedSystemCPUs}, error: strconv.Atoi: parsing "${notNumber}": invalid syntax`;
  if (configuration.containerRuntimeEndpoint === '') yield 'the containerRuntimeEndpoint was not specified or empty';
  const { podLogsDir = '/' } = configuration;
  if (!podLogsDir.startsWith('/')) yield `pod logs path "${podLogsDir}" must be absolute path`;
}
