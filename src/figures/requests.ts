import type { Pod } from '../model/api/generated/types.ts';
import { podState } from '../model/pods/pod-status.ts';
import type { ClusterState } from '../model/state/cluster-state.ts';
import { endpointsOf, mainUsers } from '../model/traffic/requests.ts';
import type { UsersView } from '../model/views/users.ts';
import type { FigureSight } from '../scene/figure/context.ts';

/** The flows that the part `users` stands for. The others are calls between apps. */
export function usersAmong(flows: readonly UsersView[], parts: readonly string[]): readonly UsersView[] {
  const outer = flows.filter(({ spec }) => !spec.from?.startsWith('Pod/'));
  if (outer.length > 0 || (flows.length > 1 && !parts.includes('users'))) return outer;
  return flows.filter(({ spec }) => spec.from === mainUsers(flows)?.spec.from);
}

const ENDS = ['answered', 'refused', 'lost', 'failed'] as const;
type Failure = Exclude<(typeof ENDS)[number], 'answered'>;

/** Requests of one kind that have ended since the last look. `pod` is '' where no pod was chosen for them. */
interface Ended {
  readonly pod: string;
  readonly count: number;
}

/** A failure counts until the next answer, or until so many more requests have gone elsewhere. */
const SHOWN_FOR_REQUESTS = 15;

/** Shares are those of at most so many requests. */
const RECENT_REQUESTS = 600;
/** So many of them are kept when other pods become ready. */
const FEW_REQUESTS = 20;

/** Follows the users' tallies, to say which requests have ended and where they fail. */
export class RequestLog {
  #counts = new Map<string, number>();
  #ended = 0;
  /** What each look has found, with the newest first. */
  #recent: (readonly Ended[])[] = [];
  #ready: readonly string[] = [];
  readonly #failures = new Map<string, { readonly how: Failure; readonly after: number }>();

  /** The latest request to some pod has failed. */
  get failsAtPod(): boolean {
    return [...this.#failures.keys()].some((pod) => pod !== '');
  }

  get received(): FigureSight['received'] {
    const counts = new Map<string, number>();
    for (const { pod, count } of this.#recent.flat()) counts.set(pod, (counts.get(pod) ?? 0) + count);
    return counts;
  }

  /** Says how many requests have ended since the last look. */
  look(all: readonly UsersView[], state: ClusterState, parts: readonly string[]): number {
    const users = usersAmong(all, parts).map(({ name }) => name);
    const counts = new Map<string, number>();
    const ended: Ended[] = [];
    for (const { name, since, total, endpoints } of all)
      for (const end of ENDS) {
        const grown = (of: string, count: number): number => {
          const key = `${name} ${since} ${of} ${end}`;
          counts.set(key, count);
          return Math.max(0, count - (this.#counts.get(key) ?? 0));
        };
        const byPod = endpoints.map((tally) => ({
          pod: tally.pod ?? '',
          count: grown(`${tally.address} ${tally.pod}`, tally[end]),
        }));
        const unsent = grown('all', total[end]) - byPod.reduce((sum, { count }) => sum + count, 0);
        for (const { pod, count } of [...byPod, { pod: '', count: unsent }].filter((one) => one.count > 0)) {
          ended.push({ pod, count });
          if (!users.includes(name)) continue;
          this.#ended += count;
          if (end !== 'answered') this.#failures.set(pod, { how: end, after: this.#ended });
          else this.#failures.delete(pod);
        }
      }
    for (const [pod, { after }] of this.#failures) {
      // The more pods take turns, the longer each waits for its next request.
      const turns = this.#ready.includes(pod) ? this.#ready.length : 1;
      if (this.#ended > after + SHOWN_FOR_REQUESTS * turns) this.#failures.delete(pod);
    }
    this.#counts = counts;
    const endpoints = all.flatMap(({ service }) => (service === undefined ? [] : endpointsOf(state, service)));
    const hasServices = all.every(({ service }) => service !== undefined);
    const ready = hasServices
      ? endpoints.flatMap(({ pod, isReady }) => (isReady && pod) || [])
      : state.keysOfKind('Pod').filter((key) => podState(state.object(key) as Pod).look === 'running');
    // Timeouts of earlier requests say nothing about a pod that gets none any more.
    for (const [pod, { how }] of this.#failures) {
      const node = state.object<Pod>(pod)?.spec.nodeName ?? '';
      if (how === 'lost' && !ready.includes(pod) && state.machine(node)?.powered === false) this.#failures.delete(pod);
    }
    this.#remember(ended, ready.sort(), hasServices && all.length === 1);
    return ended.reduce((sum, { count }) => sum + count, 0);
  }

  /** When other pods are ready, older requests no longer say how traffic is divided, unless one Service has only lost some. */
  #remember(ended: readonly Ended[], ready: readonly string[], isOneService: boolean): void {
    const isValid = isOneService
      ? ready.every((pod) => this.#ready.includes(pod))
      : ready.join() === this.#ready.join();
    let room = isValid ? RECENT_REQUESTS : FEW_REQUESTS;
    const looks = [ended, ...this.#recent];
    this.#ready = ready;
    this.#recent = [];
    for (const look of looks) {
      const own = look.filter(({ pod }) => ready.includes(pod));
      room -= own.reduce((sum, { count }) => sum + count, 0);
      if (room < 0 && look !== ended) return;
      if (own.length > 0) this.#recent.push(own);
    }
  }
}
