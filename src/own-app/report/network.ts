/** What a report says about who can reach the app, and about its NetworkPolicies. */

import { dataServerAt } from '../../model/apps/known-images.ts';
import type { Exposure } from '../../model/drill/exposure.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { allOf } from '../../words/lists.ts';
import { policyAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { apiUsersOf, homeOf, nameIn, type Section, unlessInDump } from './section.ts';
import { type Answer, code, keysOf, listOf, TEXT, when } from './words.ts';

const MOST_PORTS = 8;

/** The blocked calls. Lookups that no known call needs count only if nothing else is blocked. */
export function mainBlocksOf(blocked: Exposure['blocked']): Exposure['blocked'] {
  const calls = blocked.filter(({ isLookup }) => !isLookup);
  return calls.length > 0 ? calls : blocked;
}

export function blockedLeadOf(all: Exposure['blocked'], say: Namer): string {
  const blocked = mainBlocksOf(all);
  const [first, second] = blocked;
  if (first?.isLookup) return TEXT.network.blockedLookups(say.names(blocked.map(({ from }) => from)));
  return first && !second
    ? TEXT.network.blockedOne({ from: say.name(first.from), to: say.name(first.to) })
    : TEXT.network.blockedCount(blocked.length);
}

export function networkOf(report: DrillReport, say: Namer): Section {
  const { unprotected, admitting, blocked, allowed, unconfined, otherPolicies, published } = report.exposure;
  const { reachingInternet, internetPorts, outsiders, onHostNetwork, idlePolicies, publishedWorkloads } =
    report.exposure;
  const { hostPorts, externalIps, routedWorkloads, withPrivateDatabase = [] } = report.exposure;
  const { workloads, standings, calls } = report.survey;
  const words = TEXT.network;
  const all = workloads.length;
  const about = (keys: readonly string[], most = Infinity) => ({ names: say.names(keys, most), count: keys.length });
  const blocks = groupsOf(blocked, ({ because, policy, isLookup }) => `${because} ${policy} ${isLookup}`).map(
    (group) => {
      const { because, policy: key, also, from, to, isLookup } = group[0];
      const count = group.length;
      const policy = nameIn(key);
      if (isLookup) return words.noLookups({ policy, names: say.names(group.map(({ from }) => from)) });
      if (count === 1 && also)
        return words.blockedTwice({ from: say.name(from), to: say.name(to), policy, also: nameIn(also) });
      if (count === 1) return words.blocked({ because, from: say.name(from), to: say.name(to), policy });
      if (because === 'dns')
        return words.blockedDns({ policy, count, names: say.names(group.map(({ from }) => from)) });
      const pairs = group.map(({ from, to }) => `${say.name(from)} → ${say.name(to)}`);
      return words.blockedCalls({ policy, count, calls: listOf(pairs) });
    },
  );
  const open = [...unprotected, ...keysOf(admitting)];
  const stores = workloads.filter((key) => standings[key]?.isDatabase && !standings[key].isStandIn);
  // An open port of a database may be that of its metrics.
  const isOpen = (key: string): boolean =>
    unprotected.includes(key) ||
    admitting.some(({ workload, ports }) => workload === key && ports.some((port) => dataServerAt({ port })));
  const databases = stores.filter(isOpen);
  const exposed = when(databases.length > 0 && otherPolicies.length === 0, () => words.databases(about(databases, 3)));
  const direct = [...publishedWorkloads, ...keysOf(hostPorts)];
  const publicStores = stores.filter(
    (key) => [...direct, ...routedWorkloads].includes(key) && !withPrivateDatabase.includes(key),
  );
  const leaking = when(publicStores.length, () => words.publicStores(about(publicStores, 3)));
  const isBad = blocked.length > 0 || databases.some((key) => direct.includes(key) && publicStores.includes(key));
  const isForAll = ({ callers }: (typeof allowed)[number]): boolean => callers.length === all - 1 && all > 1;
  const guarded = allowed.filter(({ workload }) => !open.includes(workload));
  const guardedStores = guarded.filter(({ workload }) => stores.includes(workload) && all > stores.length);
  const shared = keysOf(
    guardedStores.filter(
      (one) => isForAll(one) && one.callers.length > Math.max(1, standings[one.workload]?.callers.length ?? 0),
    ),
  );
  const cutOff = keysOf(guardedStores.filter(({ callers }) => callers.length + blocked.length === 0));
  const warnings = [
    ...leaking,
    ...new Set(
      report.exposure.closedEntrances.map(({ service, policy }) =>
        words.closedEntrance({ name: say.name(service), policy: nameIn(policy) }),
      ),
    ),
    ...when(shared.length, () => words.sharedStores(about(shared, 3))),
    ...when(cutOff.length, () => words.cutOffStores(about(cutOff, 3))),
  ];
  const callers = groupsOf(guarded, (one) => (isForAll(one) ? '*' : one.callers.join())).map((group) =>
    words.allowed({
      who: isForAll(group[0]) ? 'all' : group[0].callers.length === 0 ? 'none' : 'some',
      callers: say.names(group[0].callers, Infinity),
      names: say.names(keysOf(group), Infinity),
    }),
  );
  const outward = [...unconfined, ...reachingInternet.filter((key) => !keysOf(internetPorts).includes(key))];
  const toInternet = (keys: readonly string[], ports: readonly number[] = []): string =>
    words.internet({
      isAll: keys.length === all,
      names: say.names(keys),
      count: ports.length,
      ports: allOf(ports.map(String)),
    });
  const exits = [
    ...when(outward.length, () => toInternet(outward)),
    ...groupsOf(internetPorts, ({ ports }) => ports.join()).map((group) => toInternet(keysOf(group), group[0].ports)),
  ];
  const outgoing = unconfined.length === all ? words.noEgress : exits.join(' ') || words.noInternet;
  const admitted = outsiders.flatMap(({ name, workloads }) =>
    when(workloads.length, () => words.outsider({ name: code(name), names: say.names(workloads) })),
  );
  const unguarded = unprotected.filter((key) => !onHostNetwork.includes(key));
  const beyondPolicies = [
    ...when(onHostNetwork.length, () => words.hostNetwork(about(onHostNetwork, 3))),
    ...when(idlePolicies.length, () =>
      words.idle({ names: listOf(idlePolicies.map(nameIn)), count: idlePolicies.length }),
    ),
  ];
  const confined = apiUsersOf(report.exposure).filter((key) => workloads.includes(key) && !unconfined.includes(key));
  const unread = [
    ...when(otherPolicies.length, () => words.unread(allOf(otherPolicies))),
    ...when(confined.length, () => words.apiUnchecked(say.names(confined))),
  ];
  const isAllOpen = unprotected.length === all;
  const isFree = isAllOpen && unconfined.length === all;
  const state = isFree
    ? words.free(unread.length > 0)
    : open.length > 0
      ? words.openCount({ count: open.length, all })
      : words.guarded(all);
  const ways = [
    ...published.map(({ service, how, kind }) => `${say.name(service)} (${kind ?? how})`),
    ...externalIps.map((service) => `${say.name(service)} (externalIPs)`),
  ];
  const listening = hostPorts.filter(({ ports }) => ports.length > 0);
  const onNodes = listening.map(({ workload, ports }) => {
    const field = onHostNetwork.includes(workload) ? 'hostNetwork' : 'hostPort';
    return `${say.name(workload)} (${field} ${listOf(ports.map(String), MOST_PORTS)})`;
  });
  const outside = when(ways.length + onNodes.length, () =>
    words.published(listOf([...new Set([...onNodes, ...ways])])),
  );
  const doubtful = calls.filter(({ isDoubtful, off }) => isDoubtful && !off);
  const callees = groupsOf(
    calls.filter(({ isDoubtful, off }) => !isDoubtful && off !== 'missing'),
    ({ from }) => from,
  ).map((own) => ({
    workload: own[0].from,
    names: say.names(
      own.map(({ to }) => to),
      Infinity,
    ),
  }));
  const configured = groupsOf(callees, ({ names }) => names).map((same) =>
    words.calls({ name: say.names(keysOf(same), Infinity), names: same[0].names }),
  );
  const items = [
    ...blocks,
    ...warnings,
    ...outside,
    ...when(unprotected.length, () =>
      isFree ? words.noPolicy : isAllOpen && all > 1 ? words.allOpen(all) : words.open(about(unprotected)),
    ),
    ...groupsOf(admitting, ({ ports }) => ports.join()).map(([first, ...more]) =>
      words.admitting({
        name: say.names(keysOf([first, ...more])),
        count: first.ports.length,
        ports: allOf(first.ports.map(String)),
      }),
    ),
    ...exposed,
    ...callers,
    ...admitted,
    ...when(!isFree, () => outgoing),
    ...when(!isFree && blocked.length === 0, () => words.noneBlocked(calls.length)),
    ...beyondPolicies,
    ...unread,
    ...configured,
    ...when(doubtful.length, () =>
      words.doubtful(listOf(doubtful.map((one) => `${say.call(one)} (${code(one.source)})`))),
    ),
  ];
  const unchecked = [
    ...unread,
    ...when(all > 1 && calls.length + open.length + blocked.length === 0, () => words.noneBlocked(0)),
  ];
  const [leak] = isBad && blocked.length === 0 ? leaking : [];
  const answer: Answer = {
    tone: isBad ? 'bad' : open.length + warnings.length > 0 ? 'warn' : unchecked.length > 0 ? 'unknown' : 'good',
    lead: blocked.length > 0 ? blockedLeadOf(blocked, say) : (leak?.slice(0, -1) ?? state),
    essential: unchecked.length + warnings.length + (blocked.length > 0 ? 1 : outside.length + Number(isFree)),
    rest: [
      ...unchecked,
      ...warnings.map((one) => (one === leak ? `${state}.` : one)),
      ...(blocked.length > 0 ? [...blocks.slice(0, 2), `${state}.`] : []),
      ...outside,
      ...when(isFree, () => words.noPolicy),
      ...when(!isAllOpen && unguarded.length, () => words.reachable(say.names(unguarded, 3))),
      ...policyAdviceOf(report, unguarded, say),
      ...beyondPolicies,
      ...when(admitting.length, () => words.partlyOpen(say.names(keysOf(admitting), 3))),
      ...exposed,
      ...when(guarded.length > shared.length && guarded.every(isForAll), () => words.withinApp),
      ...when(!isFree && blocked.length === 0, () => outgoing),
    ],
  };
  return {
    title: words.title,
    answer,
    items: all > 0 ? items : [],
    view: `idea/reach/Namespace/${homeOf(report)}`,
    ...unlessInDump(report, 'NetworkPolicy'),
  };
}
