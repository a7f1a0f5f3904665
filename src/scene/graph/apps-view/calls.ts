/** The lines between units: routes, inferred calls and calls that were seen. */

import type { Ingress, Service } from '../../../model/api/generated/types.ts';
import type { ApiServerCall } from '../../../model/apps/api-clients.ts';
import { callsOf } from '../../../model/apps/app-map.ts';
import { type Block, blockOf } from '../../../model/apps/blocked-calls.ts';
import { callId, type InferredCall, isCallMade, portOfCall } from '../../../model/apps/calls.ts';
import type { Guess } from '../../../model/apps/known-calls.ts';
import { isMissingStore } from '../../../model/apps/missing-servers.ts';
import { isOperated, operatedAt } from '../../../model/apps/operated.ts';
import { POD_CALLS } from '../../../model/apps/pod-calls.ts';
import { keyOf, splitKey } from '../../../model/keys.ts';
import { referencesOf } from '../../../model/references.ts';
import { endpointsOf } from '../../../model/requests.ts';
import { isCustomRoute, rulesOf } from '../../../model/route-rules.ts';
import { percentNow } from '../../../model/tallies.ts';
import type { CallTally, UsersView } from '../../../model/views/users.ts';
import { BAD, hueOf, INK, mix, OUTLINE, SOFT, WIRE } from '../../kit/colours.ts';
import { customResourcesIn, isUnattended } from '../../kit/custom-resources.ts';
import type { Point } from '../../kit/geometry.ts';
import { calledByServer } from '../../kit/operated.ts';
import type { Wire } from '../../kit/scene.ts';
import { isStarting } from '../../kit/trouble.ts';
import { PINK } from '../diagram/cards.ts';
import { type Attachment, attachmentsOf } from './attachments.ts';
import { type Bundled, bundledOf, junctionLines } from './bundles.ts';
import type { AppsContext } from './context.ts';
import { podCallsAmong } from './pod-calls.ts';
import { remotesOf } from './remote.ts';
import { type Stack, stackedCalls, stacksOf } from './stacks.ts';
import { WORDS } from './text.ts';
import { twinsOf } from './twins.ts';
import { type Port, placeholderPort, type Unit } from './units.ts';

export interface Call {
  readonly from: Unit;
  readonly to: Unit;
  readonly port: Port;
  /** The route of an Ingress or an HTTPRoute is neither inferred nor seen. */
  readonly inferred?: InferredCall;
  readonly seen?: UsersView;
  /** Present while the users' requests continue along calls, if they can follow this one. */
  readonly followed?: Followed;
  readonly ofApiServer?: ApiServerCall;
  readonly blockedBy?: Block;
  /** Only a NetworkPolicy or the names suggest it. */
  readonly guess?: Guess;
  /** Its address comes from a list that several workloads share. */
  readonly isDoubtful: boolean;
  /** No pod behind its Service can answer. */
  readonly isRefused: boolean;
  /** That is only because the callee has yet to start, which is no fault. */
  readonly isEarly?: boolean;
}

interface Followed {
  readonly id: string;
  readonly isOn: boolean;
  /** Absent until a request has made the call. */
  readonly tally?: CallTally;
}

export interface CallGraph {
  /** With the Services of folded namespaces that are called, and the lists of the bundles. */
  readonly units: readonly Unit[];
  readonly calls: readonly Call[];
  /** Each call is drawn by itself, or in a bundle. */
  readonly single: readonly Call[];
  readonly bundles: readonly Bundled[];
  readonly attachments: readonly Attachment[];
  /** Of each group, only the first is among the units and has lines. */
  readonly twins: readonly (readonly Unit[])[];
  readonly stacks: readonly Stack[];
  /** The Services that a unit names and that do not exist. */
  readonly missing: ReadonlyMap<Unit, readonly InferredCall[]>;
  /** How many units name each of those Services. */
  readonly namedBy: ReadonlyMap<string, number>;
}

/** These belong to the cluster. A larger app is drawn without them, as in the diagram. */
const OF_CLUSTER = ['Service/kube-system/kube-dns', 'Service/default/kubernetes'];

export function callGraph(context: AppsContext, own: readonly Unit[]): CallGraph {
  const { state, store, apps, doubts } = context;
  const units = [...own];
  const targets = new Map<string, [Unit, Port][]>();
  for (const unit of own)
    for (const port of unit.ports) targets.set(port.key, [...(targets.get(port.key) ?? []), [unit, port]]);
  const targetsOf = (key: string, from: Unit): [Unit, Port][] => {
    const service = state.object<Service>(key);
    const standsIn = from.object.metadata.namespace;
    const id = `${key}#${standsIn}`;
    const known = targets.get(key) ?? targets.get(id);
    const server = known ? undefined : operatedAt(store, key);
    const card = server && own.find(({ object }) => object === server);
    if (card) return [[card, placeholderPort(card.id, splitKey(key), key)]];
    if (service === undefined || known) return known ?? [];
    const port = { id, key, service };
    const unit = { id, object: service, ports: [port], standsIn };
    units.push(unit);
    targets.set(id, [[unit, port]]);
    return [[unit, port]];
  };
  const senders = state.users.filter(({ service, total }) => service !== undefined && total.sent > 0);
  // An operator that the model does not run might make the pods of a Service without a workload.
  const lacksOperator = customResourcesIn(state).some((one) => isUnattended(state, one));
  const calls: Call[] = [];
  const missing = new Map<Unit, InferredCall[]>();
  const namedBy = new Map<string, number>();
  for (const from of own) {
    const inferred = callsOf(store, from.object).filter(({ service }) => !context.idle.has(callId(from.id, service)));
    const absent = inferred.filter(
      (call) => !call.exists && !call.isOperated && !(context.isLarge && isMissingStore(store, call)),
    );
    // In a large app, one tile stands for all who name a Service.
    missing.set(
      from,
      absent.filter(({ service }) => !context.isLarge || !namedBy.has(service)),
    );
    for (const { service } of absent) namedBy.set(service, (namedBy.get(service) ?? 0) + 1);
    const seen = senders.filter(
      ({ spec }) => spec.from?.startsWith('Pod/') && from.app && apps.of(spec.from) === from.app,
    );
    const guesses = context.guesses.filter((one) => one.from === from.app?.key);
    const services = [...routesOf(from), ...[...inferred, ...seen, ...guesses].map(({ service }) => service ?? '')];
    if (isOperated(from.object)) services.push(...calledByServer(from.object));
    for (const key of new Set(services.filter((one) => !context.isLarge || !OF_CLUSTER.includes(one))))
      for (const [to, port] of targetsOf(key, from)) {
        // One line stands for all the Services of an operator's server.
        const isServer = isOperated(to.object);
        if (isServer && (to === from || calls.some((one) => one.from === from && one.to === to))) continue;
        const call = inferred.find(({ service }) => service === key);
        const latest = seen.filter(({ service }) => service === key).sort((a, b) => +b.isAsking - +a.isAsking)[0];
        const callee = to.app ?? (to.standsIn ? apps.of(key) : undefined);
        const block = isServer
          ? undefined
          : from.app && blockOf(store, from.app.object, callee?.object, port.service, call?.port);
        // Users that were seen call the Service's address, and look up no name.
        const blockedBy = block?.because === 'dns' && call === undefined ? undefined : block;
        const followed = isServer ? undefined : call && followedCall(context, from, call, port.service);
        const guess = latest ? undefined : guesses.find(({ service }) => service === key);
        // A policy that forbids a guess speaks against the guess, and is no fault of the app.
        if (guess && !call && (blockedBy || to === from)) continue;
        const isRefused = (to.app !== undefined || !lacksOperator) && isSilent(context, port);
        const id = callId(from.app?.key ?? '', key);
        if (!latest && doubts?.doubtful.has(id) && doubts.lists.length > 0) continue;
        const isDoubtful = !latest && doubts !== undefined && (doubts.doubtful.has(id) || doubts.likely.has(id));
        // These are drawn only where they are blocked or in use.
        const isAside = context.waits?.has(id);
        if (context.setupJobs?.has(from.id) && !blockedBy) continue;
        if (isAside && !blockedBy && !latest?.isAsking && !followed?.isOn) continue;
        const fate = { blockedBy, isRefused, isEarly: isRefused && isStarting(context, callee) };
        calls.push({ from, to, port, inferred: call, followed, seen: latest, guess, isDoubtful, ...fate });
      }
  }
  calls.push(...podCallsAmong(own));
  const attachments = attachmentsOf(context, units);
  if (context.isLarge) {
    const remotes = remotesOf(context, own);
    units.push(...remotes.units);
    calls.push(...remotes.calls);
  }
  const twins = context.isLarge
    ? twinsOf(own, calls, attachments, [context.entrance, ...context.ways.map(({ key }) => key)])
    : [];
  const stacks = context.isLarge ? stacksOf(context, own, twins, attachments) : [];
  const groups = [...twins, ...stacks.flatMap(({ members, isOpen }) => (isOpen ? [] : [members]))];
  const onTrays = new Set(groups.flatMap((group) => group.slice(1)));
  const drawn = stackedCalls(stacks, calls).filter(({ from }) => !onTrays.has(from));
  const besides = (some: readonly Bundled[]): Call[] => {
    const bundled = new Set(some.flatMap((one) => one.calls));
    return drawn.filter((call) => !bundled.has(call));
  };
  const hubs = bundledOf(drawn);
  // A hub's list names all of its callers.
  const ofHubs =
    twins.length === 0 ? hubs : bundledOf(calls).filter(({ list }) => hubs.some((one) => one.list.id === list.id));
  const bundles = [...ofHubs, ...(context.isLarge ? junctionLines(besides(ofHubs)) : [])];
  const single = besides(bundles);
  return {
    units: [...units.filter((unit) => !onTrays.has(unit)), ...new Set(bundles.map(({ list }) => list))],
    calls,
    single,
    bundles,
    attachments,
    twins,
    stacks,
    missing,
    namedBy,
  };
}

/** The two ends of every line that is drawn. */
export const linksOf = ({ single, attachments, bundles }: CallGraph): Pick<Call, 'from' | 'to'>[] => [
  ...attachments,
  ...single,
  ...bundles,
];

function followedCall(
  { users }: AppsContext,
  { app }: Unit,
  call: InferredCall,
  service: Service,
): Followed | undefined {
  if (app === undefined || !users?.spec.followsCalls || portOfCall(call, service) === undefined) return undefined;
  const tally = users.calls?.find(({ from, to }) => from === app.key && to === call.service);
  return { id: callId(app.key, call.service), isOn: isCallMade(users.spec, app.key, call), tally };
}

export const wasSeen = ({ seen, followed }: Call): boolean => seen !== undefined || followed?.tally !== undefined;

const fails = ({ seen, followed }: Call): boolean => isFailing(seen) || Boolean(followed?.tally?.lately.failed);

/** A call that is turned off, or that may not exist, harms nobody. */
export const isBroken = (call: Call): boolean =>
  fails(call) ||
  (!call.guess && (call.blockedBy !== undefined || (call.isRefused && !call.isEarly && call.followed?.isOn !== false)));

/** A pod on a node without power stays listed as ready for a while, but does not answer. */
export const isSilent = ({ state, previewed }: AppsContext, { key, service, waitsFor }: Port): boolean =>
  Object.keys(service.spec.selector ?? {}).length > 0 &&
  service.spec.type !== 'ExternalName' &&
  waitsFor === undefined &&
  !previewed.has(key) &&
  !endpointsOf(state, key).some(({ isReady, node = '' }) => isReady && state.machine(node)?.powered !== false);

/** A controller gives an Ingress its address when it begins to serve it. */
export const isServed = ({ status }: Ingress): boolean => Boolean(status?.loadBalancer?.ingress?.length);

/** The keys of the Services to which a route leads. */
export const routesOf = ({ object }: Pick<Unit, 'object'>): string[] =>
  isCustomRoute(object)
    ? rulesOf(object).map(({ service }) => service)
    : referencesOf(object).flatMap(({ type, kind, namespace, name }) =>
        type === 'routes' ? keyOf(kind, namespace, name) : [],
      );

export const isFailing = (users: UsersView | undefined): boolean =>
  users?.isAsking === true && (percentNow(users.seconds) ?? 100) < 100;

export function sourceText({ source: { text, configMap, secret } }: Pick<InferredCall, 'source'>): string {
  if (secret !== undefined) return WORDS.call.inSecret(text, secret);
  return configMap === undefined ? text : WORDS.call.inConfigMap(text, configMap);
}

export const blockText = ({ because, policy, also }: Block, callers: string): string =>
  also
    ? WORDS.call.blockedTwice(splitKey(policy).name, splitKey(also).name, callers)
    : (because === 'dns' ? WORDS.call.noDns : WORDS.call.blocked)(splitKey(policy).name, callers);

/** What a call is, how it is known and how it fares. */
export function callText(call: Call): string {
  const { from, port, inferred, seen, followed, blockedBy, guess, isRefused } = call;
  const { name } = port.service.metadata;
  if (inferred?.source.text === POD_CALLS) return WORDS.call.toPods(name, POD_CALLS);
  if (call.ofApiServer) return WORDS.call.byApiServer(call.isDoubtful ? 'likely' : call.ofApiServer.purpose, name);
  if (call.to.remote?.is === 'api' && inferred) return WORDS.call.api(inferred.source.text);
  if (call.to.remote?.is === 'unset' && inferred) return WORDS.call.unset(name, inferred.source.text);
  if (call.to.remote && inferred?.exists) return WORDS.call.outside(sourceText(inferred));
  return [
    seen && WORDS.call.wasSeen(name),
    inferred && (seen ? sourceText(inferred) : WORDS.call.inferredFrom(name, sourceText(inferred))),
    guess && WORDS.call.allowed(name, guess.policy),
    followed && !followed.isOn && WORDS.call.isOff,
    followed?.tally && WORDS.call.assumed,
    fails(call) && WORDS.call.fails,
    from.app === undefined &&
      (isOperated(from.object)
        ? WORDS.call.inferredFrom(name, `${from.object.kind} ${from.object.metadata.name}`)
        : WORDS.ingress.routes(name)),
    blockedBy && blockText(blockedBy, from.object.metadata.name),
    isRefused && WORDS.call.refused,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Paler than in the diagram, so that it is not taken for the red of a failure. */
export const ROUTE = mix(PINK, 55);
export const FROM_API_SERVER = hueOf('apiserver');

/** Many dashed lines are hard to follow, so in a compact drawing only guesses are dashed, as in the diagram. */
export function callWire(context: AppsContext, call: Call, points: readonly Point[], isCompact: boolean): Wire {
  const { from, to, port, inferred, seen, followed } = call;
  const isBad = isBroken(call);
  // The cross is where a chain breaks. The calls before it arrive, and get an error back.
  const isStopped =
    (fails(call) || call.blockedBy !== undefined) && followed?.tally?.failure?.because !== 'call-failed';
  const isOff = followed?.isOn === false;
  const selectedApp = isCompact && context.selected?.startsWith('Pod/') ? context.apps.of(context.selected) : undefined;
  const isSelected = [from.id, to.id, port.key].includes(selectedApp?.key ?? context.selected ?? '');
  const isInBackground = isCompact && context.apps.of(context.selected) !== undefined;
  const usual = isCompact ? (from.app || isOperated(from.object) ? WIRE : ROUTE) : wasSeen(call) ? SOFT : WIRE;
  const quiet = isOff || isInBackground ? OUTLINE : call.ofApiServer ? FROM_API_SERVER : usual;
  const control = context.hasControls ? followed : undefined;
  const hint = control && (isOff ? WORDS.call.turnOn : WORDS.call.turnOff);
  return {
    ...{ id: `call/${from.id}/${port.id}`, from: from.id, to: port.id, points },
    colour: isBad ? BAD : isSelected ? INK : quiet,
    width: isBad
      ? 2.5
      : isSelected || seen?.isAsking || (isCompact && (wasSeen(call) || !from.app))
        ? 2
        : isCompact
          ? 1.6
          : 1.3,
    isDashed: call.guess !== undefined || call.isDoubtful || (!isCompact && inferred !== undefined && !wasSeen(call)),
    end: isStopped ? 'cross' : isOff ? undefined : 'arrow',
    tooltip: [callText(call), hint].filter(Boolean).join(' '),
    action: control && { do: 'switch-call', id: control.id, isOn: isOff },
  };
}
