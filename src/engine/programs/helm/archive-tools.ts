import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { archiveTools, type Entry, packed } from '../../os/shell/tools/archives.ts';
import type { Io, Program, Programs } from '../../os/shell/world.ts';
import { gunzip, isGzip, untar } from './archive.ts';
import { bytesOf, textOf } from './encoding.ts';
import { reasonOf } from './failure.ts';
import { cleanPath } from './paths.ts';

/**
 * The shell's `tar` and `gzip` compress nothing, and have a form of archive of their own. These read real gzip data too,
 * such as a chart that was pulled or the Secret of a release.
 */
export const REAL_ARCHIVE_TOOLS: Programs = Object.fromEntries(
  Object.entries(archiveTools).map(([name, tool]): [string, Program] => [
    name,
    (argv, io) => {
      const unpacks = name === 'tar' ? /^-?[a-zC]*[xt]|^--(extract|list)/ : name === 'gzip' ? /^-[a-z]*d/ : /./;
      const isReading = argv
        .slice(name === 'tar' ? 1 : 0, name === 'tar' ? 2 : undefined)
        .some((word) => unpacks.test(word));
      return tool(argv, isReading ? decoding(io, name === 'tar') : io);
    },
  ]),
);

function decoding(io: Io, isTar: boolean): Io {
  const leaveOut = (name: string): void => io.err(`${OWN_PREFIX}${name} is a link, and this model leaves links out.`);
  const decoded = <Text extends string | undefined>(text: Text): Text | string => {
    if (text === undefined || !(isGzip(text) || (isTar && text.startsWith('ustar', 257)))) return text;
    try {
      const bytes = isGzip(text) ? gunzip(bytesOf(text)) : bytesOf(text);
      return isTar ? packed([...untar(bytes, leaveOut)].map(checked)) : textOf(bytes);
    } catch (error) {
      throw error instanceof Failure ? error : new Failure(reasonOf(error));
    }
  };
  return {
    ...io,
    input: () => decoded(io.input()),
    world: { ...io.world, readFile: (path) => decoded(io.world.readFile(path)) },
  };
}

function checked([name, text]: Entry): Entry {
  if (name.split('/').includes('..')) throw new Failure(`${name}: Member name contains '..'`, 2);
  return [cleanPath(name.replace(/^\/+/, '')), text];
}
