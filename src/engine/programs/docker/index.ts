/** Docker on the laptop, which has the cluster's machines and the containers of `docker run`. Source: docker/cli cli/command at v29 */

import { part } from '../../kernel/parts.ts';
import { Failure } from '../../os/shell/failure.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { runCommand } from './commands.ts';
import { reporting } from './containers.ts';
import { SHORT_VERSION } from './system.ts';

/** It gets the whole command line, from `docker` on. */
type Subcommand = (argv: readonly string[], io: Io<TerminalWorld>) => Run;

/** The commands that read their own command lines, each by the first word after `docker`. */
const SUBCOMMANDS: readonly (readonly [verbs: RegExp, run: Subcommand])[] = [
  // Building images.
  [/^(build|buildx|builder)$/, (argv, io) => part('docker-build').dockerBuild(argv, io)],
  // Naming and moving images.
  [
    /^(tag|push|pull|images?|rmi|history|save|load|log(in|out))$/,
    (argv, io) => part('image-commands').dockerImages(argv, io),
  ],
];

/**
 * What a reader can do instead of the commands that the model lacks.
 * @translate notes
 */
const WITHOUT_IMAGES: readonly (readonly [verbs: RegExp, advice: string])[] = [
  [
    /^(import|export)$/,
    "this model has no archives of a container's files. Use `docker cp`, or `docker commit` and `docker save`.",
  ],
  [
    /^compose$/,
    'Compose is not part of this model. Run each service with `kubectl create deployment NAME --image=IMAGE`.',
  ],
];

/** The commands that have nothing to do with the nodes. */
const OF_OWN = /^((container )?(run|create)|container prune|volume|network (create|rm|remove|prune))( |$)/;

export function* docker(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const verb = argv[argv[1] === 'container' ? 2 : 1] ?? '';
  const first = argv[1] === 'image' && argv[2] === 'build' ? 'build' : (argv[1] ?? '');
  const [, subcommand] = SUBCOMMANDS.find(([verbs]) => verbs.test(first)) ?? [];
  if (subcommand && io.world.host === undefined) return yield* subcommand(argv, io);
  const [, advice] = WITHOUT_IMAGES.find(([verbs]) => verbs.test(verb)) ?? [];
  if (advice) throw new Failure(advice);
  if (io.world.host !== undefined && verb !== 'exec')
    /** @translate notes */
    throw new Failure(
      "a node runs its containers with containerd: use crictl. The laptop's docker has the nodes.",
      127,
    );
  if (/^(--version|-v)$/.test(argv.slice(1).join(' '))) return print(io, [SHORT_VERSION]);
  if (OF_OWN.test(argv.slice(1, 3).join(' '))) return yield* reporting(io, part('docker-run').runOwnCommand(argv, io));
  return yield* reporting(io, runCommand(argv, io));
}
