/** A power such as “create or change pods” has two halves. Reports and pictures name the one that an account has. */
import { POWERS, type Power, type Rights } from './pictures/access.ts';

type HalfName = 'escalate' | 'bind' | 'exec' | 'attach' | `${'create' | 'change' | 'delete'}${'Pods' | 'Workloads'}`;
type Half = readonly [name: HalfName, ofVerbAndResource: RegExp];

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

/** Undefined if the account has the whole power. */
export function halfOf(
  { rules }: Rights,
  { power, namespace, isByName }: Rights['powers'][number],
): HalfName | undefined {
  const here = rules.filter((rule) => (rule.namespace ?? namespace) === namespace && (isByName || !rule.names));
  const may = (verb: string, resource: string): boolean =>
    here.some(
      ({ verbs, resources }) =>
        verbs.some((one) => one === verb || one === '*') && resources.some((one) => covers(one, resource)),
    );
  const { verbs, resources } = POWERS[power];
  const granted = verbs
    .split(' ')
    .flatMap((verb) => resources.split(' ').flatMap((one) => (may(verb, one) ? `${verb} ${one}` : [])));
  const [half, other] = HALVES[power]?.filter(([, pattern]) => granted.some((one) => pattern.test(one))) ?? [];
  return other ? undefined : half?.[0];
}
