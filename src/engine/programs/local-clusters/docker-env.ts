/** Source: kubernetes/minikube cmd/minikube/cmd/docker-env.go and pkg/minikube/shell/shell.go */
import { part } from '../../kernel/parts.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { docker } from '../docker/index.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import { MINIKUBE_HOME } from './kubeconfig.ts';

const PROFILE = 'MINIKUBE_ACTIVE_DOCKERD';

/** Docker, with the daemon that the shell's variables name. */
export function* dockerAtHost(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const profile = io.get('DOCKER_HOST') && io.get(PROFILE);
  const command = docker(argv, io);
  return yield* profile ? part('image-commands').inMinikube(io, profile, argv[1] ?? '', command) : command;
}

/** `address` is that of the only node; a cluster of several nodes has none. */
export function dockerEnv(io: Io, { has, value }: Options, profile: string, address: string | undefined): number {
  const shell = value('shell') ?? 'bash';
  if (!/^(bash|zsh|sh)$/.test(shell)) throw new NotModelled(`the option --shell ${shell} of minikube docker-env`);
  const variables = Object.entries({
    DOCKER_TLS_VERIFY: '1',
    DOCKER_HOST: `tcp://${address}:2376`,
    DOCKER_CERT_PATH: `${MINIKUBE_HOME}/certs`,
    [PROFILE]: profile,
  });
  if (has('unset'))
    return print(
      io,
      variables.map(([name]) => `unset ${name};`),
    );
  if (address === undefined)
    return fail(
      io,
      "❌  Exiting due to ENV_MULTINODE_CONFLICT: The docker-env command is incompatible with multi-node clusters. Use the 'registry' add-on: https://minikube.sigs.k8s.io/docs/handbook/registry/",
      81,
    );
  return print(io, [
    ...variables.map(([name, text]) => `export ${name}="${text}"`),
    '',
    "# To point your shell to minikube's docker-daemon, run:",
    `# eval $(minikube -p ${profile} docker-env)`,
  ]);
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    'image-commands': Pick<typeof import('../docker/images/command.ts'), 'dockerImages'> &
      Pick<typeof import('../docker/images/inspect.ts'), 'describeImage'> &
      Pick<typeof import('../docker/images/transfer.ts'), 'pullImage' | 'pushImages'> &
      Pick<typeof import('./kind-load.ts'), 'loadDockerImages'> &
      Pick<typeof import('./minikube-image.ts'), 'minikubeImage'> &
      Pick<typeof import('./node-store.ts'), 'inMinikube'>;
  }
}
