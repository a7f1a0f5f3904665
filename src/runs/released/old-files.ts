/** Converts the runs of earlier releases into today's fields. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import { type Removed, removedFrom, todaysOptions } from '../../model/released/removed-options.ts';
import type { Run, RunInput } from '../../model/runs/run.ts';
import type { UsersSpec } from '../../model/views/users.ts';

type StoredUsers = UsersSpec & { readonly callsFromSpecs?: boolean };

/** `file` has all the fields of the stored run, of which `options` and `inputs` have been read. */
export function converted(
  file: Readonly<Record<string, unknown>>,
  options: ClusterOptions,
  inputs: readonly RunInput[],
): Pick<Run, 'options' | 'inputs' | 'removed'> {
  const users = inputs.flatMap(({ input }): StoredUsers[] => (input.act === 'ask' ? [input.users] : []));
  const named: Removed[] = removedFrom(options);
  if (users.some(({ callsFromSpecs }) => callsFromSpecs)) named.push('callsFromSpecs');
  const implied = file.release === undefined ? formerDefaults(file, options, inputs, users) : [];
  return {
    options: todaysOptions(options),
    inputs: inputs.map(withTodaysUsers),
    ...(named.length + implied.length > 0 && { removed: { named, implied } }),
  };
}

/** Before 1.0.0 every cluster was `lenient`. Before 1.1.0 minikube was like kind, and calls came from the specs. */
function formerDefaults(
  { statesLeniency, statesMinikube }: Readonly<Record<string, unknown>>,
  options: ClusterOptions,
  inputs: readonly RunInput[],
  users: readonly StoredUsers[],
): Removed[] {
  const hasHeld: Partial<Record<Removed, boolean>> = {
    lenient: statesLeniency !== true,
    formerMinikube: statesMinikube !== true && JSON.stringify(inputs).includes('minikube'),
    callsFromSpecs: users.some(({ followsCalls, callsFromSpecs }) => followsCalls && callsFromSpecs === undefined),
    ignoredCalls: users.some(({ followsCalls }) => (followsCalls ?? options.followsCalls) === undefined),
  };
  return (Object.keys(hasHeld) as Removed[]).filter((name) => hasHeld[name]);
}

function withTodaysUsers(entered: RunInput): RunInput {
  const { input } = entered;
  if (input.act !== 'ask') return entered;
  const { callsFromSpecs: _, ...users }: StoredUsers = input.users;
  return { ...entered, input: { ...input, users } };
}

/** Older runs installed the bundled ingress-nginx without its ConfigMap. Upstream's has a label with its version. */
export const isBundledConfigMap = ({ kind, metadata: { name, labels = {} } }: KubernetesObject): boolean =>
  kind === 'ConfigMap' &&
  name === 'ingress-nginx-controller' &&
  'app.kubernetes.io/component' in labels &&
  !('app.kubernetes.io/version' in labels);
