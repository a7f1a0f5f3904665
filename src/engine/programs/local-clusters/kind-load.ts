/** Source: kubernetes-sigs/kind, pkg/cmd/kind/load/docker-image/docker-image.go */
import { asBuilt, sizeOfImage } from '../../components/runtime/built/image.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { NamedImage } from '../../os/cri/built-image.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { imagesInArchive } from '../docker/images/archives.ts';
import { findImage, fullName, localImages } from '../docker/local-images.ts';
import type { Run } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import { wait } from './cluster.ts';
import { nodeImages } from './node-images.ts';

/** Saving an archive and importing it: about 100 MB a second. */
const BYTES_PER_MS = 100_000;
const LEAST_MS = 300;

/** Copies images from the laptop to nodes, which takes its time. */
export function* loadImages(io: Io, add: readonly NamedImage[], on: readonly string[]): Run<void> {
  const bytes = add.reduce((sum, { content }) => sum + sizeOfImage(asBuilt(content)), 0);
  yield* wait(io, LEAST_MS + Math.round(bytes / BYTES_PER_MS));
  yield* nodeImages(io, { on, add });
}

/** `kind load docker-image` and `image-archive`. `exists` says whether there is a cluster of that name. */
export function* loadDockerImages(io: Io, line: CommandLine, cluster: string, exists: boolean): Run {
  const { operands, values } = line;
  const isArchive = line.command.endsWith('archive');
  if (operands.length === 0)
    return fail(io, `ERROR: ${isArchive ? 'name of image archive' : 'a list of image names'} is required`);
  const local = yield* localImages();
  const archived: NamedImage[] = [];
  for (const path of isArchive ? operands : []) archived.push(...(yield* imagesInArchive(io, path)));
  const wanted = new Map<string, NamedImage>();
  for (const name of isArchive ? [] : operands) {
    const image = findImage(local, name);
    if (image === undefined) return fail(io, `ERROR: image: "${name}" not present locally`);
    wanted.set(name, { ...image, names: image.names.filter((one) => one === fullName(name)) });
  }
  const all = exists ? yield* nodeImages(io) : [];
  if (all.length === 0) return fail(io, `ERROR: no nodes found for cluster "${cluster}"`);
  const chosen = values('nodes').flatMap((list) => list.split(','));
  const unknown = chosen.find((name) => !all.some((node) => node.name === name));
  if (unknown !== undefined) return fail(io, `ERROR: unknown node: "${unknown}"`);
  const nodes = chosen.length > 0 ? chosen.flatMap((name) => all.filter((node) => node.name === name)) : all;
  const lacking = new Set(isArchive ? nodes.map(({ name }) => name) : []);
  for (const [name, image] of wanted) {
    const { id, names } = image;
    const untagged: string[] = [];
    for (const node of nodes) {
      const tags = node.images?.find((one) => one.id === id)?.repoTags ?? [];
      if (tags.length === 0) {
        lacking.add(node.name);
        io.err(`Image: "${name}" with ID "${id}" not yet present on node "${node.name}", loading...`);
      } else if (names.some((one) => !tags.includes(one))) {
        untagged.push(node.name);
        io.err(
          `Image with ID: ${id} already present on the node ${node.name} but is missing the tag ${names[0]}. re-tagging...`,
        );
      }
    }
    if (untagged.length > 0) yield* nodeImages(io, { on: untagged, add: [image] });
    else if (lacking.size === 0) io.err(`Image: "${name}" with ID "${id}" found to be already present on all nodes.`);
  }
  if (lacking.size === 0) return 0;
  yield* loadImages(io, [...wanted.values(), ...archived], [...lacking]);
  const down = nodes.find(({ images }) => images === undefined);
  if (down === undefined) return 0;
  const command = `docker exec --privileged ${down.name} containerd config dump`;
  io.err(`ERROR: failed to detect containerd snapshotter: command "${command}" failed with error: exit status 1`);
  const container = sha256Hex(`container ${down.name}`);
  return fail(io, `Command Output: Error response from daemon: container ${container} is not running`);
}
