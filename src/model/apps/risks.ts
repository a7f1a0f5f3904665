/** An account's dangerous permissions and the roles that grant them, for the drill's report and for the table. */
import { POWERS, type Power, type Rights } from '../pictures/access.ts';

export type Risk = Rights['powers'][number];

type HalfName = 'escalate' | 'bind' | 'exec' | 'attach' | `${'create' | 'change' | 'delete'}${'Pods' | 'Workloads'}`;
type Half = readonly [name: HalfName, ofVerbAndResource: RegExp];

/** A power such as “create or change pods” has two halves, of which an account may have only one. */
const HALVES: Partial<Record<Power, readonly [Half, Half]>> = {
  roles: [
    ['escalate', /^escalate/],
    ['bind', /^bind/],
  ],
  pods: [
    ['createPods', /^create/],
    ['changePods', /^(update|patch)/],
  ],
  workloads: [
    ['createWorkloads', /^create/],
    ['changeWorkloads', /^(update|patch)/],
  ],
  exec: [
    ['exec', /exec$/],
    ['attach', /attach$/],
  ],
  delete: [
    ['deletePods', /pods$/],
    ['deleteWorkloads', /apps$/],
  ],
};

function covers(written: string, resource: string): boolean {
  const [name, group] = written.split(/\.(.*)/);
  const [wanted = '', home] = resource.split(/\.(.*)/);
  return (group === '*' || group === home) && ['*', wanted, wanted.replace(/.*\//, '*/')].includes(name ?? '');
}

/** Many apps read a Secret that their role names, or keep their state in ConfigMaps of their own. */
const isOrdinary = ({ power, namespace = 'kube-system', isByName }: Risk): boolean =>
  power === 'configMaps' ? isByName || namespace !== 'kube-system' : power === 'secrets' && isByName === true;

/** Who may do everything has all other powers too. */
export const risksOf = ({ powers }: Rights): Risk[] =>
  powers.filter(
    ({ power, namespace, isByName }) =>
      power === 'everything' ||
      (!isOrdinary({ power, namespace, isByName }) &&
        !powers.some(
          (one) => one.power === 'everything' && !one.isByName && (one.namespace ?? namespace) === namespace,
        )),
  );

/** The requests of a power that a rule allows, such as `create pods`. */
function allowedBy(rule: Rights['rules'][number], { power, namespace, isByName }: Risk): string[] {
  if ((rule.namespace ?? namespace) !== namespace || (rule.names && !isByName)) return [];
  const may = (verb: string, resource: string): boolean =>
    rule.verbs.some((one) => one === verb || one === '*') &&
    rule.resources.some((one) => covers(one, resource)) &&
    // A new object has no name yet when it is authorized, and users and groups are in no namespace.
    !(rule.names && verb === 'create' && !resource.includes('/')) &&
    !(rule.namespace && /^(users|groups)$/.test(resource));
  const { verbs, resources } = POWERS[power];
  return verbs
    .split(' ')
    .flatMap((verb) => resources.split(' ').flatMap((one) => (may(verb, one) ? `${verb} ${one}` : [])));
}

/** The keys of the roles that grant a power, or a part of it. */
export const rolesGranting = ({ rules }: Rights, risk: Risk): string[] => [
  ...new Set(rules.flatMap((rule) => (allowedBy(rule, risk).length > 0 ? rule.role : []))),
];

/** Undefined if the account has the whole power. */
export function halfOf({ rules }: Rights, risk: Risk): HalfName | undefined {
  const granted = rules.flatMap((rule) => allowedBy(rule, risk));
  const [half, other] = HALVES[risk.power]?.filter(([, pattern]) => granted.some((one) => pattern.test(one))) ?? [];
  return other ? undefined : half?.[0];
}

/** Whether it may also create, change or delete Secrets where it may read them. */
export const writesSecrets = ({ rules }: Rights, { namespace }: Risk): boolean =>
  rules.some(
    (rule) =>
      (rule.namespace ?? namespace) === namespace &&
      !rule.names &&
      rule.resources.some((one) => covers(one, 'secrets')) &&
      rule.verbs.some((verb) => /create|update|patch|delete|\*/.test(verb)),
  );
