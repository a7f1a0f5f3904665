/** COPY and ADD. Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert_copy.go */
import { absolute } from '../../../os/shell/paths.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import { BuildError } from './build-error.ts';
import { openContainer } from './container.ts';
import { type Rule, readRules } from './context.ts';
import {
  exists,
  extracted,
  fileItem,
  type Item,
  isStandIn,
  itemAt,
  notFound,
  pathsMatching,
  place,
  standIn,
} from './copy.ts';
import type { Instruction } from './dockerfile.ts';
import type { FileStep, StageState } from './stage-state.ts';
import { flagOf, pathsOf } from './stages.ts';

const REMOTE = /^(https?:\/\/|git@)/;

export function copyStep(stage: StageState, instruction: Instruction): FileStep {
  const { session, image } = stage;
  const { name, flags } = instruction;
  const flag = (wanted: string): string | undefined => {
    const value = flagOf(instruction, wanted);
    return value && stage.expand(value);
  };
  const operands = pathsOf(instruction);
  const given = stage.expand(operands.pop() as string);
  const destination = absolute(image.config.workingDir, given) + (/(^|\/)\.?$/.test(given) ? '/' : '');
  const excluded = readRules(flags.flatMap(([one, value]) => (one === 'exclude' ? value : [])).join('\n'));
  const heredocs = [...instruction.heredocs];
  const items = operands.flatMap((operand): Item[] => {
    const heredoc = operand.startsWith('<<') ? heredocs.shift() : undefined;
    if (heredoc)
      return [fileItem(heredoc.name, heredoc.expands ? stage.expand(heredoc.content, true) : heredoc.content)];
    const path = stage.expand(operand);
    if (REMOTE.test(path)) return [downloaded(stage, name, path)];
    const found = itemsOf(stage, flagOf(instruction, 'from'), path, excluded);
    return name === 'ADD' && flag('unpack') !== 'false' ? found.map(extracted) : found;
  });
  const keepsParents = flags.some(([one, value]) => one === 'parents' && value !== 'false');
  const placing = { destination, chown: flag('chown'), chmod: flag('chmod'), keepsParents };
  const shown = ['chown', 'chmod'].flatMap((one) => (flag(one) ? `--${one}=${flag(one)}` : []));
  return {
    inputs: [placing, items],
    createdBy: [name, ...shown, ...operands.map((one) => stage.expand(one)), given, '# buildkit'].join(' '),
    make: () => {
      const container = openContainer(image, session.now());
      place(container, items, placing, session.now());
      const from = flagOf(instruction, 'from');
      // A stand-in may be a directory, and a real directory may lack what an unknown program would have put there.
      const isIncomplete = (item: Item): boolean =>
        isStandIn(item) || (item.rows[0]?.[1].text === undefined && session.sourceOf(from).mayBeBuilt(item.path));
      const unknownBelow = from && items.some(isIncomplete) ? [absolute('/', destination)] : [];
      return { files: container.changes(), mayLackFiles: items.some(isStandIn), unknownBelow };
    },
  };
}

/** What one operand names in the context, in a stage or in an image. */
export function itemsOf(
  { session, key }: StageState,
  from: string | undefined,
  operand: string,
  excluded: readonly Rule[] = [],
): Item[] {
  const source = session.sourceOf(from);
  const paths = pathsMatching(source, operand);
  const wanted = absolute('/', operand);
  // A pattern for what an unknown program has made, such as `target/*.jar`, matches nothing here.
  if (paths.length === 0 && source.mayHave(wanted)) paths.push(wanted);
  return paths.map((path) => {
    // A base that may have any program shows an empty file for each, also for one that its compiler has installed.
    const isCompiled = path.includes('bin/') && source.readFile(path) === '' && source.mayBeBuilt(path);
    if (exists(source, path) && !isCompiled) return itemAt(source, path, excluded);
    if (!isCompiled && !source.mayHave(path))
      throw new BuildError(`failed to compute cache key: ${notFound(path, key)}`);
    session.assumptions.push({ unknown: `the file ${path}`, outcome: 'a stand-in is copied in its place' });
    return standIn(path.replaceAll('*', 'unknown'));
  });
}

function downloaded({ session }: StageState, instruction: string, address: string): Item {
  if (instruction === 'COPY') throw new BuildError("source can't be a URL for COPY");
  session.assumptions.push({ unknown: `downloading from ${address}`, outcome: 'a stand-in is copied in its place' });
  return standIn(baseName(address.replace(/[?#].*/, '')) || 'download');
}
