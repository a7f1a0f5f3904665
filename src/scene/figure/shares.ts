import { rateOf } from '../../model/traffic/requests.ts';
import type { UsersView } from '../../model/views/users.ts';
import type { FigureContext, Gauge } from './context.ts';
import { type Portion, portionsOf } from './routing.ts';
import { WORDS } from './text.ts';

export interface Share {
  readonly share: number;
  /** It was counted among the recent requests, because the routing does not give it. */
  readonly isSampled: boolean;
}

const total = (amounts: readonly number[]): number => amounts.reduce((sum, one) => sum + one, 0);

/** Pods that may get a share of the requests. While they have no endpoints, their Services get it. */
export interface Receiver {
  readonly pods: readonly string[];
  readonly services?: readonly string[];
}

export interface Traffic extends Pick<FigureContext, 'received' | 'sheet'> {
  /** Those whose requests count. */
  readonly flows: readonly UsersView[];
}

/** What each of them gets, from long to short. None has a note unless a sender divides its requests between them. */
export function shareNotes(traffic: Traffic, receivers: readonly Receiver[]): (Gauge['notes'] | undefined)[] {
  const shares = receivers.map((one) => shareOf(traffic, one));
  const divided = shares.flatMap((one) => (one && one.share > 0 && one.share < 0.999 ? one : []));
  const gauges = divided.length > 1 ? gaugesOf(divided) : [];
  return shares.map((one) => one && gauges[divided.indexOf(one)]?.notes);
}

/** Among all that their senders send. */
function shareOf({ received, sheet, flows: users }: Traffic, { pods, services = [] }: Receiver): Share | undefined {
  const senderOf = ({ spec: { from } }: UsersView): string => (from?.startsWith('Pod/') ? from : '');
  const senders = users.filter(({ endpoints }) => endpoints.some(({ pod = '' }) => pods.includes(pod))).map(senderOf);
  const flows = users.filter((one) => senders.length === 0 || senders.includes(senderOf(one)));
  const routed = flows
    .filter((flow) => rateOf(flow) > 0)
    .map((flow) => portionsOf(sheet, flow)?.map((one) => ({ ...one, amount: one.amount * rateOf(flow) })));
  const isSampled = routed.length === 0 || routed.includes(undefined);
  const portions: Portion[] = isSampled
    ? [...received]
        .filter(([pod]) => flows.some(({ endpoints }) => endpoints.some((one) => one.pod === pod)))
        .map(([pod, amount]) => ({ pod, amount }))
    : routed.flatMap((some) => some ?? []);
  const own = portions.filter(({ pod, service = '' }) => (pod ? pods.includes(pod) : services.includes(service)));
  const [part = 0, all = 0] = [own, portions].map((some) => total(some.map(({ amount }) => amount)));
  return all === 0 ? undefined : { share: part / all, isSampled };
}

const DENOMINATORS = Array.from({ length: 22 }, (_, i) => i + 3);

/** Rounding keeps the sum. Exact shares whose percentages would not add up, such as three thirds, are written as fractions. */
export function gaugesOf(all: readonly Share[]): Gauge[] {
  const isSampled = all.some((one) => one.isSampled);
  const step = isSampled ? 5 : 1;
  const steps = all.map(({ share }) => Number(((100 * share) / step).toFixed(6)));
  const sum = Math.round(total(steps));
  const below =
    !isSampled &&
    total(steps.map(Math.round)) !== sum &&
    DENOMINATORS.find((one) => all.every(({ share }) => Math.abs(share * one - Math.round(share * one)) < 1e-6));
  const raised = [...steps.entries()]
    .sort(([, one], [, other]) => (other % 1) - (one % 1))
    .slice(0, sum - total(steps.map(Math.floor)))
    .map(([i]) => i);
  return all.map(({ share }, i) => {
    const fraction = below && share > 0 && `${Math.round(share * below)}/${below}`;
    const percent = `${isSampled ? '~' : ''}${step * (Math.floor(steps[i] ?? 0) + Number(raised.includes(i)))}`;
    return {
      filled: share,
      notes: fraction ? [WORDS.fraction(fraction), fraction] : [WORDS.share(percent), `${percent}%`],
    };
  });
}
