import type { FileSystem } from '../../os/shell/file-system.ts';
import { programFile } from '../../os/shell/program-files.ts';
import type { ProgramFile } from '../../os/shell/world.ts';
import { isFromImage, keyOnDisk } from './files.ts';
import { canHave } from './image-content.ts';
import { imageFor } from './images.ts';
import { layerOf } from './node-files.ts';
import type { Container, ContainerdState } from './state.ts';

/** What has become of a program's file in a container. `command` is a name or an absolute path. */
export function programFileIn(
  state: ContainerdState,
  container: Container,
  { realPath }: FileSystem,
  command: string,
  searchPath: string,
): ProgramFile | undefined {
  const layer = layerOf(container.id);
  const isPath = command.startsWith('/');
  const image = imageFor(container.config);
  // Most containers write nothing over their image.
  if (!isPath && !state.files.has(layer) && !image.layers) return undefined;
  return programFile(
    {
      writtenAt: (path) =>
        state.files.get(isPath ? keyOnDisk(state, container, path) : layer + path) ??
        (isFromImage(container, path) ? image.layers?.rows.get(path) : undefined),
      realPath,
      isInstalled: (name) => canHave(image, name),
      directories: Object.keys(image.files).flatMap((path) => /^.*\/bin(?=\/)/.exec(path) ?? []),
    },
    command,
    searchPath,
  );
}
