import controller from '../../examples/ingress.yaml?raw';
import type { Node, Pod, Service } from '../../model/api/generated/types.ts';
import {
  type ClusterOptions,
  createCluster,
  type FollowedRequest,
  type SimulatedCluster,
  type UsersView,
} from '../index.ts';

/** Requests that are sent in a case; `to` and `from` as `src/engine/testdata/field/traffic/README.md` says. */
interface Asked {
  readonly from: string;
  readonly to: string;
  readonly times: number;
  readonly every?: number;
  readonly keepAlive?: boolean;
  readonly connection?: string;
  readonly host?: string;
}

interface TrafficStep {
  readonly apply?: number;
  readonly advance?: number;
  readonly kubectl?: readonly string[];
  readonly request?: Asked;
}

/** What came of the requests of one step. */
interface Shown {
  /** How many were answered, by pod. Several share by lot. */
  readonly by?: Readonly<Record<string, number>>;
  /** Whose address each of them saw: `outside`, `pod/NAME`, `node/NAME`, `gateway/POD` or an address. */
  readonly sees?: Readonly<Record<string, string>>;
  readonly answered?: number;
  /** The same by the node of the pod. */
  readonly on?: Readonly<Record<string, number>>;
  /** By how many pods. */
  readonly pods?: number;
  readonly refused?: number;
  readonly lost?: number;
  /** Why they were refused or lost. */
  readonly because?: string;
  readonly status?: number;
  /** Of a look-up: how many records there are. */
  readonly records?: number;
}

/** A question about traffic, with what a real cluster answers: `expect` in words, `shows` for this test. */
export interface TrafficCase {
  readonly name: string;
  readonly question: string;
  readonly given: readonly string[];
  readonly steps: readonly TrafficStep[];
  readonly expect: readonly string[];
  readonly cluster: Pick<ClusterOptions, 'workers' | 'profile'>;
  /** For each request. */
  readonly shows: readonly Shown[];
}

/** Four standard deviations of 300 draws between two or three. */
const MARGIN = 35;
const EVERY_MS = 1_200;
const PATIENCE_MS = 20_000;
const STEP_MS = 100;

/** Plays a case on a new cluster; gives what is not as it should be, in words. */
export function playTraffic({ given, steps, expect, shows, cluster: { workers, profile } }: TrafficCase): string[] {
  const cluster = createCluster({ workers, profile });
  // The controller listens on the control plane's port 80, as with kind.
  if (steps.some(({ request }) => request?.to.includes('INGRESS'))) cluster.apply(controller);
  const wrong: string[] = [];
  let place = 0;
  for (const step of steps) {
    if (step.advance !== undefined) cluster.advance(step.advance);
    if (step.kubectl !== undefined) type(cluster, step.kubectl);
    if (step.apply !== undefined)
      for (const { verb, status } of cluster.apply(given[step.apply] as string))
        if (verb === 'failed') wrong.push(`apply ${step.apply}: ${status?.message}`);
    if (step.request === undefined) continue;
    const what = compare(cluster, ask(cluster, step.request, place), shows[place] ?? {});
    wrong.push(...what.map((text) => `${step.request?.to}: ${text}, but expected is: ${expect[place]}`));
    place++;
  }
  return wrong;
}

function type(cluster: SimulatedCluster, words: readonly string[]): void {
  const { status, text } = cluster.run(`kubectl ${words.join(' ')}`);
  if (status !== 0) throw new Error(text);
}

interface Came {
  readonly view: UsersView;
  readonly requests: readonly FollowedRequest[];
}

function ask(cluster: SimulatedCluster, asked: Asked, place: number): Came {
  const { times, every = EVERY_MS, keepAlive, host, connection } = asked;
  const name = connection ?? `request ${place}`;
  // Requests whose order does not matter need not wait for each other.
  const perSecond = times > 100 && asked.every === undefined ? 50 : 1000 / every;
  const from = placeOf(asked.from);
  const to = addressIn(cluster, asked.to);
  const since = cluster.now;
  cluster.ask({ name, from, to, times, perSecond, keepAlive, host, patienceMs: PATIENCE_MS });
  const viewOf = (): UsersView => cluster.users(since).find((one) => one.name === name) as UsersView;
  const mostMs = (times * 1000) / perSecond + PATIENCE_MS;
  for (let ms = 0; ms < mostMs && (viewOf().isAsking || viewOf().inFlight.length > 0); ms += STEP_MS)
    cluster.advance(STEP_MS);
  const view = viewOf();
  return { view, requests: view.ended.map(({ id }) => cluster.follow(id) as FollowedRequest) };
}

/** `pod/NAME` is a pod of the default namespace. */
function placeOf(from: string): string {
  const [what, ...name] = from.split('/');
  if (what === 'pod') return `Pod/${name.length > 1 ? '' : 'default/'}${name.join('/')}`;
  return what === 'node' ? (name[0] as string) : from;
}

function addressIn(cluster: SimulatedCluster, to: string): string {
  const service = (name: string): Service => cluster.get('Service', 'default', name) as Service;
  return to
    .replace(/NODE:([\w-]+)/, (_, name: string) => addressOfNode(cluster, name))
    .replace(/CLUSTERIP:([\w-]+)/, (_, name: string) => service(name).spec?.clusterIP ?? '')
    .replace(/PODIP:([\w-]+)/, (_, name: string) => addressOfPod(cluster, name))
    .replace(/LB:([\w-]+)/, (_, name: string) => service(name).status?.loadBalancer?.ingress?.[0]?.ip ?? 'nowhere')
    .replace('INGRESS', addressOfNode(cluster, 'kind-control-plane'));
}

const addressOfNode = (cluster: SimulatedCluster, name: string): string =>
  (cluster.get('Node', '', name) as Node).status?.addresses?.[0]?.address ?? '';

const addressOfPod = (cluster: SimulatedCluster, name: string): string =>
  (cluster.get('Pod', 'default', name) as Pod | undefined)?.status?.podIP ?? '';

function compare(cluster: SimulatedCluster, { view, requests }: Came, shown: Shown): string[] {
  const { total, endpoints } = view;
  const wrong: string[] = [];
  const check = (what: string, is: unknown, wanted: unknown): void => {
    if (wanted !== undefined && is !== wanted) wrong.push(`${what} is ${is}, not ${wanted}`);
  };
  const answering = endpoints.filter(({ answered }) => answered > 0);
  const nameOf = (pod = ''): string => pod.split('/')[2] ?? '';
  if (shown.by !== undefined || shown.on !== undefined) {
    const wanted = Object.entries({ ...shown.by, ...shown.on });
    check('the number of pods that answer', answering.length, wanted.length);
    for (const [name, count] of wanted) {
      const answered = answering.find(({ pod, node }) => (shown.on ? node : nameOf(pod)) === name)?.answered ?? 0;
      if (Math.abs(answered - count) > (wanted.length > 1 ? MARGIN : 0))
        wrong.push(`${name} answers ${answered} times`);
    }
  }
  for (const [name, whom] of Object.entries(shown.sees ?? {})) {
    const arrived = requests
      .flatMap(({ stops }) => stops.slice(1))
      .find(({ place, isBack }) => !isBack && nameOf(place) === name);
    check(`what ${name} sees`, arrived?.came.source, seenAs(cluster, whom));
  }
  check('answered', total.answered, shown.answered);
  check('the number of pods that answer', answering.length, shown.pods);
  check('refused', total.refused, shown.refused);
  check('lost', total.lost, shown.lost);
  check('the reason', requests.at(-1)?.failure?.because, shown.because);
  check('the status', requests.at(-1)?.status, shown.status);
  check('the number of records', requests.at(-1)?.lookUp?.records.length, shown.records);
  return wrong;
}

function seenAs(cluster: SimulatedCluster, whom: string): string {
  const [what, name = ''] = whom.split('/');
  if (what === 'pod') return addressOfPod(cluster, name);
  if (what === 'gateway') return addressOfPod(cluster, name).replace(/\d+$/, '1');
  if (what === 'node') return addressOfNode(cluster, name);
  return whom === 'outside'
    ? (cluster.users().find(({ spec }) => !spec.from || spec.from === 'outside')?.address ?? '')
    : whom;
}
