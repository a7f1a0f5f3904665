/** One build, from the laptop's files to what it prints. Source: docker/buildx build/opt.go, commands/build.go */
import type { BuiltImage } from '../../../os/cri/built-image.ts';
import { NotModelled, OWN_PREFIX, sentenceOf } from '../../../os/shell/assumptions.ts';
import { sizeOf } from '../../../os/shell/bulk.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import type { Assumption, Io } from '../../../os/shell/world.ts';
import { next, type Run, recall, remember, type TerminalWorld } from '../../laptop/program.ts';
import { notesOnApp } from './app-notes.ts';
import { BuildError, inQuotes } from './build-error.ts';
import { warningsOf } from './checks.ts';
import { contextOf, readRules } from './context.ts';
import { readDockerfile } from './dockerfile.ts';
import { type Cached, finished } from './layers.ts';
import { INSTRUCTIONS_MAX, newestOf } from './limits.ts';
import type { BuildRequest } from './part.ts';
import {
  excerpt,
  failedStep,
  finalFrame,
  PLAIN_HEADING,
  plainLines,
  type Step,
  sizeText,
  warningLines,
} from './progress.ts';
import { PLATFORM, solve } from './solve.ts';

export const CACHE = 'docker/build-cache';
const EXPORT_MS = 100;

export function* buildImage(io: Io<TerminalWorld>, request: BuildRequest): Run<BuiltImage | undefined> {
  const { context } = request;
  if (/^(\w+:\/\/|git@)/.test(context)) throw new NotModelled('building from a URL');
  if (context !== '-' && io.world.list(io.path(context)) === undefined) {
    io.err(`ERROR: failed to build: unable to prepare context: path ${inQuotes(context)} not found`);
    return undefined;
  }
  const definition = definitionOf(io, request);
  const cached = ((yield* recall(CACHE)) ?? []) as readonly Cached[];
  const cache = new Map(cached.map((one) => [one.key, one]));
  const outcome = attempt(io, request, definition, cache);
  yield* show(io, request.progress, outcome.steps);
  yield* remember(CACHE, newestOf([...cache.values()]));
  for (const line of closingLines(request, definition, outcome)) io.err(line);
  if (outcome.image) for (const line of notesOnApp(outcome.image, request.names[0], io.world.wallNow)) io.err(line);
  return outcome.image;
}

interface Definition {
  readonly name: string;
  readonly source: string | undefined;
  /** The text of the ignore file that goes with it. */
  readonly ignored: string;
}

function definitionOf(io: Io<TerminalWorld>, { context, dockerfile }: BuildRequest): Definition {
  const read = (path: string): string | undefined => io.world.readFile(io.path(path));
  const ofContext = (context === '-' ? undefined : read(`${context}/.dockerignore`)) ?? '';
  if (context === '-' || dockerfile === '-') {
    if (!io.isPiped) throw new NotModelled('typing a Dockerfile without a pipe or a heredoc');
    return { name: 'Dockerfile', source: io.input(), ignored: ofContext };
  }
  const usual = [`${context}/Dockerfile`, `${context}/dockerfile`];
  const path = dockerfile ?? usual.find((one) => read(one) !== undefined) ?? 'Dockerfile';
  const source = dockerfile || usual.includes(path) ? read(path) : undefined;
  return { name: baseName(path), source, ignored: read(`${path}.dockerignore`) ?? ofContext };
}

interface Outcome {
  readonly steps: Step[];
  readonly assumptions: Assumption[];
  image?: BuiltImage;
  error?: BuildError;
}

function attempt(
  io: Io<TerminalWorld>,
  request: BuildRequest,
  definition: Definition,
  cache: Map<string, Cached>,
): Outcome {
  const { name, source, ignored } = definition;
  const { wallNow } = io.world;
  const details = [`transferring dockerfile: ${sizeText(Math.max(2, sizeOf(source ?? '')))}`];
  /** @translate nothing */
  const loading: Step = { name: `[internal] load build definition from ${name}`, ms: 20, details };
  const steps = [loading];
  const outcome: Outcome = { steps, assumptions: [] };
  try {
    if (source === undefined)
      throw new BuildError(`failed to read dockerfile: open ${name}: no such file or directory`);
    if (source === '') throw new BuildError('the Dockerfile cannot be empty');
    const dockerfile = readDockerfile(source);
    if (dockerfile.instructions.length > INSTRUCTIONS_MAX)
      throw new NotModelled(`a Dockerfile with more than ${INSTRUCTIONS_MAX} instructions`);
    const draft = solve(dockerfile, {
      ...outcome,
      cache,
      readsCache: !request.noCache,
      buildArgs: new Map(pairsOf(request.buildArgs, io.get)),
      target: request.target,
      platform: request.platform ?? PLATFORM,
      findImage: request.findImage,
      context: contextOf(io.world, request.context === '-' ? undefined : io.path(request.context), readRules(ignored)),
      ignoreBytes: sizeOf(ignored),
      now: () => steps.reduce((sum, { ms }) => sum + ms, wallNow),
    });
    const labels = { ...draft.config.labels, ...Object.fromEntries(pairsOf(request.labels, () => '')) };
    outcome.image = finished({ ...draft, config: { ...draft.config, labels } });
    loading.warnings = warningsOf(dockerfile);
    const named = request.names.map((one) => `naming to ${one.replace(/:latest$/, '')}`);
    steps.push({
      name: 'exporting to image',
      ms: EXPORT_MS,
      details: ['exporting layers', `writing image ${outcome.image.id}`, ...named],
    });
  } catch (error) {
    if (!(error instanceof BuildError)) throw error;
    outcome.error = error;
  }
  return outcome;
}

const pairsOf = (words: readonly string[] = [], lookUp: (name: string) => string | undefined): [string, string][] =>
  words.flatMap((word) => {
    const [name = '', value = lookUp(name)] = word.split(/=(.*)/s);
    return value === undefined ? [] : [[name, value]];
  });

/** Lets the time of the steps pass. */
function* show(io: Io<TerminalWorld>, progress: BuildRequest['progress'], steps: readonly Step[]): Run<void> {
  let until = io.world.wallNow;
  if (progress === 'plain') io.err(PLAIN_HEADING);
  for (const [index, step] of steps.entries()) {
    until += step.ms;
    const isSeen = progress === 'plain' || index === steps.length - 1;
    while (isSeen && io.world.wallNow < until) yield* next(until);
    if (progress === 'plain') io.err(plainLines(step, index + 1).join('\n'));
  }
  if (progress === 'tty') io.err(finalFrame(steps, io.world.size.columns).join('\n'));
}

function closingLines({ progress }: BuildRequest, { name, source = '' }: Definition, outcome: Outcome): string[] {
  const { steps, error, assumptions } = outcome;
  const failed = steps.find((step) => step.error);
  const notes = [...new Set(assumptions.map(sentenceOf)), ...(error?.note ? [error.note] : [])];
  return [
    ...(failed && progress !== 'quiet' ? failedStep(failed, progress === 'plain') : []),
    ...(progress === 'quiet' ? [] : warningLines(steps.flatMap(({ warnings = [] }) => warnings))),
    ...(error?.lines ? excerpt(name, source, error.lines) : []),
    ...(error ? [`ERROR: failed to build: failed to solve: ${error.message}`] : []),
    ...notes.map((note) => OWN_PREFIX + note),
  ];
}
