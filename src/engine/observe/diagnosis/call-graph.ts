import type { Pod } from '../../../model/api/generated/types.ts';
import { entrancesIn, knownOf, workloadsIn } from '../../../model/apps/app-map.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { backendsOf } from '../../../model/network/routes.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { USERS } from '../../../model/protocol/diagnosis.ts';
import { calledService } from '../../../model/traffic/requests.ts';
import { rejectingServiceOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { CLUSTER_DNS } from './services.ts';

/** By what each thing is first reached from. */
type Predecessors = Map<string, string | undefined>;

function wayIn(predecessors: Predecessors, key: string): string[] {
  const before = predecessors.get(key);
  return before === undefined ? [key] : [...wayIn(predecessors, before), key];
}

/** The ways from the users through routes, Services and workloads. Each thing is known by its key. */
export class CallGraph {
  readonly #exam: Examination;
  readonly #next = new Map<string, string[]>();
  readonly #before: Predecessors = new Map();

  constructor(exam: Examination) {
    this.#exam = exam;
    const known = knownOf(exam.store, workloadsIn(exam.store));
    for (const [service, workloads] of known.behind) this.#next.set(service, workloads.map(keyIn));
    this.#next.set(CLUSTER_DNS, [keyOf('Deployment', 'kube-system', 'coredns')]);
    for (const { from, service } of known.calls) this.#link(from, service);
    for (const workload of known.workloads)
      for (const { service } of exam.calls.ofPods(workload)) this.#link(keyIn(workload), service);
    for (const route of ['Ingress', 'HTTPRoute'].flatMap((kind) => exam.list(kind)))
      for (const { service } of backendsOf(route)) this.#link(keyIn(route), service);
    for (const users of exam.users.filter(({ isAsking, isScript }) => isAsking && !isScript)) {
      this.#link(USERS, users.route || this.serviceOf(users));
      for (const { from, to } of users.calls ?? []) this.#link(from, to);
    }
    if (this.#next.has(USERS)) this.#walkFrom(USERS);
    for (const { key } of entrancesIn(exam.store, known)) this.#walkFrom(key);
  }

  /** The keys of the workloads behind a Service. */
  behind(service: string): readonly string[] {
    return this.#next.get(service) ?? [];
  }

  /** The shortest way from the users, or else from an entrance. It ends with the key. */
  wayTo(key: string, entrance?: string): string[] {
    // Other users may have a shorter way, which would leave out links of these.
    const own: Predecessors = new Map();
    if (entrance !== undefined) this.#walkFrom(entrance, own);
    return own.has(key) ? [USERS, ...wayIn(own, key)] : wayIn(this.#before, key);
  }

  /** The keys of all that the users' requests pass through or depend on. */
  get reachOfUsers(): ReadonlySet<string> {
    const own: Predecessors = new Map();
    this.#walkFrom(USERS, own);
    return new Set(own.keys());
  }

  /** The Service that gets the requests of these users. Those who call a route or an address name none. */
  serviceOf(users: UsersView): string {
    const { route, service, failure, endpoints } = users;
    const rejecting = rejectingServiceOf(failure);
    if (rejecting !== undefined && rejecting !== CLUSTER_DNS) return rejecting;
    if (service !== undefined && !route) return service;
    const reached = endpoints.flatMap(({ pod = '', lately }) => (lately.sent > 0 && this.#exam.object<Pod>(pod)) || []);
    const workloads = reached.map((pod) => keyIn(this.#exam.workloadOf(pod)));
    const candidates = route ? this.behind(route) : [...this.#next.keys()].filter((key) => key.startsWith('Service/'));
    const serving = candidates.find((key) => this.behind(key).some((one) => workloads.includes(one)));
    return serving ?? (route ? candidates[0] : undefined) ?? serviceNamedBy(this.#exam, users);
  }

  #link(from: string, to: string): void {
    this.#next.set(from, [...this.behind(from), to]);
  }

  #walkFrom(start: string, before = this.#before): void {
    if (before.has(start)) return;
    before.set(start, undefined);
    const queue = [start];
    for (const key of queue)
      for (const next of this.behind(key)) {
        if (before.has(next)) continue;
        before.set(next, key);
        queue.push(next);
      }
  }
}

/** In `db-0.db`, the second part is a headless Service and no namespace. */
export function serviceNamedBy(exam: Examination, users: UsersView): string {
  const named = calledService(users);
  const { namespace } = splitKey(named);
  const headless = keyOf('Service', splitKey(users.spec.from ?? '').namespace, namespace);
  return exam.object(keyOf('Namespace', '', namespace)) === undefined && exam.object(headless) ? headless : named;
}
