/** What a report says about service accounts and privileged pods. */

import {
  type GroupRight,
  groupRightsOf,
  isFarReaching,
  risksBeyondWildcardsOf,
} from '../../model/apps/group-rights.ts';
import { halfOf, type Risk, risksOf, rolesGranting, writesSecrets } from '../../model/apps/risks.ts';
import type { Account } from '../../model/drill/exposure.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Rights } from '../../model/pictures/access.ts';
import { allOf } from '../../words/lists.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { homeOf, nameIn, type Section, unlessInDump } from './section.ts';
import { withoutUsualGroups } from './usual-groups.ts';
import { type Answer, code, listOf, TEXT, when } from './words.ts';

const MOST_BRIEFS = 3;
const MOST_RESOURCES = 12;

function powerOf(rights: Rights, held: Risk): string {
  const half = halfOf(rights, held);
  if (held.power === 'secrets' && writesSecrets(rights, held)) return TEXT.permissions.writeSecrets;
  const phrase = half ? TEXT.permissions.half[half] : TEXT.permissions.power[held.power];
  return held.isByName ? TEXT.permissions.byName(phrase) : phrase;
}

const whereOf = (namespace: string | undefined): string =>
  namespace === undefined ? TEXT.permissions.inCluster : TEXT.permissions.inNamespace(code(namespace));

const phraseOf = ({ may, groups }: GroupRight): string =>
  groups.includes('*')
    ? TEXT.permissions.onAll(may)
    : TEXT.permissions.onGroups({
        may,
        groups: listOf(groups.map(code), 3),
        count: groups.length,
        hasCore: may !== 'change' && groups.includes('core'),
      });

/** For the widest places: the wildcards, the known dangers that those do not imply, and writes to other API groups. */
function summaryOf(account: Rights): string[] {
  const wide = groupRightsOf(account);
  const ofGroups = (rights: readonly GroupRight[]) => rights.map((one) => ({ ...one, phrase: phraseOf(one) }));
  const phrases = [
    ...ofGroups(wide.filter(({ may }) => may === 'anything')),
    ...risksBeyondWildcardsOf(account).map((risk) => ({ ...risk, phrase: powerOf(account, risk) })),
    ...ofGroups(wide.filter(({ may }) => may !== 'anything')),
  ].sort((a, b) => +!b.namespace - +!a.namespace);
  return groupsOf(phrases, ({ namespace }) => `${namespace}`)
    .slice(0, 2)
    .map((here) =>
      TEXT.permissions.atPlace({ where: whereOf(here[0].namespace), powers: allOf(here.map(({ phrase }) => phrase)) }),
    );
}

/** One sentence for each place in which the rules hold, with the resources that have the same verbs together. */
function rulesOf({ rules }: Rights): string[] {
  const words = TEXT.permissions;
  const each = rules.flatMap(({ resources, ...rule }) =>
    withoutUsualGroups(resources).map((resource) => ({ ...rule, resource })),
  );
  const resourceOf = ({ resource, names }: (typeof each)[number]): string => {
    const [name = '', group = 'core'] = resource.startsWith('/') ? [resource] : resource.split(/\.(.*)/);
    if (name === '*') return group === '*' ? words.everyResource : words.everyOf(code(group));
    return names ? words.named({ resource: code(resource), names: listOf(names.map(code), 3) }) : code(resource);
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
  const words = TEXT.permissions;
  const home = homeOf(report);
  const nameOf = ({ account }: Account): string => {
    const { namespace, name } = splitKey(account);
    return code(namespace === home ? name : `${namespace}/${name}`);
  };
  const risky = accounts.filter((one) => risksOf(one).length > 0);
  const bound = accounts.filter(({ rules }) => rules.length > 0);
  const bare = accounts.filter(({ rules, roles }) => rules.length + roles.length === 0);
  // A real cluster has more built-in roles than the model, and an add-on may bring others.
  const unknown = accounts.flatMap((one) => {
    const roles = one.roles.filter((role) => !one.rules.some((rule) => rule.role === role));
    return roles.length > 0 ? words.unknownRoles({ name: nameOf(one), roles: namesOfRoles(roles) }) : [];
  });
  const risks = groupsOf(
    risky.flatMap((account) => risksOf(account).map((risk) => ({ account, risk }))),
    ({ account, risk }) => `${powerOf(account, risk)} ${risk.namespace}`,
  ).map(([{ account, risk }, ...more]) =>
    words.risk({
      names: listOf([account, ...more.map((one) => one.account)].map(nameOf)),
      count: more.length + 1,
      power: powerOf(account, risk),
      where: whereOf(risk.namespace),
      gain: words.gain[risk.power],
    }),
  );
  const ofPrivileged = privileged.map((key) =>
    words.privileged({ name: say.name(key), settings: listOf((privileges[key] ?? []).map(code), Infinity) }),
  );
  const onNode = privileged.length > 1 ? [words.severalPrivileged(say.names(privileged))] : ofPrivileged;
  const ofEveryone = when(rolesOfEveryone.length, () =>
    words.ofEveryone({ roles: namesOfRoles(rolesOfEveryone), count: rolesOfEveryone.length }),
  );
  const items = [
    ...risks,
    ...ofEveryone,
    ...ofPrivileged,
    ...bound.map((one) =>
      [
        one.workloads.length > 0
          ? words.account({ name: nameOf(one), workloads: say.names(one.workloads) })
          : words.unused(nameOf(one)),
        ...rulesOf(one),
        rolesOf(one.roles),
      ].join(' '),
    ),
    ...unknown,
    ...when(bare.length, () =>
      words.bare({
        names: listOf(bare.map(nameOf)),
        count: bare.length,
        workloads: say.names(bare.flatMap(({ workloads }) => workloads)),
      }),
    ),
    words.checked,
  ];
  // Accounts with the same rights share a sentence.
  const notable = [...risky, ...accounts.filter((one) => !risky.includes(one) && groupRightsOf(one).length > 0)];
  const briefs = groupsOf(notable, (one) => JSON.stringify(summaryOf(one))).map((same) => ({
    same,
    text: words.brief({
      names: listOf(same.map(nameOf), 3),
      count: same.length,
      places: summaryOf(same[0]).join('; '),
    }),
  }));
  const reaching = accounts.filter((one) => groupRightsOf(one).some(isFarReaching));
  const untold = briefs.slice(MOST_BRIEFS).flatMap(({ same }) => same);
  const untoldGroups = [
    ...new Set(untold.flatMap(groupRightsOf).flatMap(({ may, groups }) => (may === 'readAll' ? [] : groups))),
  ];
  const ofRoles = bound.length > 0 ? words.noRisk(bound.length) : unknown[0] ? words.notKnown : words.noRoles;
  // Power over a node reaches further than any permission within a namespace.
  const isWide = risky.some((one) => risksOf(one).some(({ namespace }) => namespace === undefined));
  const leadsWithNode = onNode.length > 0 && !isWide;
  const isMild = !isWide && risky.every((one) => risksOf(one).every(({ power }) => power === 'secrets'));
  const isAlwaysPrivileged = Object.values(privileges)
    .flat()
    .some((one) => !one.startsWith('initContainer '));
  const lead = (): string => {
    const all = [...new Set([...risky, ...reaching])];
    if (risky.length > 0 && !leadsWithNode)
      return words.risky({ count: all.length, names: listOf(all.map(nameOf), 2) });
    if (onNode[0]) return onNode[0].slice(0, -1);
    if (reaching.length > 0) return words.reaching({ count: reaching.length, names: listOf(reaching.map(nameOf), 2) });
    return accounts.length === 0 ? TEXT.verdict.unchecked : ofRoles;
  };
  const answer: Answer = {
    gist: leadsWithNode ? TEXT.gist.privileged(privileged.length) : undefined,
    tone:
      !isMild || isAlwaysPrivileged
        ? 'bad'
        : privileged.length + risky.length + reaching.length > 0
          ? 'warn'
          : accounts.length > 0 && unknown.length === 0
            ? 'good'
            : 'unknown',
    lead: lead(),

    essential: leadsWithNode ? 1 : onNode.length + Math.min(1, briefs.length),
    rest: [
      ...(leadsWithNode ? when(risky.length === 0, () => `${ofRoles}.`) : onNode),
      ...briefs.slice(0, MOST_BRIEFS).map(({ text }) => text),
      ...when(risky.length === 1 && notable.length === 1, () =>
        rolesOf(
          risky.flatMap((one) => [
            ...risksOf(one).flatMap((risk) => rolesGranting(one, risk)),
            ...groupRightsOf(one).flatMap(({ roles }) => roles),
          ]),
        ),
      ),
      ...ofEveryone,
      ...unknown.slice(0, MOST_BRIEFS),
      ...when(untold.length, () => words.moreRisky(listOf(untold.map(nameOf), 3))),
      ...when(untoldGroups.length, () => words.moreGroups(listOf(untoldGroups.map(code)))),
      ...when(risky.length === 0 && bound.length > 0, () => words.checked),
      ...when(bound.length === 0 && bare.length > 0, () => words.bareBrief(bare.length)),
    ],
  };
  return {
    title: words.title,
    answer,
    items: accounts.length > 0 ? items : ofPrivileged,
    view: `idea/access/Namespace/${home}`,
    ...unlessInDump(report, 'RoleBinding', onNode, ofPrivileged),
  };
}
