/** Which share of the requests a card gets, and how that is written. */
import type { Pod } from '../../model/api/generated/types.ts';
import { rateOf } from '../../model/traffic/requests.ts';
import type { UsersView } from '../../model/views/users.ts';
import { workersOf } from '../kit/sheet/nodes.ts';
import type { FigureContext, Gauge } from './context.ts';
import { type Portion, portionsOf } from './routing.ts';
import { WORDS } from './text.ts';

export interface Share {
  readonly share: number;
  /** It was counted among the recent requests, because the routing does not give it. */
  readonly isSampled: boolean;
}

const total = (amounts: readonly number[]): number => amounts.reduce((sum, one) => sum + one, 0);

/** The share of these pods, or of this Service in front of them, among all that their senders send. */
export function shareOf(
  { received, sheet }: FigureContext,
  pods: readonly string[],
  service?: string,
): Share | undefined {
  const { users } = sheet.state;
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
  const own = portions.filter((one) =>
    service && !isSampled ? one.service === service : pods.includes(one.pod ?? ''),
  );
  const [part = 0, all = 0] = [own, portions].map((some) => total(some.map(({ amount }) => amount)));
  return all === 0 ? undefined : { share: part / all, isSampled };
}

/** What each worker's pods get, from long to short. */
export function sharesOfNodes(context: FigureContext): [node: string, notes: readonly string[]][] {
  const { state } = context.sheet;
  const shares = workersOf(context.sheet).flatMap((node) => {
    const pods = state.keysOfKind('Pod').filter((key) => state.object<Pod>(key)?.spec.nodeName === node);
    const share = shareOf(context, pods);
    return share?.share ? { ...share, node } : [];
  });
  const gauges = gaugesOf(shares);
  return shares.map(({ node }, i) => [node, gauges[i]?.notes ?? []]);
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
