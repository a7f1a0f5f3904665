/** Lets an observer hear what programs do with the laptop's files. Nothing in the cluster depends on it. */
import type { FileSystem } from '../../os/shell/file-system.ts';

/** A path is `named` by whatever needs it to exist, but not its content. */
export type FileUse = 'read' | 'written' | 'named';

type Listener = (use: FileUse, path: string) => void;

let listener: Listener | undefined;

export function whileNotingFiles(note: Listener, work: () => void): void {
  listener = note;
  try {
    work();
  } finally {
    listener = undefined;
  }
}

export function withUsesNoted(files: FileSystem): FileSystem {
  if (listener === undefined) return files;
  const noting =
    <Rest extends unknown[], Result>(use: FileUse, run: (path: string, ...rest: Rest) => Result) =>
    (path: string, ...rest: Rest): Result => {
      listener?.(use, files.realPath(path));
      return run(path, ...rest);
    };
  return {
    ...files,
    readFile: noting('read', files.readFile),
    writeFile(path, text, append) {
      if (!append) listener?.('written', files.realPath(path));
      return files.writeFile(path, text, append);
    },
    peekFile: noting('named', files.peekFile),
    list: noting('named', files.list),
    remove: noting('named', files.remove),
    change: noting('named', files.change),
  };
}
