/** The image that `docker commit` makes of a container. */
import type { Container, ContainerdState } from '../../../components/runtime/state.ts';
import type { BuiltImage, ImageConfig } from '../../../os/cri/built-image.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { absolute } from '../../../os/shell/paths.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { type Base, findBase } from './bases.ts';
import { BuildError } from './build-error.ts';
import { configure } from './configure.ts';
import { writtenBy } from './container.ts';
import { type Instruction, readDockerfile } from './dockerfile.ts';
import { expand } from './expand.ts';
import { finished, newLayer } from './layers.ts';
import { checkLayers } from './limits.ts';

export interface Commit {
  readonly state: ContainerdState;
  /** The container as the runtime has it, and as Docker lists it. */
  readonly row: Container;
  readonly container: LaptopContainer;
  /** Instructions of a Dockerfile. */
  readonly changes: readonly string[];
  readonly now: number;
}

export function commitImage({ state, row, container, changes, now }: Commit): BuiltImage {
  const { built, image: name } = row.config;
  const { image } = findBase(name, () => ({ content: built ?? name, isRemote: false })) as Base;
  const { entrypoint, cmd, labels, exposed, spec } = container;
  const { env, user, workingDir } = image.config;
  const config: ImageConfig = {
    ...image.config,
    entrypoint,
    cmd,
    labels,
    exposedPorts: exposed,
    env: { ...env, ...spec.env },
    workingDir: spec.workingDir ?? workingDir,
    ...((spec.user ?? user) && { user: spec.user ?? user }),
  };
  const layers = [...image.layers, newLayer([...entrypoint, ...cmd].join(' '), now, writtenBy(state, row.id))];
  try {
    checkLayers(layers);
    return finished({ ...image, config: changed(config, changes), layers });
  } catch (error) {
    throw error instanceof BuildError ? new Failure(error.note ?? error.message) : error;
  }
}

function changed(before: ImageConfig, changes: readonly string[]): ImageConfig {
  if (changes.length === 0) return before;
  const { instructions, escapeCharacter } = readDockerfile(changes.join('\n'));
  let config = before;
  for (const instruction of instructions) config = { ...config, ...changeOf(instruction, config, escapeCharacter) };
  return config;
}

function changeOf(instruction: Instruction, config: ImageConfig, escapeCharacter: string): Partial<ImageConfig> {
  const { name, rest } = instruction;
  const expanded = (text: string): string => expand(text, new Map(Object.entries(config.env)), escapeCharacter, false);
  if (name === 'WORKDIR') return { workingDir: absolute(config.workingDir, expanded(rest)) };
  if (!/^(CMD|ENTRYPOINT|ENV|EXPOSE|LABEL|STOPSIGNAL|USER|VOLUME)$/.test(name))
    throw new NotModelled(`the instruction ${name} in docker commit`);
  const scope = { config, shell: ['/bin/sh', '-c'], hasOwnCmd: true, escapeCharacter, expand: expanded };
  return configure(instruction, scope)[0];
}
