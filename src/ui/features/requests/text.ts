import type { Failure } from '../../../model/cluster.ts';
import { listed } from '../../../words/en/numbers.ts';
import { spoken } from '../../../words/spoken.ts';
import { durationText } from '../../kit/time.ts';

const nameOf = (service = ''): string => service.replace(/^Service\//, '').replace(/^[^/]*\//, '');

/** What is said of users, and of one request on its way. */
export const TEXT = spoken('requests', {
  title: 'Users',
  kicker: 'People and programs',
  lead: 'They send requests to your Services. Each goes by the rules of the nodes that it passes, and is counted here.',
  noService: 'There is no Service of yours yet: nobody could be asked.',
  ask: 'What they ask for',
  to: 'Service',
  anAddress: 'an address…',
  address: 'Address',
  host: 'Host, for an Ingress',
  byNode: 'On which node',
  slowest: 'Slowest',
  toldStatus: (status: number) => `It gets status ${status}`,
  perSecond: 'Per second',
  begin: 'Let them in',
  end: 'Send them away',
  total: 'Since they came',
  answered: (answered: number, sent: number) => `${answered} of ${sent} answered`,
  others: (lost: number, refused: number, failed: number) =>
    [lost && `${lost} lost`, refused && `${refused} refused`, failed && `${failed} failed`].filter(Boolean).join(', '),
  latency: 'Waited',
  latencyText: (p50: number, p99: number) => `half of them ${durationText(p50)} at most, 99 % ${durationText(p99)}`,
  byPod: 'Who was to answer',
  pod: 'Pod',
  share: 'Answered',
  gone: 'gone',

  one: 'One request',
  followGood: 'Follow one',
  followBad: 'Follow one that failed',
  longGone: 'No such request is among the last thousand, which are all that are kept.',
  leave: 'Back to the cluster',
  cameIn: 'as it came in',
  goesOn: 'as it goes on',
  packet: 'the packet',
  decide: 'These rules decide, one after the other',
  fewRules: 'Only those that decide',
  whichPod: 'Which pod?',
  candidates: (ready: readonly string[]) =>
    `The sender does not know. The Service lists ${ready.length === 0 ? 'no pod' : listed(ready)} as ready.`,
  notNoticed:
    'Its pod still counts as ready: the node controller waits 50 seconds for a heartbeat before it says otherwise.',
  rulesLag: 'The Service no longer lists that address as ready, but the rules of this machine still had it.',
  sameNode: 'On the same machine',
  noPower: 'No power',
  serviceIs: 'no process: only a list of pods, and rules on every node',
  asksFor: (path: string) => `ask for ${path}`,
  sender: 'From',
  outside: 'outside',
  oneOnly: 'just one',
  keepAlive: 'Keep the connection alive',
  why: 'Why did this request fail?',
  place: (place: string) => (place === 'outside' ? 'The users’ computer' : place.replace(/^Pod\/[^/]+\//, 'Pod ')),
  from: 'from',
  toward: 'to',
  kept: 'It goes over a connection that an earlier request has made: the rules were asked then.',
  tries: (tries: number) => `It was sent ${tries} times: nothing came back.`,
  drawn: (drawn: number, below: number) => `The draw, ${drawn.toFixed(2)}, is below ${below.toFixed(2)}.`,
  missed: (endpoint: string, drawn: number, below: number) =>
    `Not ${endpoint}: the draw, ${drawn.toFixed(2)}, is over ${below.toFixed(2)}.`,
  allRules: (count: number) => `All ${count} rules that it met, with their text`,
  lookUp: (name: string, server: string) => `First it asked the name server ${server} for ${name}.`,
  failure: failureText,
} as const);

/** Why a request came to nothing. */
function failureText(failure: Failure): string {
  switch (failure.because) {
    case 'no-address':
      return `Service ${nameOf(failure.name)} has no address that these users can reach.`;
    case 'no-sender':
      return 'Its sender is gone.';
    case 'no-name':
      return `Nobody knows the name ${failure.name}.`;
    case 'too-late':
      return `The network is too slow: after ${durationText(failure.patienceMs)} nobody waits for the answer any more.`;
    case 'no-backend':
      return `The Ingress controller knows no ready pod of Service ${nameOf(failure.service)}.`;
    case 'reset':
      return `${failure.address} ended while it worked on the request.`;
    case 'no-power':
      return `${failure.machine} has no power: nobody answers, and nobody says so.`;
    case 'wire-cut':
      return `The network between ${TEXT.place(failure.from)} and ${TEXT.place(failure.to)} is cut.`;
    case 'no-route':
      return `${failure.machine} knows no way to ${failure.address}.`;
    case 'nobody-there':
      return `Nobody has the address ${failure.address}.`;
    case 'nobody-listens':
      return `At ${failure.address} nobody listens on port ${failure.port}.`;
    case 'rejected':
      return `A rule of ${failure.machine} refuses it${failure.service === undefined ? '' : `: nobody stands behind ${nameOf(failure.service)}`}.`;
    case 'policy': {
      const { direction, policies } = failure;
      const what = direction === 'Ingress' ? 'come to this pod' : 'leave its pod';
      return `It may not ${what}: NetworkPolicy ${policies.join(', ')} does not allow it. It is dropped silently.`;
    }
    case 'balancer': {
      const why = {
        stopped: 'has stopped',
        port: 'has no such port',
        source: 'does not let this address in',
        'no-node': 'knows no healthy node',
      };
      return `The load balancer of ${nameOf(failure.service)} ${why[failure.why]}.`;
    }
    case 'dropped':
      return `A rule of ${failure.machine} drops it silently.`;
  }
}
