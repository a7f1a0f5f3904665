import { perform } from '../cluster.ts';
import type { SimulatedCluster } from '../index.ts';
import { sha256Hex } from '../kernel/sha256.ts';
import type { BuiltImage } from '../os/cri/built-image.ts';
import type { KubectlState } from '../programs/api-client/state.ts';
import { typeLine } from './typist.ts';

export interface Build {
  readonly output: string;
  readonly status: number;
  /** Undefined if the build has failed. */
  readonly image: BuiltImage | undefined;
}

/** Saves the files in a directory of their own, and runs `docker build` there. */
export function build(cluster: SimulatedCluster, files: Readonly<Record<string, string>>, flags = ''): Build {
  const directory = sha256Hex(JSON.stringify(files)).slice(0, 8);
  for (const [name, text] of Object.entries(files))
    perform(cluster, { act: 'saveFile', path: `${directory}/${name}`, text });
  const { output, status } = typeLine(cluster, `(cd ${directory}; docker build -t last ${flags} .)`);
  const notes = cluster.kernel.state<KubectlState>('kubectl@laptop')?.laptop?.notes;
  const images = (notes?.get('docker/images')?.value ?? []) as readonly { names: string[]; content: BuiltImage }[];
  const last = images.find(({ names }) => names.includes('docker.io/library/last:latest'));
  return { output, status, image: status === 0 ? last?.content : undefined };
}
