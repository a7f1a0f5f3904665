import type { FollowedRequest } from '../../../model/cluster.ts';
import type { Finding } from '../../../model/protocol/diagnosis.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { causeOf } from '../../../scene/health/finding-text.ts';
import { TEXT } from './text.ts';

/** What the cluster shows now of why a failed request went where it did: a label, a timer that still runs, old rules. */
export function reasonOf(
  mirror: Mirror,
  { failure, endpoint, users, isKept }: FollowedRequest,
  findings: readonly Finding[],
): string | undefined {
  const { service } = mirror.users.find(({ name }) => name === users) ?? {};
  if (failure === undefined || failure.because === 'call-failed' || service === undefined || isKept) return undefined;
  if (endpoint === undefined) {
    const finding = findings.find(({ chain, harm }) => harm === 'users' && chain.includes(service));
    return finding && !finding.isUnknown ? causeOf(finding) : undefined;
  }
  const isListed = endpointsOf(mirror, service).some(({ ip, isReady }) => isReady && endpoint.startsWith(`${ip}:`));
  const isGone = ['no-power', 'nobody-there'].includes(failure.because);
  if (!isListed)
    return isGone && mirror.machineNames().every((name) => !endpoint.startsWith(`${mirror.machine(name)?.internalIP}:`))
      ? TEXT.rulesLag
      : undefined;
  return failure.because === 'no-power' ? TEXT.notNoticed : undefined;
}
