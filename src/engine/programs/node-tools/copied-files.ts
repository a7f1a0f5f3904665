/** What `scp` and `docker cp` carry between computers. */
import { above, type FileSystem, install } from '../../os/shell/file-system.ts';
import { absolute } from '../../os/shell/paths.ts';

/** A file, or a directory's files by their paths below it: `''` for the file itself. */
export type Copied = Readonly<Record<string, string>>;

/** Reads a path, or with `put` writes to it. */
export interface CopyRequest {
  readonly path: string;
  readonly put?: {
    readonly name: string;
    readonly files: Copied;
    readonly needsDirectory?: true;
  };
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    /** A text is an error. */
    readonly scp: { readonly asked: CopyRequest; readonly result: Copied | string };
  }
}

function filesBelow(files: FileSystem, path: string, below = ''): [string, string][] {
  const text = files.readFile(path + below);
  return text === undefined
    ? (files.list(path + below) ?? []).flatMap((name) => filesBelow(files, path, `${below}/${name}`))
    : [[below, text]];
}

export function transfer(files: FileSystem, { path, put }: CopyRequest): Copied | string {
  const missing = `${path}: No such file or directory`;
  if (put === undefined)
    return files.list(path) || files.readFile(path) !== undefined
      ? Object.fromEntries(filesBelow(files, path))
      : missing;
  if (put.needsDirectory && !files.list(path)) return `${path}: Not a directory`;
  const target = files.list(path) ? absolute(path, put.name) : path;
  if (!files.list(above(target))) return missing;
  install(files, Object.fromEntries(Object.entries(put.files).map(([below, text]) => [target + below, text])));
  return {};
}
