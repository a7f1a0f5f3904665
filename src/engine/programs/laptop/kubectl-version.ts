import { gitVersionOf } from '../../../model/versions/releases.ts';
import { versionIn } from '../../os/node/given-files.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';

/** The version of the first kubectl in the search path, or else the one that the computer came with. */
export function installedKubectl(files: FileSystem, original: string | undefined): string | undefined {
  const program = files.readFile('/usr/local/bin/kubectl') ?? files.readFile('/usr/bin/kubectl');
  const version = versionIn(program, 'kubectl') ?? original;
  return version === gitVersionOf(undefined) ? undefined : version;
}
