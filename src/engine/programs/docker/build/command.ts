/** `docker build` and its other names. Source: docker/buildx commands/build.go, and prune.go of v0.29.1 */
import { parseImageReference } from '../../../components/runtime/image-reference.ts';
import { expectParts, part } from '../../../kernel/parts.ts';
import { NotModelled, warn } from '../../../os/shell/assumptions.ts';
import { print } from '../../../os/shell/tools/io.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { type Run, recall, remember, type TerminalWorld } from '../../laptop/program.ts';
import { keepImage, localImages, registries } from '../local-images.ts';
import type { FindImage } from './bases.ts';
import { inQuotes } from './build-error.ts';
import { buildImage, CACHE } from './build-image.ts';
import type { Cached } from './layers.ts';
import { sizeText } from './progress.ts';
import { PLATFORM } from './solve.ts';

const BUILD: Usage = {
  options: 't|tag= f|file= build-arg= label= target= no-cache q|quiet progress= platform= pull push iidfile=',
  implied: 'load rm force-rm',
  ignored: 'network= add-host= cache-from= cache-to= provenance= sbom= builder= compress shm-size= ulimit= m|memory=',
  operands: MANY,
};

const BUILDER: Usage = { commands: { 'build|b': BUILD, prune: { implied: 'a|all f|force' }, version: {} } };
const USAGE: Usage = { commands: { build: BUILD, image: { commands: { build: BUILD } }, 'buildx|builder': BUILDER } };

export function* dockerBuild(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const line = readCommandLine(argv, io, USAGE);
  if (line.command.endsWith('version')) return print(io, ['github.com/docker/buildx v0.29.1']);
  if (line.command.endsWith('prune')) return yield* prune(io);
  const problem = problemOf(line);
  if (problem) {
    io.err(`ERROR: ${problem}`);
    return 1;
  }
  const { has, value, values, operands } = line;
  const names = values('tag').map((tag) => (parseImageReference(tag) as { name: string }).name);
  const platforms = values('platform').flatMap((one) => one.split(','));
  if (platforms.some((one) => !one.startsWith('linux/'))) throw new NotModelled(`the platform ${platforms.join(',')}`);
  if (platforms.some((one) => one !== PLATFORM))
    warn(io, `the platform ${platforms.join(',')}`, 'the image is assumed to run on every node');
  const shown = has('quiet') ? 'quiet' : (value('progress') ?? io.get('BUILDKIT_PROGRESS') ?? 'auto');
  const isTerminal = shown === 'tty' || (shown === 'auto' && io.world.isShown && !io.isCaptured);
  const image = yield* buildImage(io, {
    context: operands[0] as string,
    dockerfile: value('file'),
    names,
    buildArgs: values('build-arg'),
    labels: values('label'),
    target: value('target'),
    platform: platforms[0],
    noCache: has('no-cache'),
    progress: /^(quiet|none)$/.test(shown) ? 'quiet' : isTerminal ? 'tty' : 'plain',
    findImage: yield* imageFinder(has('pull')),
  });
  if (image === undefined) return 1;
  expectParts('image-commands', 'shell-tools');
  if (image.config.env.NODE_VERSION) expectParts('node');
  yield* keepImage({ id: image.id, names, content: image });
  const refusal = has('push') ? yield* part('image-commands').pushImages(io, names, (text) => io.err(text)) : undefined;
  if (refusal !== undefined) {
    io.err(`ERROR: failed to build: failed to solve: failed to push ${names[0]}: ${refusal}`);
    return 1;
  }
  const idFile = value('iidfile');
  if (idFile) io.world.writeFile(io.path(idFile), image.id, false);
  return shown === 'quiet' ? print(io, [image.id]) : 0;
}

const ONE_ARGUMENT = `docker: 'docker buildx build' requires 1 argument

Usage:  docker buildx build [OPTIONS] PATH | URL | -

Run 'docker buildx build --help' for more information`;

function problemOf({ operands, value, values }: CommandLine): string | undefined {
  if (operands.length !== 1) return ONE_ARGUMENT;
  const progress = value('progress') ?? 'auto';
  if (!/^(auto|tty|plain|quiet|none)$/.test(progress)) return `invalid progress mode ${progress}`;
  if (operands[0] === '-' && value('file') === '-')
    return "failed to build: invalid argument: can't use stdin for both build context and dockerfile";
  for (const tag of values('tag')) {
    const parsed = parseImageReference(tag);
    if (parsed.ok) continue;
    const why = parsed.error.includes('lowercase') ? 'repository name must be lowercase' : parsed.error;
    return `failed to build: invalid tag ${inQuotes(tag)}: ${why}`;
  }
  return undefined;
}

function* imageFinder(pullsAlways: boolean): Run<FindImage> {
  const images = pullsAlways ? [] : yield* localImages();
  const { pushed } = yield* registries();
  return (name) => {
    const found = [...images, ...pushed].find(({ names }) => names.includes(name));
    return found && { content: found.content, isRemote: !images.includes(found) };
  };
}

function* prune(io: Io): Run {
  const cached = ((yield* recall(CACHE)) ?? []) as readonly Cached[];
  yield* remember(CACHE, []);
  return print(io, [`Total:\t${sizeText(cached.reduce((sum, { layer }) => sum + layer.sizeBytes, 0))}`]);
}
