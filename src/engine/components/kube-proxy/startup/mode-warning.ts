import { hasFeature } from '../../../../model/versions/features.ts';
import type { ModeWarning } from '../state.ts';
import type { Configuration } from './configuration.ts';

const NO_MODE =
  "No kube-proxy mode specified: defaulting to 'iptables'. Note that in Kubernetes 1.40 the default mode will switch to 'nftables'. If you wish to continue using 'iptables' mode, you must explicitly specify 'mode: iptables' in the kube-proxy config file, or '--proxy-mode iptables' on the kube-proxy command line.";
const IPVS_DEPRECATED =
  "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.";
const IPVS_ENDS =
  "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead.";

/** Source: cmd/kube-proxy/app/server_linux.go (createProxier) */
export function modeWarning({ peek, isSet }: Configuration, version: string | undefined): ModeWarning | undefined {
  const namesReleases = hasFeature(version, 'KubeProxyModeWarnings');
  if (peek('mode') === 'ipvs')
    return { reason: 'IPVSDeprecation', message: namesReleases ? IPVS_ENDS : IPVS_DEPRECATED };
  return namesReleases && !isSet('mode') ? { reason: 'KubeProxyDefaultMode', message: NO_MODE } : undefined;
}
