import type { Service } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { addressWarnings, networkWarnings } from '../../ip.ts';
import { TOPOLOGY_HINTS, TOPOLOGY_MODE } from './validation.ts';

/** Source: pkg/api/service/warnings.go (GetWarningsForService) */
export function serviceWarnings({ metadata, spec }: Service, _old?: Service, version?: string): string[] {
  const { type, clusterIP, clusterIPs = [], externalIPs = [], loadBalancerIP, externalName } = spec;
  const isHeadless = type === 'ClusterIP' && clusterIP === 'None';
  const usesExternalIPs = externalIPs.length > 0 && !isHeadless && type !== 'ExternalName';
  const ignored = (isSaid: boolean, what: string, when: string): string[] =>
    isSaid ? [`spec.${what} is ignored ${when}`] : [];
  return [
    ...(metadata.annotations?.[TOPOLOGY_HINTS] === undefined
      ? []
      : [`annotation ${TOPOLOGY_HINTS} is deprecated, please use ${TOPOLOGY_MODE} instead`]),
    ...clusterIPs.flatMap((ip, i) => addressWarnings(`spec.clusterIPs[${i}]`, ip, version)),
    ...ignored(isHeadless && loadBalancerIP !== undefined, 'loadBalancerIP', 'for headless services'),
    ...ignored(isHeadless && externalIPs.length > 0, 'externalIPs', 'for headless services'),
    ...ignored(isHeadless && spec.sessionAffinity !== 'None', 'SessionAffinity', 'for headless services'),
    ...externalIPs.flatMap((ip, i) => addressWarnings(`spec.externalIPs[${i}]`, ip, version)),
    ...(usesExternalIPs && hasFeature(version, 'ExternalIPsWarning')
      ? ['spec.externalIPs is deprecated and may no longer be implemented in some clusters']
      : []),
    ...(loadBalancerIP === undefined ? [] : addressWarnings('spec.loadBalancerIP', loadBalancerIP, version)),
    ...(spec.loadBalancerSourceRanges ?? []).flatMap((range, i) =>
      networkWarnings(`spec.loadBalancerSourceRanges[${i}]`, range, version),
    ),
    ...ignored(type === 'ExternalName' && externalIPs.length > 0, 'externalIPs', 'when spec.type is "ExternalName"'),
    ...ignored(
      type !== 'ExternalName' && externalName !== undefined,
      'externalName',
      'when spec.type is not "ExternalName"',
    ),
    ...(spec.trafficDistribution === 'PreferClose'
      ? ['spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"']
      : []),
  ];
}
