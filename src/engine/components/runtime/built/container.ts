/** Source: containerd internal/cri/server/container_create.go, internal/cri/opts/spec_opts.go and pkg/oci/spec_opts.go */
import type { BuiltImage } from '../../../os/cri/built-image.ts';
import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { imageFor } from '../images.ts';
import { isFromCatalogue } from './image.ts';

const NO_ACCOUNT =
  'failed to create containerd container: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount';

/** The container with its image's defaults for what the pod leaves out. A text says why it cannot be created. */
export function withImage(config: ContainerConfig, built: BuiltImage): ContainerConfig | string {
  // An image of the catalogue is the same under any name, and wherever it has come from.
  if (isFromCatalogue(built)) return { ...config, built };
  const { base, layers, accounts, entrypoint, cmd } = imageFor({ ...config, built });
  // A description that does not inherit stands for the whole image.
  if (base === undefined || layers === undefined) return config;
  if (base.known && [config.command, config.args, entrypoint, cmd].every(({ length }) => length === 0))
    return 'failed to generate container spec: failed to apply OCI options: no command specified';
  const { env, workingDir, stopSignal = '', user = '' } = built.config;
  const [name = '', group = ''] = user.split(':');
  const hasOwnUser = config.security?.uid !== undefined;
  // Of a base without a known system, the model does not know all accounts.
  if (!hasOwnUser && (base.system !== undefined || built.base === undefined)) {
    if (/\D/.test(name) && !Object.hasOwn(accounts, name)) return `${NO_ACCOUNT}: no users found`;
    if (group !== '' && layers.gid === undefined) return `${NO_ACCOUNT}: no groups found`;
  }
  const variables = Object.entries({ ...(!hasOwnUser && { HOME: layers.home }), ...env });
  return {
    ...config,
    built,
    envs: [...variables.map(([key, value]) => ({ key, value })), ...config.envs],
    workingDir: config.workingDir || workingDir,
    stopSignal: config.stopSignal || stopSignal,
  };
}
