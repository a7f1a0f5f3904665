import type { ContainerConfig, EnvVariable } from '../../os/cri/messages.ts';
import { linesOf } from '../../os/shell/tools/io.ts';
import type { ContainerdState } from './state.ts';

/**
 * The container with the variables of its `fileKeyRef`s, or why one is missing. A real kubelet reads them; here the
 * runtime has the files. Source: pkg/kubelet/util/env/env_util.go
 */
export function withEnvFiles({ files }: ContainerdState, config: ContainerConfig): ContainerConfig | string {
  if (config.envFiles === undefined) return config;
  const envs: EnvVariable[] = [...config.envs];
  for (const { name, path, key, optional } of config.envFiles) {
    const text = files.get(path)?.text;
    const line = linesOf(text ?? '').find((one) => one.trimStart().startsWith(`${key}=`));
    const value = line && /^[^=]*='([^']*)'/.exec(line)?.[1];
    if (text === undefined || (line && value === undefined)) return "couldn't parse env file";
    if (value) envs.push({ key: name, value });
    else if (!optional) return `environment variable key "${key}" not found in file "${path}"`;
  }
  return { ...config, envs };
}
