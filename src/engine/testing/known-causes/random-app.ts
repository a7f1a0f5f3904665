/** A healthy app of a few tiers, in which each calls the next. Its names say nothing about what a tier does. */
import { hash32, mix } from '../../kernel/random.ts';

export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = hash32(`known causes ${seed}`);
  }

  /** A whole number from `least` to `most`. */
  between(least: number, most: number): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    return least + Math.floor(mix(this.#state) * (most - least + 1));
  }

  pick<T>(items: readonly T[]): T {
    return items[this.between(0, items.length - 1)] as T;
  }

  /** One time in so many. */
  oneIn(times: number): boolean {
    return this.between(1, times) === 1;
  }
}

interface Server {
  readonly port: number;
  readonly container: object;
  readonly speaksHttp: boolean;
}

const WEB_SERVERS: readonly Server[] = [
  { port: 80, speaksHttp: true, container: { image: 'nginx:1.27' } },
  { port: 80, speaksHttp: true, container: { image: 'httpd:2.4' } },
  {
    port: 8000,
    speaksHttp: true,
    container: { image: 'python:3.12', command: ['python3', '-m', 'http.server', '8000'] },
  },
];
const DATA_SERVERS: readonly Server[] = [
  { port: 6379, speaksHttp: false, container: { image: 'redis:7' } },
  { port: 5432, speaksHttp: false, container: { image: 'postgres:17' } },
];
const NAMES = ['heron', 'db', 'web', 'quill', 'basalt', 'cache', 'marten', 'api', 'tundra', 'lumen'];

export interface Tier {
  readonly name: string;
  readonly kind: 'Deployment' | 'StatefulSet';
  readonly replicas: number;
  readonly server: Server;
  /** That of its Service. */
  readonly port: number;
  readonly hasProbe: boolean;
  readonly calls: Tier[];
  /** How many calls lie between the users' own and this tier. */
  readonly depth: number;
}

export interface App {
  readonly namespace: string;
  /** The users call the first. */
  readonly tiers: readonly Tier[];
}

export function randomApp(dice: Dice): App {
  const names = [...NAMES];
  const tierAt = (depth: number, isLast: boolean): Tier => {
    const server = dice.pick(isLast ? [...WEB_SERVERS, ...DATA_SERVERS] : WEB_SERVERS);
    const [name = ''] = names.splice(dice.between(0, names.length - 1), 1);
    const kind = depth > 0 && dice.oneIn(isLast ? 2 : 6) ? 'StatefulSet' : 'Deployment';
    const port = server.speaksHttp ? dice.pick([80, 8080, server.port]) : server.port;
    return { name, kind, replicas: dice.pick([1, 1, 2, 3]), server, port, hasProbe: dice.oneIn(2), calls: [], depth };
  };
  const deepest = dice.between(2, 3);
  const tiers = Array.from({ length: deepest + 1 }, (_, depth) => tierAt(depth, depth === deepest));
  for (const [depth, tier] of tiers.slice(1).entries()) tiers[depth]?.calls.push(tier);
  if (dice.oneIn(2)) {
    const caller = tiers[dice.between(0, deepest - 1)] as Tier;
    const branch = tierAt(caller.depth + 1, true);
    caller.calls.push(branch);
    tiers.push(branch);
  }
  return { namespace: dice.pick(['default', 'default', 'shop']), tiers };
}

/** Manifests that a mistake changes in place, as somebody would in an editor. */
// biome-ignore lint/suspicious/noExplicitAny: a mistake may put anything anywhere.
export type Manifest = Record<string, any>;

export interface TierManifests {
  readonly workload: Manifest;
  readonly service: Manifest;
  readonly settings: Manifest;
  /** The pod's spec and its container, which are parts of the workload. */
  readonly pod: Manifest;
  readonly container: Manifest;
}

export function manifestsOf({ name, kind, replicas, server, port, hasProbe, calls, depth }: Tier): TierManifests {
  const addressOf = (to: Tier): string => `${to.server.speaksHttp ? 'http://' : ''}${to.name}:${to.port}`;
  const isStateful = kind === 'StatefulSet';
  const container = {
    name: 'main',
    ...server.container,
    ports: [{ name: 'main', containerPort: server.port }],
    env: [
      { name: 'POSTGRES_PASSWORD', valueFrom: { configMapKeyRef: { name: `${name}-settings`, key: 'word' } } },
      ...calls.map((to, i) => ({ name: `BACKEND_${i}_URL`, value: addressOf(to) })),
    ],
    resources: { requests: { cpu: '100m' } },
    ...(hasProbe && { readinessProbe: { tcpSocket: { port: server.port }, periodSeconds: 5 } }),
    ...(isStateful && { volumeMounts: [{ name: 'data', mountPath: '/data' }] }),
  };
  const pod = { terminationGracePeriodSeconds: 5, containers: [container] };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const spec = {
    replicas,
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: pod },
    ...(isStateful && { serviceName: name, volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] }),
  };
  const ports = [{ port, targetPort: server.port }];
  return {
    pod,
    container,
    workload: { apiVersion: 'apps/v1', kind, metadata: { name }, spec },
    settings: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `${name}-settings` }, data: { word: 'tulip' } },
    service: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { type: depth === 0 ? 'NodePort' : 'ClusterIP', selector: { app: name }, ports },
    },
  };
}
