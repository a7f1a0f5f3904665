/** The graph of the open namespaces: what a README would show, and what only a running cluster has. */
import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Ingress, Service } from '../../../model/api/generated/types.ts';
import { type AppMap, appMapOf, LEAST_CALLING } from '../../../model/apps/app-map.ts';
import { ADDED_CALLS } from '../../../model/apps/calls.ts';
import { operatedAt, operatedIn } from '../../../model/apps/operated.ts';
import { rulesOf } from '../../../model/network/route-rules.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { isUnattended } from '../../kit/custom-resources.ts';
import { prefixOf, shortNamesOf } from '../../kit/prefix.ts';
import { includes } from '../../kit/staging.ts';
import { addArrows, uncalledIn } from '../reading/arrows.ts';
import { GraphBuilder } from '../reading/builder.ts';
import type { Graph, Link, MayMerge, Part } from '../reading/parts.ts';
import { merged, withFewerArrows } from '../simplifying/fewer-arrows.ts';
import { withPublishedOnCards } from '../simplifying/published.ts';
import { shelved } from '../simplifying/shelves.ts';
import { addObjects, addObservedCalls, addRelations, addServices, addUsers, showsUsers } from './additions.ts';
import { type Call, callOf } from './calls.ts';
import { type AppsContext, isWanted } from './context.ts';
import type { OpenNamespace } from './namespaces.ts';
import { appsMeantBy } from './selectors.ts';
import { isOpenToOutside } from './services.ts';
import { WORDS } from './text.ts';

export interface LiveGraph {
  /** With its arrows merged, as it is drawn. */
  readonly graph: Graph;
  /** By the key of a workload. The Service that requests come through is the first. */
  readonly services: ReadonlyMap<string, readonly Service[]>;
  readonly calls: ReadonlyMap<Link, Call>;
  /** The keys of each group that would share a card if the reader had not opened it. */
  readonly unmerged: readonly (readonly string[])[];
  /** How many workloads have a card, or share one. */
  readonly workloads: number;
}

/** With up to so many workloads, each has a card. */
const MOST_UNMERGED = 20;

export function liveGraphOf(context: AppsContext, open: readonly OpenNamespace[]): LiveGraph {
  const { state, store, focus, isLarge, previewed } = context;
  const map = mapOf(context, open);
  const unmerged: (readonly string[])[] = [];
  const mayMerge: MayMerge = (keys) => {
    // The rules and the status of an HTTPRoute need a card of their own.
    if (!isLarge || keys[0]?.startsWith('HTTPRoute/')) return false;
    const choice = focus.choices?.[mergeChoiceOf(context, keys)];
    if (choice === 'yes') unmerged.push(keys);
    return choice ? choice === 'no' : !keys.some((key) => isWanted(context, key) || previewed.has(key));
  };
  const builder = new GraphBuilder(
    store,
    map,
    operatedIn(store).filter((one) => isUnattended(state, one)),
  );
  for (const namespace of open) addServices(builder, namespace);
  const notes = addArrows(builder, mayMerge);
  for (const namespace of open) addObjects(context, builder, namespace);
  addRelations(
    builder,
    open.flatMap(({ others }) => others),
  );
  addObservedCalls(context, builder);
  addUsers(context, builder);
  const whole = withPublishedOnCards(shownOf(context, builder, open));
  const calls = new Map(
    whole.arrows.flatMap((arrow) => arrow.links.map((link) => [link, callOf(context, map, arrow, link)] as const)),
  );
  const services = servicesOf(context, map, [...calls.keys()]);
  const workloads = whole.parts.filter(({ type }) => type === 'workload').length;
  if (!isLarge) return { graph: { ...whole, notes }, services, calls, unmerged, workloads };

  const fewer = map.workloads.length > MOST_UNMERGED ? merged(whole, mayMerge) : whole;
  const graph = shelved({
    ...withFewerArrows(withShortNames(fewer, open)),
    notes: notes.length > 0 ? notes : hintsFor(whole),
    prefixes: new Map(open.map(({ name, apps }) => [name, prefixOf(apps)] as const).filter(([, prefix]) => prefix)),
    followsPolicies: map.guesses.length > 0,
  });
  return { graph, services, calls, unmerged, workloads };
}

/** The name of the reader's choice to open a card that several objects share. */
export function mergeChoiceOf({ state }: AppsContext, [first = '']: readonly string[]): string {
  const { kind, namespace } = splitKey(first);
  if (kind !== 'Ingress') return `open/twins/${first}`;
  const hosts = rulesOf(state.object(first) as Ingress).map(({ host }) => host || '*');
  return `open/routes/${namespace}/${[...new Set(hosts)].join(' ')}`;
}

function mapOf({ store, map: all }: AppsContext, open: readonly OpenNamespace[]): AppMap {
  const shown = new Set(open.flatMap(({ apps }) => apps.map(({ object }) => object)));
  const isSame = shown.size === all.workloads.length && all.workloads.every((one) => shown.has(one));
  const map = isSame ? all : appMapOf(store, [...shown]);
  const behind = new Map(map.behind);
  for (const { services, apps } of open)
    for (const service of services) {
      const key = keyIn(service);
      if (behind.get(key)?.length || operatedAt(store, key)) continue;
      // A workload that calls a Service is not the one that its selector misses.
      const others = apps.filter((app) => !map.calls.some((call) => call.from === app.key && call.service === key));
      behind.set(
        key,
        appsMeantBy(service, others).map(({ object }) => object),
      );
    }
  return { ...map, behind };
}

function servicesOf(
  { state, entrance }: AppsContext,
  { behind }: AppMap,
  links: readonly Link[],
): LiveGraph['services'] {
  const called = new Set(links.map(({ service }) => service));
  const rankOf = (one: Service): number =>
    [
      keyIn(one) === entrance,
      isOpenToOutside(one),
      called.has(keyIn(one)),
      one.spec.clusterIP !== 'None',
      true,
    ].indexOf(true);
  const services = new Map<string, Service[]>();
  for (const service of objectsOf<Service>(state, [...behind.keys()]).sort((a, b) => rankOf(a) - rankOf(b)))
    for (const key of behind.get(keyIn(service))?.map(keyIn) ?? [])
      services.set(key, [...(services.get(key) ?? []), service]);
  return services;
}

/** Without what is in folded namespaces, and what only that was joined to. */
function shownOf(context: AppsContext, builder: GraphBuilder, open: readonly OpenNamespace[]): Graph {
  const isShown = ({ id, type, namespace }: Part): boolean => {
    // Users reach the proxy of a Gateway through that Gateway's card.
    const service = type === 'entrance' && id.startsWith('Service/') && builder.service(id);
    if (service && gatewayServedBy(service)) return false;
    if (type === 'users') return showsUsers(context);
    if (type === 'api') return includes(context.focus, 'extras') && includes(context.focus, 'context');
    return namespace === undefined || open.some(({ name }) => name === namespace);
  };
  const arrows = [...builder.arrows.values()].filter(
    ({ from, to }) => isShown(from) && isShown(to) && (from.namespace ?? to.namespace ?? from.type === 'users'),
  );
  const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const parts = [...builder.parts.values()].filter(
    (part) => isShown(part) && (part.namespace || part.type === 'users' || ends.has(part)),
  );
  return { parts, arrows };
}

function withShortNames({ parts, arrows }: Graph, open: readonly OpenNamespace[]): Graph {
  const names = new Map(open.flatMap(({ apps }) => shortNamesOf(apps)).map(([{ key }, name]) => [key, name]));
  const renamed = new Map(parts.map((part) => [part, { ...part, shortName: names.get(part.id) }]));
  const now = (part: Part): Part => renamed.get(part) ?? part;
  return { parts: parts.map(now), arrows: arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) })) };
}

/** Says where the graph lacks calls, and how to add them. */
function hintsFor(graph: Graph): string[] {
  const { length } = uncalledIn(graph);
  if (length > 0 && !graph.arrows.some(({ from }) => from.type === 'workload')) return [WORDS.call.none(ADDED_CALLS)];
  return length >= LEAST_CALLING ? [WORDS.call.few(length, ADDED_CALLS)] : [];
}
