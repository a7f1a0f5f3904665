import { type Content, treeOf } from '../../os/shell/disk.ts';
import { readLog } from './logs.ts';
import type { Container, ContainerdState } from './state.ts';

/** The containers' logs under /var/log/pods and /var/log/containers. Source: pkg/kubelet/kuberuntime/{helpers,legacy}.go */
export function logFileAt(runtime: ContainerdState, path: string, now: number): Content | undefined {
  if (!/^\/var\/log\/(pods|containers)/.test(path)) return undefined;
  const ids: Record<string, string> = {};
  for (const { id, podSandboxId, config } of runtime.containers.values()) {
    const pod = runtime.sandboxes.get(podSandboxId)?.config;
    if (pod === undefined) continue;
    ids[`/var/log/pods/${pod.namespace}_${pod.name}_${pod.uid}/${config.name}/${config.attempt}.log`] = id;
    ids[`/var/log/containers/${pod.name}_${pod.namespace}_${config.name}-${id}.log`] = id;
  }
  const found = treeOf(ids).get(path);
  if (typeof found !== 'string') return found;
  const container = runtime.containers.get(found) as Container;
  // The model does not keep the two streams apart. Kubernetes' own programs write only to the second.
  const stream = /^(kube-|etcd$)/.test(container.config.name) ? 'stderr' : 'stdout';
  return readLog(runtime, container, now, undefined, true).replace(/^(\S+) /gm, `$1 ${stream} F `);
}
