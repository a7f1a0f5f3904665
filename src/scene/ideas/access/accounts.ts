/** The ServiceAccounts of a namespace and those with a role there: what runs as each, and what it may do where. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { boundAccounts } from '../../../model/bound-accounts.ts';
import { splitKey } from '../../../model/keys.ts';
import { storeOf } from '../../../model/object-store.ts';
import { isRisk, type Rights } from '../../../model/pictures/access.ts';
import { halfOf } from '../../../model/power-halves.ts';
import { accountKeyOf, privilegesOf } from '../../../model/privileges.ts';
import { podTemplateOf } from '../../../model/references.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT } from './text.ts';

/** What holds in one place. A danger is `wide` if it is not confined to a namespace. */
export interface Grant {
  readonly danger: 'wide' | 'local' | 'none';
  readonly where: string;
  readonly what: string;
}

export interface Account {
  readonly key: string;
  readonly name: string;
  readonly workloads: readonly string[];
  /** Empty until the engine has answered. */
  readonly grants: readonly Grant[];
  readonly roles: readonly string[];
  readonly isRisky: boolean;
  readonly isPrivileged: boolean;
}

const WEIGHTS = { wide: 100, local: 1, none: 0 };

export const someOf = (names: readonly string[], most: number): string =>
  names.length > most + 1 ? TEXT.andMore(names.slice(0, most).join(', '), names.length - most) : names.join(', ');

function phraseOf(rights: Rights, held: Rights['powers'][number]): string {
  const half = halfOf(rights, held);
  const phrase = half ? TEXT.halves[half] : TEXT.powers[held.power];
  return held.isByName ? TEXT.byName(phrase) : phrase;
}

function grantsOf(rights: Rights): Grant[] {
  const { powers, rules } = rights;
  const risks = powers.filter(isRisk);
  if (risks.length === 0) {
    const resources = rules.flatMap(({ resources, names }) =>
      resources.map((one) => one.replace(/^([^*.]+)\..*/, '$1')).map((one) => (names ? TEXT.byName(one) : one)),
    );
    const what = rules.length > 0 ? TEXT.covers(someOf([...new Set(resources)], 3)) : TEXT.noGrant;
    return [{ danger: 'none', where: TEXT.places.none, what }];
  }
  const whatIn = (place: string | undefined): string => {
    const here = risks.filter(({ namespace }) => namespace === place);
    if (here.some(({ power, isByName }) => power === 'everything' && !isByName)) return TEXT.powers.everything;
    return here.map((held) => phraseOf(rights, held)).join(' · ');
  };
  const places = [...new Set(risks.flatMap(({ namespace }) => namespace ?? []))];
  const local = [...new Set(places.map(whatIn))].map(
    (what): Grant => ({
      danger: 'local',
      where: TEXT.places.in(
        someOf(
          places.filter((one) => whatIn(one) === what),
          1,
        ),
      ),
      what,
    }),
  );
  const what = whatIn(undefined);
  return what ? [{ danger: 'wide', where: TEXT.places.cluster, what }, ...local] : local;
}

/** The most dangerous first. */
export function accountsIn(sheet: Sheet, namespace: string): Account[] {
  const own = sheet.state.keysOfKind('ServiceAccount').filter((key) => splitKey(key).namespace === namespace);
  const weightOf = ({ grants, workloads }: Account): number =>
    grants.reduce((sum, { danger }) => sum + WEIGHTS[danger], workloads.length > 0 ? 0.5 : 0);
  return [...new Set([...own, ...boundAccounts(storeOf(sheet.state), namespace)])]
    .map((key): Account => {
      const who = { ...splitKey(key), kind: 'ServiceAccount' } as const;
      const rights = sheet.ask('rights', { who });
      const users = sheet.apps.all.flatMap(({ object }) =>
        podTemplateOf(object)?.spec && accountKeyOf(object) === key ? object : [],
      );
      const privileged = users.flatMap((one) =>
        privilegesOf(podTemplateOf(one) as Pod).length > 0 ? one.metadata.name : [],
      );
      const causes = [...new Set(users.flatMap((one) => privilegesOf(podTemplateOf(one) as Pod)))];
      const onNode: Grant[] =
        privileged.length > 0
          ? [
              {
                danger: 'wide',
                where: TEXT.places.node,
                what: TEXT.privileged(someOf(privileged, 2), someOf(causes, 1)),
              },
            ]
          : [];
      return {
        key,
        name: who.namespace === namespace ? who.name : `${who.namespace}/${who.name}`,
        workloads: users.map(({ metadata }) => metadata.name),
        grants: rights
          ? [...onNode, ...grantsOf(rights).filter(({ danger }) => danger !== 'none' || onNode.length === 0)]
          : [],
        roles: (rights?.roles ?? []).map(splitKey).map(({ kind, name }) => `${kind} ${name}`),
        isPrivileged: privileged.length > 0,
        isRisky: rights?.powers.some(isRisk) === true,
      };
    })
    .sort((a, b) => weightOf(b) - weightOf(a));
}
