/** The steps of the first visit. After the opening, each adds one thing to the map. */
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import type { Part, Parts } from '../../../scene/map/parts.ts';

/** So many milliseconds after the cut, or after the first write of a kind. */
export type Moment = readonly [after: 'cut' | TrailEntry['what'], ms: number];

export interface StepPlan {
  readonly from: Moment;
  /** Time runs until then, which is before the step's words would become false. Without it, time stands still. */
  readonly to?: Moment;
  /** It runs in fast-forward, and the next step follows by itself. */
  readonly speed?: number;
  readonly adds?: readonly Part[];
  /** The component that is lit, and the ids of the boxes that are outlined. */
  readonly actor?: string;
  readonly outlines?: readonly string[];
}

const UNNOTICED = { from: ['cut', 6_000], to: ['silent', -3_000] } as const;
/** The map strikes out a removed rule for 15 seconds. */
const REROUTED: Moment = ['endpoints', 13_000];

const PLANS = {
  start: { from: ['cut', 0], adds: ['users', 'street'] },
  cut: { from: ['cut', 3_000], to: ['cut', 25_000] },
  noticing: { from: ['cut', 3_000], speed: 12 },
  noticed: { from: REROUTED, to: ['silent', 90_000] },
  service: { ...UNNOTICED, adds: ['services'], outlines: ['Service/*'] },
  rules: { ...UNNOTICED, adds: ['rule-dots', 'rules'], outlines: ['rules/*'] },
  board: { from: ['silent', 0], adds: ['apiserver', 'workloads'], outlines: ['apiserver'] },
  missed: { from: ['silent', 0], adds: ['controller-manager', 'trail'], actor: 'controller-manager' },
  endpoint: { from: ['endpoints', 0], actor: 'controller-manager', outlines: ['Service/*'] },
  routed: {
    from: ['endpoints', 1_500],
    to: REROUTED,
    adds: ['kube-proxy'],
    actor: 'kube-proxy',
    outlines: ['rules/*'],
  },
  wanted: { from: ['endpoints', 16_000], to: ['silent', 90_000], outlines: ['Deployment/*'] },
  replacing: { from: ['endpoints', 16_000], to: ['silent', 285_000], speed: 50, outlines: ['Deployment/*'] },
  created: { from: ['created', 1], actor: 'controller-manager' },
  placed: { from: ['placed', 1], adds: ['scheduler'], actor: 'scheduler' },
  started: { from: ['running', 1_500], to: ['running', 13_000], adds: ['kubelet'], actor: 'kubelet' },
  whole: { from: ['running', 17_000], to: ['running', 200_000], adds: ['etcd', 'containerd', 'kubectl'] },
} as const satisfies Readonly<Record<string, StepPlan>>;

export type Step = keyof typeof PLANS;
export const STEPS = Object.keys(PLANS) as Step[];
export const planOf = (step: Step): StepPlan => PLANS[step];
export const isFast = (step: Step): boolean => planOf(step).speed !== undefined;

/** The steps that wait for the reader. */
export const STOPS = STEPS.filter((step) => !isFast(step));

const upTo = (step: Step): Step[] => STEPS.slice(0, STEPS.indexOf(step) + 1);

/** The step itself, or the one at which its fast-forward began. */
export const stopOf = (step: Step): Step => upTo(step).findLast((one) => !isFast(one)) ?? 'start';

/** The parts that have been introduced at a step. */
export const partsAt = (step: Step): Parts => new Set(upTo(step).flatMap((one) => planOf(one).adds ?? []));

/** The opening is over, and the tour has begun to name what is inside. */
export const isOnMap = (step: Step): boolean => partsAt(step).has('services');
