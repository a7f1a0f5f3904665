import { deepEqual } from '../../api/share.ts';
import { hostOf } from '../../kernel/types.ts';
import { PROXY_DIRECTORY, proxyCommand, proxyFiles } from '../../os/node/proxy-files.ts';
import { filesOf } from './files.ts';
import type { Container, ContainerdState } from './state.ts';

/** Whether a container of kube-proxy has the command, the files and the rights that the cluster was created with. */
export function isProxyAsInstalled(state: ContainerdState, row: Container): boolean {
  const { name, apiServer, podSubnet, proxyConfig } = state.config;
  const { readFile } = filesOf(state, row);
  const installed = proxyFiles(podSubnet, { endpoint: `${hostOf(apiServer)}:6443`, config: proxyConfig });
  return (
    deepEqual(row.program.argv, proxyCommand(name)) &&
    Object.entries(installed).every(([file, text]) => readFile(`${PROXY_DIRECTORY}/${file}`) === text) &&
    row.config.mounts.some(({ serviceAccount }) => serviceAccount === 'kube-proxy') &&
    hasNodePrivileges(state, row)
  );
}

/** A real kube-proxy needs these to change the rules of its node. */
export const hasNodePrivileges = (state: ContainerdState, { config, podSandboxId }: Container): boolean =>
  config.security?.isPrivileged === true && state.sandboxes.get(podSandboxId)?.config.hostNetwork === true;

/** Whether it is a kube-proxy that has to read its configuration. The code for that is a part of the engine. */
export function isReconfiguredProxy(state: ContainerdState, row: Container): boolean {
  if (row.program.component !== 'kube-proxy') return false;
  const { mode, conntrack = {}, ...others } = (state.config.proxyConfig ?? {}) as { mode?: string; conntrack?: object };
  const { maxPerCore: _perCore, min: _min, ...timeouts } = conntrack as Record<string, unknown>;
  const hasRareOptions = mode === 'ipvs' || Object.keys({ ...others, ...timeouts }).length > 0;
  return hasRareOptions || !isProxyAsInstalled(state, row);
}
