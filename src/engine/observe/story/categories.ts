import type { BeatFact } from '../../../words/beat-facts.ts';

export type Say = BeatFact['say'];

/** The kinds of steps that a story treats alike. */
const CATEGORIES = {
  /** The apps that the story follows are ready, or some of their pods. */
  readiness: ['pods-ready', 'apps-ready', 'members-ready'],
  starting: [
    'set-made',
    'sets-made',
    'pods-made',
    'apps-pods-made',
    'pods-placed',
    'images-fetched',
    'containers-started',
    'rules-written',
  ],
  /** Why something does not start matters more than how it would have gone on. */
  trouble: [
    'pods-unplaced',
    'pod-lacks-storage',
    'claim-stuck',
    'image-missing',
    'container-crashed',
    'starts-delayed',
    'refused',
    'cloud-says-no',
    'gateway-stuck',
    'route-refused',
  ],
  /** The last step gives the reason if it lasts, and otherwise it was no trouble. */
  passing: ['probe-failed', 'rollout-stuck', 'again'],
  /** Told at the very end, whatever came before. */
  closing: ['objects-refused', 'calls-broken'],
  /** The outcome cannot be understood without these. */
  decisive: ['owner-changed', 'change-undone', 'taint-evicts'],
  /** A node that comes or goes is always worth a step of its own. */
  'node-autoscaler': [
    'nodes-ordered',
    'no-node-added',
    'machine-launched',
    'node-unneeded',
    'node-stays',
    'node-removal-begins',
    'machine-terminated',
  ],
  /** Pods are then scheduled and started on another node, like the first ones. */
  'moves-pods': ['machine-launched', 'node-removal-begins'],
  /** A node is lost, or given up. */
  'node-lost': ['nodes-silent', 'pods-given-up'],
  /** Whether a node can be reached, or takes pods. */
  'node-state': [
    'node-closed',
    'node-opened',
    'nodes-joined',
    'nodes-silent',
    'nodes-back',
    'nodes-ready',
    'node-unwell',
    'node-tainted',
  ],
  /** Requests are answered, which the rules on the nodes have made possible. */
  served: ['requests-answered', 'requests-healed'],
  /** It stands for a stretch of time, so there is no wait before it. */
  'sums-up-rounds': ['again', 'rollout-done'],
  'sums-up-retries': ['only-retries', 'app-stuck'],
  /** Components do these again and again while a fault lasts, so they matter only if they lead to the answer. */
  routine: ['parts-ended', 'parts-started', 'cut-off'],
  /** It changes no pod, and the answer tells of it without the wait. */
  deadline: ['rollout-stuck'],
} satisfies Record<string, readonly Say[]>;

export const isIn = (category: keyof typeof CATEGORIES, say: Say | undefined): boolean =>
  CATEGORIES[category].some((one) => one === say);
