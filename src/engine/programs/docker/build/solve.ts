/** Builds the stages that the target needs. Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go */
import { mayBeBuilt } from '../../../os/cri/built-image.ts';
import { sizeOf } from '../../../os/shell/bulk.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { wordsOf } from '../../../os/shell/tools/io.ts';
import { type Base, type FindImage, findBase, fullNameOf, SCRATCH } from './bases.ts';
import { BuildError, blaming, inQuotes } from './build-error.ts';
import { type Draft, MOUNTED, openContainer } from './container.ts';
import type { Source } from './context.ts';
import type { Dockerfile, Instruction } from './dockerfile.ts';
import { expand } from './expand.ts';
import { newLayer } from './layers.ts';
import { type Step, sizeText } from './progress.ts';
import { mountsOf } from './run-step.ts';
import { CHANGES_FILES, declaredArgs, StageBuilder } from './stage.ts';
import type { Result, Session } from './stage-state.ts';
import { flagOf, readStages, type Stage, suggestion } from './stages.ts';

export interface Inputs extends Pick<Session, 'buildArgs' | 'steps' | 'assumptions' | 'cache' | 'readsCache' | 'now'> {
  readonly target: string | undefined;
  /** Such as `linux/amd64`. */
  readonly platform: string;
  readonly context: Source;
  /** The size of `.dockerignore`. */
  readonly ignoreBytes: number;
  readonly findImage: FindImage;
}

/** What FROM or `--from` names: a stage, an image by its full name, or nothing for `scratch`. */
type Origin = Stage | string | undefined;

const METADATA_MS = 300;
const PULL_MS = 1_500;

export function solve(dockerfile: Dockerfile, inputs: Inputs): Draft {
  return new Solver(dockerfile, inputs).solve();
}

class Solver {
  private readonly stages: readonly Stage[];
  private readonly session: Session;
  private readonly bases = new Map<string, Base>();
  private readonly results = new Map<Stage, Result>();
  private readonly pulled = new Set<string>();
  private readonly contextStep: Step = { name: '[internal] load build context', ms: 0 };
  private readonly contextBytes = new Map<string, number>();

  constructor(
    dockerfile: Dockerfile,
    private readonly inputs: Inputs,
  ) {
    const { escapeCharacter } = dockerfile;
    const { stages, globalArgs: declared } = readStages(dockerfile);
    const globalArgs = platformArgs(inputs.platform);
    const expanded = (text: string): string => expand(text, globalArgs, escapeCharacter);
    for (const { rest, lines } of declared)
      for (const [key, value] of blaming(lines, () => declaredArgs(rest, escapeCharacter, expanded))) {
        const given = inputs.buildArgs.get(key) ?? value;
        if (given !== undefined) globalArgs.set(key, given);
      }
    this.stages = stages;
    this.session = { ...inputs, escapeCharacter, globalArgs, sourceOf: (from) => this.sourceOf(from) };
  }

  solve(): Draft {
    const { target: wanted, ignoreBytes, steps } = this.inputs;
    const target = wanted ? this.stageNamed(wanted) : this.stages.at(-1);
    if (target === undefined) {
      const names = this.stages.flatMap(({ name }) => name ?? []);
      throw new BuildError(
        `target stage ${inQuotes(wanted ?? '')} could not be found${suggestion(wanted ?? '', names)}`,
      );
    }
    const order = this.needs(target, [], []);
    steps.push({ name: '[internal] load .dockerignore', ms: 0, details: [transferred(ignoreBytes)] });
    for (const stage of order) this.results.set(stage, this.build(stage));
    return this.resultOf(target).image;
  }

  private stageNamed(name: string, before = this.stages.length): Stage | undefined {
    return this.stages.slice(0, before).findLast((stage) => stage.name === name.toLowerCase());
  }

  private baseOf(stage: Stage): Origin {
    const [given = ''] = wordsOf(stage.from.rest);
    const name = expand(given, this.session.globalArgs, this.session.escapeCharacter);
    if (name === '') throw new BuildError(`base name (${given}) should not be blank`);
    return this.stageNamed(name, this.stages.indexOf(stage)) ?? (name === 'scratch' ? undefined : fullNameOf(name));
  }

  private originOf(from: string): Origin {
    if (from.includes('$'))
      throw new BuildError(
        'variable expansion is not supported for --from, define a new stage with FROM using ARG from global scope as a workaround',
      );
    if (!/^\d+$/.test(from)) return this.stageNamed(from) ?? (from === 'scratch' ? undefined : fullNameOf(from));
    if (Number(from) >= this.stages.length) throw new BuildError(`invalid stage index ${from}`);
    return this.stages[Number(from)];
  }

  /** Adds the stage to `order` after those that it needs, and looks up their images. */
  private needs(stage: Stage, order: Stage[], path: readonly Stage[]): Stage[] {
    if (order.includes(stage)) return order;
    if (path.includes(stage)) throw new BuildError(`circular dependency detected on stage: ${this.nameOf(stage)}`);
    const need = (origin: Origin): void => {
      if (typeof origin === 'string') this.lookUp(origin);
      else if (origin) this.needs(origin, order, [...path, stage]);
    };
    blaming(stage.from.lines, () => need(this.baseOf(stage)));
    for (const one of stage.instructions)
      for (const from of sourcesOf(one)) if (from) blaming(one.lines, () => need(this.originOf(from)));
    order.push(stage);
    return order;
  }

  private lookUp(name: string): void {
    if (this.bases.has(name)) return;
    const base = findBase(name, this.inputs.findImage);
    const step: Step = { name: `[internal] load metadata for ${name}`, ms: METADATA_MS };
    this.inputs.steps.push(step);
    if (typeof base === 'string') {
      step.error = base;
      const short = name.replace(/^docker\.io\/(library\/)?/, '');
      throw new BuildError(`${short}: failed to resolve source metadata for ${name}: ${base}`);
    }
    if (!base.isRemote) step.ms = 0;
    this.bases.set(name, base);
  }

  private nameOf(stage: Stage): string {
    return stage.name ?? `stage-${this.stages.indexOf(stage)}`;
  }

  private build(stage: Stage): Result {
    const origin = this.baseOf(stage);
    const total =
      stage.instructions.filter(({ name }) => CHANGES_FILES.test(name)).length + Number(typeof origin === 'string');
    const label = this.stages.length > 1 ? `${this.nameOf(stage)} ` : '';
    let counted = 0;
    const count = (): string => `[${label}${String(++counted).padStart(String(total).length)}/${total}]`;
    const from = typeof origin === 'string' ? this.pull(origin, `${count()} `) : undefined;
    const { steps } = this.inputs;
    const readsContext = stage.instructions.some((one) => sourcesOf(one).includes(undefined));
    if (readsContext && !steps.includes(this.contextStep)) steps.push(this.contextStep);
    const builder = new StageBuilder(this.session, this.resultOf(origin), count);
    const first = steps.length;
    for (const instruction of stage.instructions) builder.carryOut(instruction);
    // BuildKit looks for the base in its cache only if the step after it has to run.
    if (from?.ms === 0 && steps[first]?.isCached === false) from.isCached = true;
    return builder;
  }

  /** The layers of a base stay in the cache, and `docker images` does not list them. */
  private pull(name: string, prefix = ''): Step | undefined {
    if (this.pulled.has(name)) return undefined;
    this.pulled.add(name);
    const { digest, isRemote } = this.bases.get(name) as Base;
    const { cache, steps } = this.inputs;
    const shown = isRemote && !name.includes('@') ? `${name}@${digest}` : name;
    steps.push({ name: `${prefix}FROM ${shown}`, ms: isRemote && !cache.has(digest) ? PULL_MS : 0 });
    cache.delete(digest);
    cache.set(digest, { key: digest, layer: newLayer('', 0) });
    return steps.at(-1);
  }

  private resultOf(origin: Origin): Result {
    if (typeof origin === 'object') return this.results.get(origin) as Result;
    const base = origin === undefined ? undefined : this.bases.get(origin);
    return { image: base?.image ?? SCRATCH, key: base?.digest ?? '', mayLackFiles: false };
  }

  private sourceOf(from: string | undefined): Source {
    if (from) {
      const origin = this.originOf(from);
      if (typeof origin === 'string') this.pull(origin);
      const { image, mayLackFiles } = this.resultOf(origin);
      const { files } = openContainer(image, 0);
      // The model does not list all that a base has in the system's directories.
      const mayBeInBase = (path: string): boolean => image.base !== undefined && OF_SYSTEM.test(path);
      return {
        ...files,
        list: (path) => files.list(path)?.filter((name) => !MOUNTED.test(absolute(path, name))),
        mayHave: (path) => mayLackFiles || mayBeInBase(path) || (typeof origin === 'string' && files.mayHave(path)),
        mayBeBuilt: (path) => mayBeBuilt(image.layers, path),
      };
    }
    const { context } = this.inputs;
    const note = (path: string, bytes: number): void => {
      this.contextBytes.set(path, bytes);
      this.contextStep.details = [transferred([...this.contextBytes.values()].reduce((sum, one) => sum + one, 0))];
    };
    note('', 0);
    return {
      ...context,
      readFile: (path) => {
        const text = context.readFile(path);
        if (text !== undefined) note(path, sizeOf(text));
        return text;
      },
    };
  }
}

const OF_SYSTEM = /^\/(etc|lib\w*|usr\/(share|lib\w*|local\/(lib|go))|root\/\.local)\//;

const transferred = (bytes: number): string => `transferring context: ${sizeText(Math.max(2, bytes))}`;

/** Where an instruction takes files from. The context has no name. */
function sourcesOf(instruction: Instruction): (string | undefined)[] {
  if (/^(COPY|ADD)$/.test(instruction.name)) return [flagOf(instruction, 'from')];
  return mountsOf(instruction).flatMap(({ type = 'bind', from }) => (type === 'bind' ? [from] : []));
}

/** Source: moby/buildkit frontend/dockerfile/dockerfile2llb/platform.go */
function platformArgs(target: string): Map<string, string> {
  const argsOf = (prefix: string, platform: string): [string, string][] => {
    const [system = '', architecture = '', variant = ''] = platform.split('/');
    const values = { PLATFORM: platform, OS: system, ARCH: architecture, VARIANT: variant };
    return Object.entries(values).map(([name, value]) => [prefix + name, value]);
  };
  return new Map([...argsOf('BUILD', PLATFORM), ...argsOf('TARGET', target)]);
}

export const PLATFORM = 'linux/amd64';
