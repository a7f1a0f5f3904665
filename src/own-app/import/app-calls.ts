/** The calls of an app that is not in a cluster yet. */

import { encodeBase64 } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { knownOf } from '../../model/apps/app-map.ts';
import { hostsNamedBy, MEMBER, serviceNamed } from '../../model/apps/calls.ts';
import type { Known } from '../../model/apps/known-calls.ts';
import { mentionsIn, withoutComments } from '../../model/apps/mentions.ts';
import { fieldsAt } from '../../model/dump/dumped.ts';
import { routesIn, rulesOf } from '../../model/network/route-rules.ts';
import { keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { type App, type Assumption, asStored, distinct, validReferences } from './needs.ts';

interface WantedPort {
  readonly port?: number;
  readonly name?: string;
  readonly isGuessed?: boolean;
  readonly isHeadless?: boolean;
}

export type KnownApp = Known & { readonly store: ObjectStore };

/** Nothing is found where an object's fields have the wrong types. The API server says which when it is applied. */
export function foundIn<One>({ objects }: App, find: (app: KnownApp) => One[]): One[] {
  // Without them, `db.shop` would not be taken for a Service.
  const namespaces = distinct(objects.flatMap(({ metadata }) => metadata.namespace ?? [])).map(
    (name): KubernetesObject => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }),
  );
  const byKey = new Map([...namespaces, ...objects].map((one) => [keyIn(one), withData(asStored(one))]));
  const store: ObjectStore = {
    get: (kind, namespace, name) => byKey.get(keyOf(kind, namespace, name)),
    list: (kind) => [...byKey.values()].filter((one) => one.kind === kind),
  };
  const workloads = WORKLOAD_KINDS.flatMap((kind) => store.list(kind)).filter(
    ({ metadata }) => metadata.name && !metadata.annotations?.['helm.sh/hook'],
  );
  try {
    return find({ ...knownOf(store, workloads), store });
  } catch (error) {
    if (error instanceof TypeError) return [];
    throw error;
  }
}

/** The API server moves a Secret's `stringData` into its `data`. */
function withData(object: KubernetesObject): KubernetesObject {
  const added = Object.entries(fieldsAt(object, 'stringData')).map(([key, text]) => [key, encodeBase64(String(text))]);
  const data = { ...fieldsAt(object, 'data'), ...Object.fromEntries(added) };
  return { ...object, ...(added.length > 0 && { data }) };
}

/**
 * A real chart has more Services than its stand-in, such as `shop-postgresql-primary`. Those that the app calls are added.
 * Of the `absent` dependencies, each that the app calls or routes requests to gets a pod, and is among the `names`.
 * So does one for which the app writes settings that name its Services.
 */
export function servicesOfStandIns(
  app: App,
  absent: readonly string[],
  optionalRoutes: readonly KubernetesObject[],
): Omit<Assumption, 'objects'> & Pick<App, 'objects'> {
  const names: string[] = [];
  const objects = foundIn(app, ({ store, workloads }) => {
    const missing = new Map<string, WantedPort>();
    for (const caller of workloads)
      for (const mention of hostsNamedBy(store, caller)) {
        const named = serviceNamed(store, mention.host, caller.metadata.namespace ?? 'default');
        // `redis:6379` may be an example in a file, but `shop-redis:6379` was written for this release.
        const isMeant = mention.isCertain || (mention.port !== undefined && mention.host.includes('-'));
        const isGuessed = !/:\d+$/.test(mention.source.text) && (mention.port ?? 80) === 80;
        if (named && isMeant)
          missing.set(keyOf('Service', ...named), {
            port: mention.port,
            isGuessed,
            isHeadless: MEMBER.test(mention.host),
          });
      }
    for (const { service, port } of routesIn(store).flatMap(rulesOf))
      missing.set(service, typeof port === 'string' ? { name: port } : { port });
    const optional = optionalRoutes.flatMap((route) => rulesOf(asStored(route)));
    for (const chart of absent) {
      const isOfChart = (key: string): boolean =>
        isNamedAfter(splitKey(key).name, chart) && !store.get('Service', splitKey(key).namespace, splitKey(key).name);
      const namespace = workloads[0]?.metadata.namespace ?? 'default';
      if ([...missing.keys()].some(isOfChart) || routesFor(app, store, chart, namespace).length === 0) continue;
      const { service = keyOf('Service', namespace, chart), port } =
        optional.find((one) => isOfChart(one.service)) ?? {};
      // The route's port may depend on the defaults of the real chart.
      missing.set(service, { port: typeof port === 'number' ? port : undefined, isGuessed: true });
    }
    return [...missing].flatMap(([key, call]): KubernetesObject[] => {
      const { namespace, name } = splitKey(key);
      if (store.get('Service', namespace, name)) return [];
      const isIt = (one: KubernetesObject): boolean =>
        one.metadata.annotations?.['kube-orrery/assumed'] !== undefined &&
        one.metadata.namespace === namespace &&
        name.includes(podTemplateOf(one)?.spec?.containers[0]?.name ?? '');
      const [standIn, another] = workloads.filter(isIt);
      const chart = standIn ? undefined : absent.find((one) => isNamedAfter(name, one));
      const added =
        chart === undefined
          ? undefined
          : anyServer(name, namespace, call.port ?? 80, settingsFor(app, store, name, chart, namespace));
      const server = another ? undefined : (standIn ?? added);
      const template = server && podTemplateOf(server);
      if (template === undefined || (call.isHeadless && !added)) return [];
      if (chart) names.push(chart);
      const targetPort = template.spec?.containers[0]?.ports?.[0]?.containerPort;
      const portName = added && call.isGuessed ? 'guessed' : call.name;
      const port = { ...(portName && { name: portName }), port: call.port ?? targetPort, targetPort };
      const spec = {
        selector: template.metadata?.labels,
        ports: [port],
        ...(call.isHeadless && { clusterIP: 'None' }),
      };
      const service = { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec };
      return added ? [service, added] : [service];
    });
  });
  return { kind: 'subcharts', names, objects };
}

const isNamedAfter = (name: string, chart: string): boolean => `-${name}-`.includes(`-${chart}-`);

function unusedConfigMaps({ objects }: App, store: ObjectStore, namespace: string): KubernetesObject[] {
  const used = objects.flatMap(validReferences).flatMap((one) => (one.kind === 'ConfigMap' ? one.name : []));
  return store
    .list('ConfigMap')
    .filter(({ metadata }) => metadata.namespace === namespace && !used.includes(metadata.name));
}

/** The ConfigMaps that have the name of a dependency and no user, and that name Services of the app. */
function routesFor(app: App, store: ObjectStore, chart: string, namespace: string): string[] {
  const namesService = ([file, text]: [string, unknown]): boolean =>
    [...mentionsIn(withoutComments(String(text)), file, 'file')].some(({ host }) => {
      const named = serviceNamed(store, host, namespace);
      return named && store.get('Service', ...named);
    });
  return unusedConfigMaps(app, store, namespace)
    .filter((one) => isNamedAfter(one.metadata.name, chart) && Object.entries(fieldsAt(one, 'data')).some(namesService))
    .map(({ metadata }) => metadata.name);
}

/** The ConfigMaps that a parent writes for its dependency, such as a proxy's routes: they have its name, and no other user. */
function settingsFor(app: App, store: ObjectStore, name: string, chart: string, namespace: string): string[] {
  const own = unusedConfigMaps(app, store, namespace)
    .map(({ metadata }) => metadata.name)
    .filter((one) => `${one}-`.startsWith(`${name}-`));
  return own.length > 0 ? own : routesFor(app, store, chart, namespace);
}

function anyServer(
  name: string,
  namespace: string,
  containerPort: number,
  settings: readonly string[],
): KubernetesObject {
  const labels = { 'app.kubernetes.io/name': name };
  const volumes = settings.map((one, i) => ({ name: `settings-${i}`, configMap: { name: one } }));
  const volumeMounts = settings.map((one, i) => ({ name: `settings-${i}`, mountPath: `/etc/${one}` }));
  const containers = [{ name: 'server', image: 'example.com/stand-in', ports: [{ containerPort }], volumeMounts }];
  const spec = {
    serviceName: name,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers, volumes } },
  };
  const server = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name, namespace }, spec };
  return server;
}
