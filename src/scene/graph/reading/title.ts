/** The name of the app, above its diagram. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { releaseOf } from '../../../model/helm/helm-release.ts';
import { isAssumed } from '../../../model/objects/assumed.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { countOf } from '../../../model/objects/workload-count.ts';
import { sharedPrefixOf } from '../../kit/prefix.ts';
import type { Title } from './parts.ts';

const SAYS_NOTHING = /^(default|core|self-host(ed)?|app|chart|helm|server|stack)$/;
const MOST = 0.8;

/** Workloads that have no name in common get no title. */
export function titleOf(workloads: readonly KubernetesObject[]): Title | undefined {
  const own = workloads.flatMap((one) => (isAssumed(one) || one.kind === 'Job' ? [] : one.metadata));
  const common = (names: readonly (string | undefined)[]): string | undefined =>
    [...new Set(names)].find(
      (name) => !SAYS_NOTHING.test(name ?? '') && names.filter((one) => one === name).length >= MOST * names.length,
    );
  const prefix = sharedPrefixOf(own.map((one) => one.name));
  const name =
    common(own.map(releaseOf)) ??
    common(own.map(({ labels }) => labels?.['app.kubernetes.io/part-of'])) ??
    common(own.map(({ namespace }) => namespace)) ??
    (own.every((one) => `${one.name}-`.startsWith(prefix)) && prefix.slice(0, -1));
  return name ? { name, ...countOf(workloads.map(keyIn)) } : undefined;
}
