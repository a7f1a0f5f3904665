/** What a report says about NetworkPolicies and permissions. */

import { SERVER_PORTS } from '../../model/app-roles.ts';
import type { DrillReport } from '../../model/drill.ts';
import type { Account, Exposure } from '../../model/exposure.ts';
import { splitKey } from '../../model/keys.ts';
import type { Rights } from '../../model/pictures/access.ts';
import { halfOf, type Risk, risksOf, rolesGranting } from '../../model/risks.ts';
import { allOf } from '../../words/lists.ts';
import { chartAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import type { Sentences } from './sentences.ts';
import { type Answer, code, keysOf, listOf, type Namer, TEXT, when } from './words.ts';

export interface Section {
  readonly title: string;
  readonly answer: Answer;
  readonly items: readonly string[];
  /** The address of the picture that shows more. */
  readonly view: string;
}

const MOST_BRIEFS = 3;
const MOST_RESOURCES = 12;

const nameIn = (key: string): string => code(splitKey(key).name);

/** The namespace that has most of the app. */
const homeOf = ({ survey }: DrillReport): string =>
  groupsOf(
    survey.workloads.map((key) => splitKey(key).namespace),
    (namespace) => namespace,
  ).sort((a, b) => b.length - a.length)[0]?.[0] ?? 'default';

export function blockedLeadOf(blocked: Exposure['blocked'], say: Namer): string {
  const [first, second] = blocked;
  return first && !second
    ? TEXT.network.blockedOne({ from: say.name(first.from), to: say.name(first.to) })
    : TEXT.network.blockedCount(blocked.length);
}

export function networkOf(report: DrillReport, say: Sentences): Section {
  const { unprotected, admitting, blocked, allowed, unconfined, otherPolicies, published } = report.exposure;
  const { reachingInternet, internetPorts, outsiders, onHostNetwork, idlePolicies, publishedWorkloads } =
    report.exposure;
  const { workloads, standings, calls } = report.survey;
  const [words, all] = [TEXT.network, workloads.length];
  const about = (keys: readonly string[], most = Infinity) => ({ names: say.names(keys, most), count: keys.length });
  const blocks = groupsOf(blocked, ({ because, policy }) => `${because} ${policy}`).map((group) => {
    const [{ because, policy: key, also, from, to }, count] = [group[0], group.length];
    const policy = nameIn(key);
    if (count === 1 && also)
      return words.blockedTwice({ from: say.name(from), to: say.name(to), policy, also: nameIn(also) });
    if (count === 1) return words.blocked({ because, from: say.name(from), to: say.name(to), policy });
    if (because === 'dns') return words.blockedDns({ policy, count, names: say.names(group.map(({ from }) => from)) });
    const pairs = group.map(({ from, to }) => `${say.name(from)} → ${say.name(to)}`);
    return words.blockedCalls({ policy, count, calls: listOf(pairs) });
  });
  const open = [...unprotected, ...keysOf(admitting)];
  const stores = workloads.filter((key) => standings[key]?.isDatabase && !standings[key].isStandIn);
  // An open port of a database may be that of its metrics.
  const isOpen = (key: string): boolean =>
    unprotected.includes(key) ||
    admitting.some(({ workload, ports }) => workload === key && ports.some((port) => SERVER_PORTS.includes(port)));
  const databases = stores.filter(isOpen);
  const exposed = when(databases.length > 0 && otherPolicies.length === 0, () => words.databases(about(databases, 3)));
  const publicStores = stores.filter((key) =>
    [...publishedWorkloads, ...report.exposure.routedWorkloads].includes(key),
  );
  const leaking = when(publicStores.length, () => words.publicStores(about(publicStores, 3)));
  const isBad = blocked.length > 0 || databases.some((key) => publishedWorkloads.includes(key));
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
  const unread = when(otherPolicies.length, () => words.unread(allOf(otherPolicies)));
  const isAllOpen = unprotected.length === all;
  const isFree = isAllOpen && unconfined.length === all;
  const state = isFree
    ? words.free(unread.length > 0)
    : open.length > 0
      ? words.openCount({ count: open.length, all })
      : words.guarded(all);
  const ways = published.map(({ service, how, kind }) => `${say.name(service)} (${kind ?? how})`);
  const outside = when(ways.length, () => words.published(listOf([...new Set(ways)])));
  const found = calls.filter(({ isDoubtful }) => !isDoubtful);
  const configured = groupsOf(
    found.filter(({ off }) => off !== 'missing'),
    ({ from }) => from,
  ).map((own) =>
    words.calls({
      name: say.name(own[0].from),
      names: say.names(
        own.map(({ to }) => to),
        Infinity,
      ),
    }),
  );
  const items = [
    ...blocks,
    ...warnings,
    ...outside,
    ...when(unprotected.length, () => (isAllOpen && all > 1 ? words.allOpen(all) : words.open(about(unprotected)))),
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
    outgoing,
    ...when(!isFree && blocked.length === 0, () => words.noneBlocked(calls.length)),
    ...beyondPolicies,
    ...unread,
    ...configured,
    ...when(calls.length > found.length, () => words.doubtful(calls.length - found.length)),
  ];
  const unchecked = [
    ...unread,
    ...when(all > 1 && calls.length + open.length + blocked.length === 0, () => words.noneBlocked(0)),
  ];
  const answer: Answer = {
    tone: isBad ? 'bad' : open.length + warnings.length > 0 ? 'warn' : unchecked.length > 0 ? 'unknown' : 'good',
    lead: blocked.length > 0 ? blockedLeadOf(blocked, say) : state,
    essential: unchecked.length + warnings.length + (blocked.length > 0 || isFree ? 1 : 0),
    rest: [
      ...unchecked,
      ...warnings,
      ...(blocked.length > 0 ? [...blocks.slice(0, 2), `${state}.`] : []),
      ...when(isFree, () => words.noPolicy),
      ...when(!isAllOpen && unguarded.length, () => words.reachable(say.assumed(say.names(unguarded, 3), unguarded))),
      ...chartAdviceOf(report.survey, unguarded, ['policy']),
      ...beyondPolicies,
      ...when(admitting.length, () => words.partlyOpen(say.names(keysOf(admitting), 3))),
      ...exposed,
      ...outside,
      ...when(guarded.length > shared.length && guarded.every(isForAll), () => words.withinApp),
      ...when(!isFree && blocked.length === 0, () => outgoing),
    ],
  };
  return { title: words.title, answer, items: all > 0 ? items : [], view: `idea/reach/Namespace/${homeOf(report)}` };
}

function powerOf(rights: Rights, held: Risk): string {
  const half = halfOf(rights, held);
  const phrase = half ? TEXT.permissions.half[half] : TEXT.permissions.power[held.power];
  return held.isByName ? TEXT.permissions.byName(phrase) : phrase;
}

const whereOf = (namespace: string | undefined): string =>
  namespace === undefined ? TEXT.permissions.inCluster : TEXT.permissions.inNamespace(code(namespace));

/** One sentence for each place in which the rules hold, with the resources that have the same verbs together. */
function rulesOf({ rules }: Rights): string[] {
  const words = TEXT.permissions;
  const each = rules.flatMap(({ resources, ...rule }) => resources.map((resource) => ({ ...rule, resource })));
  const resourceOf = ({ resource, names }: (typeof each)[number]): string => {
    const [name = '', group = 'core'] = resource.startsWith('/') ? [resource] : resource.split(/\.(.*)/);
    if (name === '*') return group === '*' ? words.everyResource : words.everyOf(code(group));
    return names ? words.named({ resource: code(name), names: listOf(names.map(code), 3) }) : code(name);
  };
  const verbsOf = (same: typeof each): string => {
    const verbs = [...new Set(same.flatMap(({ verbs }) => verbs))].sort();
    if (verbs.includes('*')) return '*';
    // To get these is to connect, and not to read.
    const reads = /\/(exec|attach|proxy|portforward)/.test(same[0]?.resource ?? '') ? /^$/ : /^(get|list|watch)$/;
    const others = verbs.filter((verb) => !reads.test(verb));
    return [...(others.length < verbs.length ? [words.read] : []), ...others].join('/');
  };
  return groupsOf(each, ({ namespace }) => `${namespace}`).map((here) => {
    const merged = groupsOf(here, resourceOf).map((same) => ({ name: resourceOf(same[0]), verbs: verbsOf(same) }));
    const clauses = groupsOf(merged, ({ verbs }) => verbs).map((group) => {
      const names = listOf(
        group.map(({ name }) => name),
        MOST_RESOURCES,
      );
      return group[0].verbs === '*'
        ? words.anything(names)
        : words.may({ verbs: allOf(group[0].verbs.split('/')), names });
    });
    return words.rules({ where: whereOf(here[0].namespace), clauses: clauses.join('; ') });
  });
}

const namesOfRoles = (roles: readonly string[]): string =>
  listOf(roles.map((role) => `${splitKey(role).kind} ${nameIn(role)}`));

const rolesOf = (roles: readonly string[]): string => TEXT.permissions.roles(namesOfRoles([...new Set(roles)]));

export function permissionsOf(report: DrillReport, say: Namer): Section {
  const { serviceAccounts: accounts, privileged, privileges, rolesOfEveryone } = report.exposure;
  const [words, home] = [TEXT.permissions, homeOf(report)];
  const nameOf = ({ account }: Account): string => {
    const { namespace, name } = splitKey(account);
    return code(namespace === home ? name : `${namespace}/${name}`);
  };
  const risky = accounts.filter((one) => risksOf(one).length > 0);
  const [bound, bare] = [true, false].map((has) => accounts.filter(({ rules }) => rules.length > 0 === has)) as [
    Account[],
    Account[],
  ];
  const risks = groupsOf(
    risky.flatMap((account) => risksOf(account).map((risk) => ({ account, risk }))),
    ({ account, risk }) => `${powerOf(account, risk)} ${risk.namespace}`,
  ).map(([{ account, risk }, ...more]) =>
    words.risk({
      names: listOf([account, ...more.map((one) => one.account)].map(nameOf)),
      count: more.length + 1,
      ...{ power: powerOf(account, risk), where: whereOf(risk.namespace), gain: words.gain[risk.power] },
    }),
  );
  const onNode = when(privileged.length, () =>
    words.privileged({
      names: say.names(privileged),
      count: privileged.length,
      settings: listOf([...new Set(Object.values(privileges).flat())].map(code)),
    }),
  );
  const ofEveryone = when(rolesOfEveryone.length, () =>
    words.ofEveryone({ roles: namesOfRoles(rolesOfEveryone), count: rolesOfEveryone.length }),
  );
  const items = [
    ...risks,
    ...ofEveryone,
    ...onNode,
    ...bound.map((one) =>
      [
        one.workloads.length > 0
          ? words.account({ name: nameOf(one), workloads: say.names(one.workloads) })
          : words.unused(nameOf(one)),
        ...rulesOf(one),
        rolesOf(one.roles),
      ].join(' '),
    ),
    ...when(bare.length, () =>
      words.bare({
        ...{ names: listOf(bare.map(nameOf)), count: bare.length },
        workloads: say.names(bare.flatMap(({ workloads }) => workloads)),
      }),
    ),
    words.checked,
  ];
  // Accounts with the same risks share a sentence.
  const briefs = groupsOf(risky, (one) =>
    risksOf(one)
      .map((risk) => `${powerOf(one, risk)} ${risk.namespace}`)
      .join(),
  ).map((same) => ({
    same,
    text: groupsOf(risksOf(same[0]), ({ namespace }) => `${namespace}`)
      .slice(0, 2)
      .map((here) =>
        words.brief({
          ...{ names: listOf(same.map(nameOf), 3), count: same.length },
          ...{ powers: allOf(here.map((risk) => powerOf(same[0], risk))), where: whereOf(here[0].namespace) },
        }),
      )
      .join(' '),
  }));
  const untold = briefs.slice(MOST_BRIEFS).flatMap(({ same }) => same);
  const ofRoles = bound.length > 0 ? words.noRisk(bound.length) : words.noRoles;
  // Power over a node reaches further than any permission within a namespace.
  const isWide = risky.some((one) => risksOf(one).some(({ namespace }) => namespace === undefined));
  const leadsWithNode = onNode.length > 0 && !isWide;
  const isMild = !isWide && risky.every((one) => risksOf(one).every(({ power }) => power === 'secrets'));
  const isAlwaysPrivileged = Object.values(privileges)
    .flat()
    .some((one) => !one.startsWith('initContainer '));
  const lead = (): string => {
    if (risky.length > 0 && !leadsWithNode)
      return words.risky({ count: risky.length, names: listOf(risky.map(nameOf), 2) });
    if (onNode[0]) return onNode[0].slice(0, -1);
    return accounts.length === 0 ? TEXT.verdict.unchecked : ofRoles;
  };
  const answer: Answer = {
    gist: leadsWithNode ? TEXT.gist.privileged(privileged.length) : undefined,
    tone:
      !isMild || isAlwaysPrivileged
        ? 'bad'
        : privileged.length + risky.length > 0
          ? 'warn'
          : accounts.length > 0
            ? 'good'
            : 'unknown',
    lead: lead(),
    essential: leadsWithNode ? 1 : onNode.length + Math.min(1, briefs.length),
    rest: [
      ...(leadsWithNode ? when(risky.length === 0, () => `${ofRoles}.`) : onNode),
      ...briefs.slice(0, MOST_BRIEFS).map(({ text }) => text),
      ...when(risky.length === 1, () =>
        rolesOf(risky.flatMap((one) => risksOf(one).flatMap((risk) => rolesGranting(one, risk)))),
      ),
      ...ofEveryone,
      ...when(untold.length, () => words.moreRisky(listOf(untold.map(nameOf)))),
      ...when(risky.length === 0 && bound.length > 0, () => words.checked),
      ...when(bound.length === 0 && bare.length > 0, () => words.bareBrief(bare.length)),
    ],
  };
  return {
    ...{ title: words.title, answer, items: accounts.length > 0 ? items : onNode },
    view: `idea/access/Namespace/${home}`,
  };
}
