import type { KubernetesObject } from '../../../../model/api/object.ts';
import { parseSelector } from '../../../../model/api/selectors.ts';
import { wrong } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';
import { object } from './workloads.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create_quota.go */
export function quota({ flags }: Kubectl, name: string): KubernetesObject {
  const hard = limitsOf(flags.text('hard'));
  const scopes = flags.text('scopes').split(',').filter(Boolean);
  const spec = { ...(Object.keys(hard).length > 0 && { hard }), ...(scopes.length > 0 && { scopes }) };
  return object('v1', 'ResourceQuota', name, { spec, status: {} });
}

/** `cpu=1,memory=1Gi`. */
export function limitsOf(text: string): Record<string, string> {
  const limits: Record<string, string> = {};
  for (const part of text === '' ? [] : text.split(',')) {
    const [resource = '', value, ...more] = part.split('=');
    if (value === undefined || more.length > 0)
      throw wrong(`Invalid argument syntax ${part}, expected <resource>=<value>`);
    if (!/^[-+]?[\d.]+([eE][-+]?\d+|[numkMGTPE]|[KMGTPE]i)?$/.test(value))
      throw wrong("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'");
    limits[resource] = value;
  }
  return limits;
}

/** Source: pkg/cmd/create/create_pdb.go */
export function disruptionBudget({ flags }: Kubectl, name: string): KubernetesObject {
  const least = flags.text('min-available');
  const most = flags.text('max-unavailable');
  if (flags.text('selector') === '') throw wrong('a selector must be specified');
  if (least === '' && most === '') throw wrong('one of min-available or max-unavailable must be specified');
  if (least !== '' && most !== '') throw wrong('min-available and max-unavailable cannot be both specified');
  const field = least === '' ? 'max-unavailable' : 'min-available';
  if (!/^\d+%?$/.test(least || most)) throw wrong(`invalid format specified for ${field}`);
  const amount = (text: string): string | number => (text.endsWith('%') ? text : Number(text));
  const spec = {
    ...(least === '' ? { maxUnavailable: amount(most) } : { minAvailable: amount(least) }),
    selector: labelSelectorOf(flags.text('selector')),
  };
  const status = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
  return object('policy/v1', 'PodDisruptionBudget', name, { spec, status });
}

/** `app=web,tier in (a,b)` as objects hold it. */
export function labelSelectorOf(text: string): object {
  const parsed = parseSelector(text);
  if ('error' in parsed) throw wrong(`couldn't parse the selector string ${JSON.stringify(text)}: ${parsed.error}`);
  const requirements = parsed.selector ?? [];
  const isPlain = ({ sign }: { sign?: string }): boolean => sign === '=' || sign === '==';
  const matchLabels = Object.fromEntries(requirements.filter(isPlain).map(({ key, values }) => [key, values[0]]));
  const matchExpressions = requirements
    .filter((requirement) => !isPlain(requirement))
    .map(({ key, operator, values }) => ({ key, operator, ...(values.length > 0 && { values }) }));
  return {
    ...(Object.keys(matchLabels).length > 0 && { matchLabels }),
    ...(matchExpressions.length > 0 && { matchExpressions }),
  };
}

/** Source: pkg/cmd/create/create_priorityclass.go */
export function priorityClass({ flags }: Kubectl, name: string): KubernetesObject {
  return object('scheduling.k8s.io/v1', 'PriorityClass', name, {
    ...(flags.has('description') && { description: flags.text('description') }),
    ...(flags.isOn('global-default') && { globalDefault: true }),
    preemptionPolicy: flags.text('preemption-policy'),
    value: flags.number('value') ?? 0,
  });
}
