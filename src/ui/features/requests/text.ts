import english from '../../../languages/en/requests.json';
import type { Failure } from '../../../model/cluster.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { durationText } from '../../../words/duration.ts';
import { allOf, listed } from '../../../words/lists.ts';

const MESSAGES = catalogue('requests', english);

const nameOf = (service = ''): string => service.replace(/^Service\//, '').replace(/^[^/]*\//, '');

const placeName = (place: string): string => place.replace(/^Pod\/[^/]+\/(.*)/, (_, name) => MESSAGES.podNamed(name));

export const TEXT = {
  ...MESSAGES,
  others: (lost: number, refused: number, failed: number) =>
    [lost && MESSAGES.lost(lost), refused && MESSAGES.refused(refused), failed && MESSAGES.failed(failed)]
      .filter(Boolean)
      .join(', '),
  latencyText: (p50: number, p99: number) => MESSAGES.latencyText(durationText(p50), durationText(p99)),
  candidates: (ready: readonly string[]) =>
    MESSAGES.candidates(
      ready.length,
      allOf(ready.length > 3 ? [...ready.slice(0, 2), MESSAGES.morePods(ready.length - 2)] : ready),
    ),
  place: (place: string) => (place === 'outside' ? MESSAGES.usersComputer : placeName(place)),
  failure: failureText,
};

/** Why a request failed. */
function failureText(failure: Failure): string {
  const { failures } = MESSAGES;
  if ('isOutOfMemory' in failure) return failures['out-of-memory'](failure);
  switch (failure.because) {
    case 'shed':
      return failures.shed(failures.slowedBy[failure.slowedBy]);
    case 'no-address':
      return failures['no-address'](nameOf(failure.name));
    case 'no-sender':
      return failures['no-sender'];
    case 'no-name':
      return failures['no-name'](failure);
    case 'too-late':
      return failure.slowedBy
        ? failures.overloaded(durationText(failure.patienceMs), failures.slowedBy[failure.slowedBy])
        : failures['too-late'](durationText(failure.patienceMs));
    case 'no-backend':
    case 'call-failed':
      return failures[failure.because](nameOf(failure.service));
    case 'reset':
    case 'nobody-there':
      return failures[failure.because](failure);
    case 'no-power':
    case 'dropped':
    case 'table-full':
    case 'dns-busy':
      return failures[failure.because](failure);
    case 'wrong-protocol':
      return failures['wrong-protocol'](failure);
    case 'wire-cut':
      return failures['wire-cut'](placeName(failure.from), placeName(failure.to));
    case 'no-route':
      return failures['no-route'](failure);
    case 'nobody-listens':
      return failures['nobody-listens'](failure);
    case 'rejected':
      return failures.rejected(failure.machine, failure.service && nameOf(failure.service));
    case 'policy':
      return failures.policy(failure.direction, listed(failure.policies));
    case 'balancer':
      return failures.balancer(nameOf(failure.service), failure.why);
  }
}
