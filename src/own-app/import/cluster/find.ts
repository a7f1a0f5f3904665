/** Finds the dumps of clusters among a repository's files. */

import type { Repository } from '../../../model/import/protocol.ts';
import { beginsAsList, hasNodes, hasPods, isFromCluster, showsCluster } from '../../shared/dump-files.ts';
import { folderOf, isWithin, YAML_NAME } from '../../shared/repository-files.ts';
import { textOf } from '../skim.ts';
import { NAMED } from '../survey.ts';

export interface FoundDump {
  /** As a source. */
  readonly path: string;
  /** By their paths. */
  readonly texts: ReadonlyMap<string, string>;
}

/** A dump is all that was read from a cluster in the files that were named, or in the smallest folder with its nodes and pods. */
export function dumpsIn({ files, named = [], within = ['.'] }: Repository): FoundDump[] {
  const texts = Object.entries(files)
    .filter(([path]) => named.includes(path) || (YAML_NAME.test(path) && within.some((one) => isWithin(path, one))))
    .map(([path, file]): [string, string] => [path, textOf(file)])
    .filter(([, text]) => beginsAsList(text) || isFromCluster(text));
  const telling = texts.filter(([, text]) => showsCluster(text));
  if (telling.some(([path]) => named.includes(path))) return [{ path: NAMED, texts: new Map(texts) }];
  if (telling.length === 0) return [];
  const withPods = texts.filter(([, text]) => hasPods(text)).map(([path]) => path);
  const withNodes = telling.filter(([, text]) => hasNodes(text)).map(([path]) => path);
  const folders =
    withNodes.length > 0
      ? withNodes.map((path) => nearestFolder(path, (folder) => withPods.some((one) => isWithin(one, folder))))
      : [nearestFolder(withPods[0] as string, (folder) => texts.every(([one]) => isWithin(one, folder)))];
  return [...new Set(folders)].sort().map((path) => ({
    path,
    texts: new Map(texts.filter(([one]) => isWithin(one, path) || named.includes(one))),
  }));
}

function nearestFolder(path: string, fits: (folder: string) => boolean): string {
  const folder = folderOf(path);
  return folder === '.' || fits(folder) ? folder : nearestFolder(folder, fits);
}
