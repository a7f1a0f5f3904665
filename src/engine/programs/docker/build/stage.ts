/** Carries out the instructions of one stage. Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go */
import type { ImageConfig, Layer } from '../../../os/cri/built-image.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { ownerOf } from './accounts.ts';
import { BuildError, blaming } from './build-error.ts';
import { configure } from './configure.ts';
import { type Draft, openContainer } from './container.ts';
import { makeDirectories } from './copy.ts';
import { copyStep } from './copy-step.ts';
import { execForm, type Instruction, splitWords } from './dockerfile.ts';
import { expand, type Variables } from './expand.ts';
import { digestOf, newLayer } from './layers.ts';
import { checkLayers } from './limits.ts';
import type { Step } from './progress.ts';
import { runStep } from './run-step.ts';
import type { FileStep, Result, Session, StageState } from './stage-state.ts';

export const CHANGES_FILES = /^(RUN|COPY|ADD|WORKDIR)$/;

export class StageBuilder implements StageState {
  image: Draft;
  key: string;
  mayLackFiles: boolean;
  shell: readonly string[];
  readonly args: Map<string, string>;
  private hasOwnCmd = false;

  constructor(
    readonly session: Session,
    start: Result,
    /** Gives the next step its prefix, such as `[build 2/4]`. */
    private readonly count: () => string,
  ) {
    this.image = start.image;
    this.key = start.key;
    this.mayLackFiles = start.mayLackFiles;
    this.shell = start.shell ?? ['/bin/sh', '-c'];
    this.args = new Map(start.args);
  }

  /** ENV wins over an ARG of the same name. */
  get variables(): Variables {
    return new Map([...this.args, ...Object.entries(this.image.config.env)]);
  }

  readonly expand = (text: string, keepsQuotes = false): string =>
    expand(text, this.variables, this.session.escapeCharacter, keepsQuotes);

  carryOut(instruction: Instruction): void {
    const { name, rest } = instruction;
    blaming(instruction.lines, () => {
      if (name === 'ONBUILD') throw new NotModelled('the instruction ONBUILD');
      if (name === 'RUN') this.changeFiles(instruction, () => runStep(this, instruction));
      else if (name === 'WORKDIR') this.changeFiles(instruction, () => this.enter(this.expand(rest)));
      else if (CHANGES_FILES.test(name)) this.changeFiles(instruction, () => copyStep(this, instruction));
      else this.changeConfig(instruction);
    });
  }

  private changeConfig(instruction: Instruction): void {
    const { name, rest } = instruction;
    const { session, shell, hasOwnCmd, image } = this;
    const { escapeCharacter, buildArgs, globalArgs } = session;
    const scope = {
      config: image.config,
      shell,
      hasOwnCmd,
      escapeCharacter,
      expand: (text: string) => this.expand(text),
    };
    const [to, shown] = configure(instruction, scope);
    if (name === 'ARG')
      for (const [key, value] of declaredArgs(rest, escapeCharacter, scope.expand)) {
        const given = buildArgs.get(key) ?? value ?? globalArgs.get(key);
        if (given !== undefined) this.args.set(key, given);
      }
    if (name === 'SHELL') this.shell = execForm(rest) ?? shell;
    this.hasOwnCmd ||= name === 'CMD';
    this.setConfig(to);
    // It takes the time of the layer before it, so that an unchanged image keeps its id.
    this.addLayer(newLayer(`${name} ${shown}`, image.layers.at(-1)?.createdAt ?? 0));
  }

  private enter(path: string): FileStep {
    const { user, workingDir: before } = this.image.config;
    const workingDir = absolute(before, path);
    this.setConfig({ workingDir });
    const make = (): ReturnType<FileStep['make']> => {
      const { files, changes } = openContainer(this.image, this.session.now());
      makeDirectories(files, workingDir, user ? ownerOf(files, user) : {});
      return { files: changes() };
    };
    return { inputs: [workingDir, user], createdBy: `WORKDIR ${workingDir}`, make };
  }

  private changeFiles(instruction: Instruction, plan: () => FileStep): void {
    const { cache, readsCache, steps, now } = this.session;
    const step: Step = { name: `${this.count()} ${this.titleOf(instruction)}`, ms: 0 };
    try {
      const { inputs, createdBy, make } = plan();
      this.key = digestOf(this.key, createdBy, inputs);
      let done = readsCache ? cache.get(this.key) : undefined;
      step.isCached = done !== undefined;
      if (done === undefined) {
        step.ms = STEP_MS;
        const { files, mayLackFiles, unknownBelow = [] } = make(step);
        done = {
          key: this.key,
          layer: { ...newLayer(createdBy, now() + step.ms, files), ...(unknownBelow.length > 0 && { unknownBelow }) },
          ...(mayLackFiles && { mayLackFiles }),
        };
      }
      this.addLayer(done.layer);
      checkLayers(this.image.layers);
      this.mayLackFiles ||= done.mayLackFiles === true;
      // The entry that was used last comes last.
      cache.delete(this.key);
      cache.set(this.key, done);
    } catch (error) {
      if (error instanceof BuildError) step.error = error.message.replace(/^failed to compute cache key: /, '');
      throw error;
    } finally {
      steps.push(step);
    }
  }

  /** The instruction with the values of the variables that are known. */
  private titleOf({ name, text, heredocs }: Instruction): string {
    const { variables } = this;
    const filled = text.slice(name.length).replace(/\$(?:\{(\w+)\}|(\w+))/g, (all, inBraces, bare) => {
      return variables.get(inBraces ?? bare) ?? all;
    });
    const [first, second] = (name === 'RUN' && heredocs[0]?.content.trim().split(/\r?\n/)) || [];
    return name + filled + (first === undefined ? '' : ` (${first}${second === undefined ? '' : '...'})`);
  }

  private setConfig(to: Partial<ImageConfig>): void {
    this.image = { ...this.image, config: { ...this.image.config, ...to } };
  }

  private addLayer(layer: Layer): void {
    this.image = { ...this.image, layers: [...this.image.layers, layer] };
  }
}

const STEP_MS = 60;

/** The names that an ARG declares, each with its default if it has one. */
export const declaredArgs = (
  rest: string,
  escapeCharacter: string,
  expanded: (text: string) => string,
): [key: string, value: string | undefined][] =>
  splitWords(rest, escapeCharacter).map((word) => {
    const [key = '', value] = word.split(/=(.*)/s);
    return [key, value && expanded(value)];
  });
