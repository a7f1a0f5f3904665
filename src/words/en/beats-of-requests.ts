import type { RequestFacts } from '../beat-facts.ts';
import type { BeatText, Words } from '../language.ts';
import { by, number, upper } from './numbers.ts';

export const REQUEST_BEATS: Words<RequestFacts, BeatText> = {
  'requests-answered': ({ pods }) => ({
    title: 'Requests are answered',
    lead: pods === 0 ? 'A request comes in, and is answered.' : 'A request comes in, and a pod answers.',
    rest: pods > 1 ? `${upper(number(pods))} pods share the work.` : '',
  }),
  'requests-fail': (fact) => ({ title: 'Requests fail', lead: `${howMany(fact)}:`, rest: `${whyOf(fact)}.` }),
  'requests-healed': ({ unanswered }) => ({
    title: 'All are answered again',
    lead: 'Every request is answered again.',
    rest: unanswered === 0 ? '' : `${upper(number(unanswered))} failed in the meantime.`,
  }),
  'requests-counted': ({ requests, unanswered }) =>
    unanswered === 0
      ? {
          title: 'No request failed',
          lead: 'The users noticed nothing:',
          rest: `all ${requests} requests were answered.`,
        }
      : {
          title: `${upper(number(unanswered))} ${by(unanswered, 'request', 'requests')} failed`,
          lead: 'The users noticed:',
          rest: `${unanswered} of ${requests} requests failed meanwhile.`,
        },
};

function howMany({ requests, unanswered, oneIn }: RequestFacts['requests-fail']): string {
  // One or two may have been on their way when it began.
  if (unanswered >= requests * 0.9) return by(requests, 'The request fails', 'Requests fail');
  if (oneIn !== undefined) return `One request in ${number(oneIn)} gets no answer`;
  return `${unanswered} of the last ${requests} requests failed`;
}

const REASONS: Readonly<Partial<Record<string, string>>> = {
  'no-power': 'the machine where they come in has no power',
  'wire-cut': 'the network on their way is cut',
  rejected: 'no ready pod is behind the Service',
  dropped: 'a rule of the node drops them',
  policy: 'a NetworkPolicy does not let them through',
  'no-route': 'the node knows no route to that address',
  'nobody-there': 'they go to an address that no pod has',
  'nobody-listens': 'nothing listens on the port that they reach',
  balancer: 'the load balancer does not pass them on',
  reset: 'the server ends while it works on them',
  'no-address': 'the Service has no address that these users can reach',
  'no-name': 'the name is not known',
  'too-late': 'the network is slower than their patience',
  'no-backend': 'the Ingress controller knows no ready pod',
  'no-sender': 'the pod that was to send them is gone',
};

function whyOf({ because = '', node, status }: RequestFacts['requests-fail']): string {
  if (because === 'no-power' && node !== undefined) return `the rules still lead to ${node}`;
  return REASONS[because] ?? (status === undefined ? 'no answer comes back' : `the answer is error ${status}`);
}
