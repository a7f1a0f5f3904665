/** People's own controllers, which are written in JavaScript and run in a pod. docs/engineers/operators.md describes them. */
import type { ConfigMap, Pod } from './api/generated/types.ts';
import { keyOf } from './objects/keys.ts';
import type { ClusterState } from './state/cluster-state.ts';
import type { RunningComponent } from './views/components.ts';
import type { OperatorView } from './views/operator.ts';

export const OPERATOR_IMAGE = 'orrery/controller';

export const hasControllerCode = (manifest: string): boolean => manifest.includes('controller.js');

/** The processes that run now, oldest first. */
export const operatorsIn = (state: ClusterState): RunningComponent<'operator'>[] =>
  state
    .addresses()
    .flatMap((address) => {
      const process = address.startsWith('operator:') ? state.component(address) : undefined;
      return process?.running && process.component === 'operator' ? process : [];
    })
    .sort((a, b) => a.startedAt - b.startedAt);

/** The `codeId` of what its ConfigMap holds, while the process still runs other code. */
export function awaitedCode(
  state: Pick<ClusterState, 'object'>,
  { namespace, pod, code }: OperatorView,
): number | undefined {
  const volumes = state.object<Pod>(keyOf('Pod', namespace, pod))?.spec.volumes ?? [];
  const stored = volumes.flatMap(({ configMap }) => {
    const text = state.object<ConfigMap>(keyOf('ConfigMap', namespace, configMap?.name ?? ''))?.data?.['controller.js'];
    return text === undefined ? [] : codeId(text);
  });
  return stored.includes(code) ? undefined : stored[0];
}

/** Tells one version of a controller's code from another. */
export function codeId(code: string): number {
  const text = code.trimEnd();
  let id = 0;
  for (let i = 0; i < text.length; i++) id = (Math.imul(id, 31) + text.charCodeAt(i)) | 0;
  return id;
}
