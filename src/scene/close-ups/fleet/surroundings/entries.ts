/** What the lists beside the machines hold: workloads, Services, and the other objects that people have applied. */
import type { Service } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isSystemKey } from '../../../../model/objects/keys.ts';
import { SHORT_KINDS, WORKLOAD_KINDS } from '../../../../model/objects/kinds.ts';
import { objectsOf } from '../../../../model/protocol/cluster-state.ts';
import { countEndpoints } from '../../../../model/traffic/requests.ts';
import type { App } from '../../../kit/apps.ts';
import type { Context } from '../../../kit/cards/context.ts';
import { SYSTEM_COLOUR } from '../../../kit/colours.ts';
import type { Colour } from '../../../kit/scene.ts';
import { SUMMARIES, type Summary, summaryOf } from '../../../kit/summaries.ts';
import { TEXT } from '../../../kit/text.ts';

export interface Entry {
  readonly key: string;
  readonly list: 'workloads' | 'services' | 'others';
  readonly name: string;
  readonly namespace: string;
  /** Its kind, or a Service's type, in a long and a short wording. */
  readonly kinds: readonly [string, ...string[]];
  readonly summary: Summary;
  readonly label: string;
  readonly colour?: Colour;
  readonly app?: App;
  /** Where a Service is reached, from inside and from outside. */
  readonly addresses?: readonly string[];
}

export function entriesOf(context: Context): Entry[] {
  const { state, apps, services, showsSystem, shows } = context;
  const isShown = (key: string): boolean => showsSystem || !isSystemKey(key);
  const workloads = apps.all
    .filter(({ key, object }) => isShown(key) && !object.metadata.ownerReferences?.some(({ kind }) => kind === 'Node'))
    .flatMap((app) =>
      entry(context, 'workloads', app.key, app.object).map((one) => ({ ...one, app, colour: app.colour })),
    );
  const others = Object.keys(SUMMARIES)
    .filter((kind) => kind !== 'Pod' && !WORKLOAD_KINDS.includes(kind))
    .flatMap((kind) => state.keysOfKind(kind).filter(isShown))
    .flatMap((key) => objectsOf(state, [key]).flatMap((object) => entry(context, 'others', key, object)));
  return [
    ...(shows('workloads') ? byNamespace(workloads) : []),
    ...(shows('services') ? byNamespace(services.map((key) => serviceEntry(context, key))) : []),
    ...(shows('workloads') ? byNamespace(others) : []),
  ];
}

/** The default namespace comes first, and the system's come last. */
function byNamespace(entries: readonly Entry[]): Entry[] {
  const rank = ({ key, namespace }: Entry): string =>
    `${Number(isSystemKey(key))}${namespace === 'default' ? '' : namespace}`;
  return entries.toSorted((one, other) => (rank(one) < rank(other) ? -1 : rank(one) > rank(other) ? 1 : 0));
}

function entry({ state }: Context, list: Entry['list'], key: string, object: KubernetesObject): Entry[] {
  const summary = summaryOf(state, object);
  const {
    kind,
    metadata: { name, namespace = 'default' },
  } = object;
  const short = SHORT_KINDS[kind];
  if (summary === undefined) return [];
  return [
    {
      key,
      list,
      name,
      namespace,
      summary,
      kinds: short ? [kind, short] : [kind],
      label: `${TEXT.named(kind, name, namespace)}, ${summary.long}`,
    },
  ];
}

function serviceEntry({ state, apps }: Context, key: string): Entry {
  const {
    metadata: { name, namespace = '' },
    spec,
    status,
  } = state.object(key) as Service;
  const { type = 'ClusterIP', clusterIP, externalName, ports, selector } = spec ?? {};
  const { ready, all } = countEndpoints(state, key);
  const isHeadless = clusterIP === 'None';
  const outside = status?.loadBalancer?.ingress?.[0]?.ip;
  const address = externalName ?? (isHeadless ? undefined : `${clusterIP}:${ports?.[0]?.port}`);
  const long = externalName ?? (all === 0 ? TEXT.lists.noEndpoints : TEXT.lists.endpoints(ready, all));
  const app = apps.of(key);
  return {
    key,
    list: 'services',
    name,
    namespace,
    app,
    addresses: [address, outside].flatMap((one) => one ?? []),
    kinds: [isHeadless ? TEXT.lists.headless : type],
    colour: app?.colour ?? (isSystemKey(key) ? SYSTEM_COLOUR : undefined),
    summary: {
      short: externalName ? 'CNAME' : TEXT.lists.ready(ready),
      long,
      isBad: selector !== undefined && !externalName && app === undefined && ready === 0,
    },
    label: [TEXT.named('Service', name, namespace), isHeadless ? TEXT.lists.headless : clusterIP, long]
      .filter(Boolean)
      .join(', '),
  };
}
