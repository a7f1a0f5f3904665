import type { FollowedRequest, Match, Packet, Stop } from '../../../model/cluster.ts';
import { CLOUD_HOST } from '../../session/cloud.ts';

/** One thing that happens to a request. */
export interface Step {
  readonly what:
    | 'sent'
    | 'balanced'
    | 'enters'
    | 'destination'
    | 'sender'
    | 'crosses'
    | 'relayed'
    | 'served'
    | 'back'
    | 'fails';
  /** The machine whose rules decide this part of the way, and the place that the request has come to. */
  readonly machine: string;
  readonly place: string;
  /** Absent for one that was never sent. */
  readonly came?: Packet;
  readonly goes?: Packet;
  readonly matches: readonly Match[];
  /** Where this part of the way leads: an address, and its machine and pod as far as the request got to know them. */
  readonly goal?: { readonly address: string; readonly machine?: string; readonly pod?: string };
}

const isPod = (place: string): boolean => place.startsWith('Pod/');

export const senderOf = ({ source, sourcePort }: Packet): string => `${source}:${sourcePort}`;
export const destinationOf = ({ destination, port }: Packet): string => `${destination}:${port}`;

/** The way of a request, cut into what can be said in one sentence each. */
export function stepsOf(request: FollowedRequest): readonly Step[] {
  const { stops, failure, end } = request;
  const [sender, ...there] = stops.filter(({ isBack }) => !isBack);
  const stoppedAt = failure && ('to' in failure ? failure.to : 'machine' in failure ? failure.machine : undefined);
  const packet = sender?.place ? sender.goes : undefined;
  const machine = there.find(({ place }) => place !== CLOUD_HOST)?.place ?? stoppedAt ?? '';
  const steps: Step[] = [
    { what: 'sent', machine, place: sender?.place ?? '', came: packet, goes: packet, matches: [] },
  ];
  for (const i of there.keys()) steps.push(...stepsAt(there, i, steps.at(-1)!, stoppedAt));
  const last = steps.at(-1)!;
  if (failure !== undefined) {
    const isByRule = failure.because === 'rejected' || failure.because === 'dropped';
    const matches = isByRule ? (there.at(-1)?.matches ?? []) : [];
    return [...steps.filter(({ what }) => what !== 'served'), { ...last, what: 'fails', came: last.goes, matches }];
  }
  const backs = stops.filter(({ isBack }) => isBack);
  const back = backs.findLast(({ came, goes }) => senderOf(came) !== senderOf(goes)) ?? backs.at(-1);
  if (back === undefined || end === undefined) return steps;
  const { goal } = steps.find((step) => step.goal !== undefined) ?? last;
  return [...steps, { ...back, what: 'back', machine, goal }];
}

function stepsAt(there: readonly Stop[], i: number, before: Step, stoppedAt: string | undefined): readonly Step[] {
  const { place, came, goes, matches } = there[i]!;
  const isLast = i === there.length - 1;
  const goal = goalAfter(there, i, stoppedAt);
  const plain = { machine: before.machine, place, came, goes: came, matches: [] };
  if (isPod(place)) return [{ ...plain, what: isLast ? 'served' : 'relayed', goal }];
  if (place === CLOUD_HOST) return [{ ...plain, what: 'balanced', goes }];
  const steps: Step[] = [];
  if (i === 0 || before.what === 'balanced' || before.what === 'relayed')
    steps.push({ ...plain, what: 'enters', machine: place });
  else
    steps.push({
      ...plain,
      what: 'crosses',
      goal: { ...(destinationOf(came) === destinationOf(goes) && goal), address: came.destination, machine: place },
    });
  const here = { machine: place, place, goal };
  const between = { ...came, destination: goes.destination, port: goes.port };
  if (destinationOf(came) !== destinationOf(goes))
    steps.push({
      ...here,
      what: 'destination',
      came,
      goes: between,
      matches: matches.filter((one) => !isOfSender(one)),
    });
  if (senderOf(came) !== senderOf(goes))
    steps.push({ ...here, what: 'sender', came: between, goes, matches: matches.filter(isOfSender) });
  return steps;
}

const isOfSender = ({ rule: { fact, chain } }: Match): boolean =>
  fact.say === 'rule-marks' || fact.say === 'rule-masquerades' || /POSTROUTING|MASQ/i.test(chain);

/** Who has the address that the packet has when it leaves this stop. */
function goalAfter(there: readonly Stop[], i: number, stoppedAt: string | undefined): Step['goal'] {
  const address = there[i]!.goes.destination;
  const next = there.findIndex(({ place, goes }, at) => at >= i && (isPod(place) || goes.destination !== address));
  const { place = stoppedAt ?? there.at(-1)!.place } = there[next] ?? {};
  return isPod(place) ? { address, pod: place, machine: there[next - 1]?.place } : { address, machine: place };
}
