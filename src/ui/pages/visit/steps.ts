/** The steps of the first visit. After the opening, each adds at most one layer or part to the map. */
import type { MapLayer } from '../../../model/map-layers.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';

/** So many milliseconds after the cut, or after the first write of a kind. */
export type Moment = readonly [after: 'cut' | TrailEntry['what'], ms: number];

export interface StepPlan {
  readonly from: Moment;
  /** Time runs until then, which is before the step's words would become false. Without it, time stands still. */
  readonly to?: Moment;
  /** It runs in fast-forward, and the next step follows by itself. */
  readonly speed?: number;
  readonly layer?: MapLayer;
  readonly adds?: readonly string[];
  /** The component that is lit, and the ids of the boxes that are outlined. */
  readonly actor?: string;
  readonly outlines?: readonly string[];
}

const UNNOTICED = { from: ['cut', 6_000], to: ['silent', -3_000] } as const;
/** The map strikes out a removed rule for 15 seconds. */
const REROUTED: Moment = ['endpoints', 13_000];

const PLANS = {
  start: { from: ['cut', 0] },
  cut: { from: ['cut', 3_000], to: ['cut', 25_000] },
  noticing: { from: ['cut', 3_000], speed: 12 },
  noticed: { from: REROUTED, to: ['silent', 90_000] },
  service: { ...UNNOTICED, layer: 'traffic', outlines: ['Service/*'] },
  rules: { ...UNNOTICED, layer: 'rules', outlines: ['rules/*'] },
  board: { from: ['silent', 0], layer: 'components', adds: ['apiserver'], outlines: ['apiserver'] },
  missed: { from: ['silent', 0], adds: ['controller-manager'], actor: 'controller-manager' },
  endpoint: { from: ['endpoints', 0], actor: 'controller-manager', outlines: ['Service/*'] },
  routed: {
    from: ['endpoints', 1_500],
    to: REROUTED,
    adds: ['kube-proxy'],
    actor: 'kube-proxy',
    outlines: ['rules/*'],
  },
  wanted: { from: ['endpoints', 16_000], to: ['silent', 90_000], adds: ['workloads'], outlines: ['Deployment/*'] },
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

export const layersAt = (step: Step): MapLayer[] => upTo(step).flatMap((one) => planOf(one).layer ?? []);
export const isOnMap = (step: Step): boolean => layersAt(step).length > 0;

/** The parts that have been introduced at a step. */
export const partsAt = (step: Step): string[] => [
  'workers',
  'users',
  ...upTo(step).flatMap((one) => planOf(one).adds ?? []),
];
