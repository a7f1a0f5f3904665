/** The rows of the table of ServiceAccounts: what runs as each, and what it may do where. */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { groupRightsOf, isFarReaching, risksBeyondWildcardsOf } from '../../../../model/apps/group-rights.ts';
import { privilegesOf } from '../../../../model/apps/privileges.ts';
import { halfOf, type Risk, risksOf, rolesGranting } from '../../../../model/apps/risks.ts';
import { accountsOf, ownWorkloadsIn } from '../../../../model/drill/app-accounts.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { storeOf } from '../../../../model/objects/object-store.ts';
import { podTemplateOf } from '../../../../model/objects/references.ts';
import type { Rights } from '../../../../model/pictures/access.ts';
import { listed } from '../../../../words/lists.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TEXT } from './text.ts';

/** What holds in one place. A danger is `wide` if it is not confined to a namespace. */
export interface Grant {
  readonly danger: 'wide' | 'local' | 'none';
  readonly where: string;
  readonly what: string;
  /** Each of these roles contributes to every permission in `what`. */
  readonly through?: string;
}

export interface Account {
  readonly key: string;
  readonly name: string;
  readonly workloads: readonly string[];
  readonly grants: readonly Grant[];
  readonly isRisky: boolean;
  readonly isPrivileged: boolean;
}

const DANGERS: readonly Grant['danger'][] = ['wide', 'local', 'none'];

export const someOf = (names: readonly string[], most: number): string =>
  names.length > most + 1 ? TEXT.andMore(listed(names.slice(0, most)), names.length - most) : listed(names);

function phraseOf(rights: Rights, held: Risk): string {
  const half = halfOf(rights, held);
  const phrase = half ? TEXT.halves[half] : TEXT.powers[held.power];
  return held.isByName ? TEXT.byName(phrase) : phrase;
}

/** Wildcards and writes to other API groups, on one line for the whole cluster and one for namespaces. */
function groupGrantsOf(rights: Rights): Grant[] {
  const all = groupRightsOf(rights);
  return [all.filter((one) => !one.namespace), all.filter((one) => one.namespace)].flatMap((some): Grant | [] => {
    if (some.length === 0) return [];
    const places = [...new Set(some.flatMap(({ namespace }) => namespace ?? []))];
    const isWide = places.length === 0 && some.some(({ may }) => may === 'anything');
    const [role, ...more] = [...new Set(some.flatMap(({ roles }) => roles))].map(splitKey);
    const phrases = some.map(({ may, groups }) =>
      TEXT.onGroups({ may, groups: someOf(groups, 2), hasCore: groups.includes('core') }),
    );
    return {
      danger: isWide ? 'wide' : some.some(isFarReaching) ? 'local' : 'none',
      through: more.length === 0 && role ? `${role.kind} ${role.name}` : undefined,
      where: places.length > 0 ? TEXT.places.in(someOf(places, 1)) : TEXT.places.cluster,
      what: [...new Set(phrases)].join(' · '),
    };
  });
}

function grantsOf(rights: Rights): Grant[] {
  const { rules } = rights;
  const risks = risksBeyondWildcardsOf(rights);
  if (risks.length === 0) {
    if (groupRightsOf(rights).length > 0) return [];
    const resources = rules.flatMap(({ resources, names }) =>
      resources.map((one) => one.replace(/^([^*.]+)\..*/, '$1')).map((one) => (names ? TEXT.byName(one) : one)),
    );
    const none = rights.roles.length > 0 ? TEXT.unknownGrant : TEXT.noGrant;
    const what = rules.length > 0 ? TEXT.covers(someOf([...new Set(resources)], 3)) : none;
    return [{ danger: 'none', where: TEXT.places.none, what }];
  }
  const held = risks.map((risk) => {
    const roles = rolesGranting(rights, risk)
      .map(splitKey)
      .map(({ kind, name }) => `${kind} ${name}`);
    return { place: risk.namespace, phrase: phraseOf(rights, risk), through: listed(roles) };
  });
  // Namespaces in which the same roles grant the same share a line.
  const lines = new Map<string, { what: string; through: string; places: Set<string> }>();
  for (const { place, through } of held.toSorted((a, b) => +!b.place - +!a.place)) {
    const what = held.flatMap((one) => (one.place === place && one.through === through ? one.phrase : [])).join(' · ');
    const id = [!place, what, through].join();
    const places = lines.get(id)?.places ?? new Set<string>();
    lines.set(id, { what, through, places: place ? places.add(place) : places });
  }
  return [...lines.values()].map(({ places, ...line }) =>
    places.size > 0
      ? { danger: 'local', where: TEXT.places.in(someOf([...places], 1)), ...line }
      : { danger: 'wide', where: TEXT.places.cluster, ...line },
  );
}

/** The accounts that a drill reports on, and those of the namespace if the app is not in it. Undefined until the engine has answered. */
export function accountsIn(sheet: Sheet, namespace: string): Account[] | undefined {
  const store = storeOf(sheet.state);
  const own = ownWorkloadsIn(store);
  const hasApp = own.some(({ metadata }) => metadata.namespace === namespace);
  const all = hasApp
    ? own
    : [
        ...own,
        ...sheet.apps.all.flatMap(({ object }) =>
          object.metadata.namespace === namespace && podTemplateOf(object)?.spec ? object : [],
        ),
      ];
  const more = hasApp ? [] : store.list('ServiceAccount', namespace).map(keyIn);
  const privileges = new Map(all.map((one) => [keyIn(one), privilegesOf(podTemplateOf(one) as Pod)]));
  const namesOf = (keys: readonly string[]): string[] => keys.map((key) => splitKey(key).name);
  return accountsOf(store, all, (who) => sheet.ask('rights', { who }), more)
    ?.map(({ account: key, workloads, ...rights }): Account => {
      const who = splitKey(key);
      const privileged = workloads.filter((one) => privileges.get(one)?.length);
      const causes = [...new Set(privileged.flatMap((one) => privileges.get(one) ?? []))];
      const what = TEXT.privileged(someOf(namesOf(privileged), 2), someOf(causes, 1));
      const onNode: Grant[] = privileged.length > 0 ? [{ danger: 'wide', where: TEXT.places.node, what }] : [];
      return {
        key,
        name: who.namespace === namespace ? who.name : `${who.namespace}/${who.name}`,
        workloads: namesOf(workloads),
        grants: [
          ...onNode,
          ...grantsOf(rights).filter(({ danger }) => danger !== 'none' || onNode.length === 0),
          ...groupGrantsOf(rights),
        ].sort((a, b) => DANGERS.indexOf(a.danger) - DANGERS.indexOf(b.danger)),
        isPrivileged: privileged.length > 0,
        isRisky: risksOf(rights).length > 0 || groupRightsOf(rights).some(isFarReaching),
      };
    })
    .sort((a, b) => +(b.grants[0]?.danger === 'wide') - +(a.grants[0]?.danger === 'wide'));
}
