/** Lets Docker's commands work on the images of a node, as they do after `eval $(minikube docker-env)`. */
import type { NamedImage } from '../../os/cri/built-image.ts';
import { IMAGES } from '../../os/cri/built-image.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import type { Io } from '../../os/shell/world.ts';
import type { Run } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import { currentCluster } from './cluster.ts';
import { nodeImages } from './node-images.ts';

/** Undefined while the node's runtime does not run. */
export function* imagesOn(io: Io, node: string): Run<NamedImage[] | undefined> {
  const { images, contents } =
    (yield* nodeImages(io, { withContentsOf: node })).find(({ name }) => name === node) ?? {};
  return images?.map(({ id, repoTags, repoDigests }) => ({
    id,
    names: repoTags,
    content: contents?.[id] ?? repoTags[0] ?? (repoDigests[0] as string),
  }));
}

/** Runs a program that reads the images of the first node in place of the laptop's, and changes those of all. */
export function* withImagesOf<Result>(io: Io, nodes: readonly string[], program: Run<Result>): Run<Result> {
  let before: readonly NamedImage[] = [];
  let step = program.next();
  while (!step.done) {
    const call = step.value;
    if (call.ask === 'recall' && call.name === IMAGES) {
      before = (yield* imagesOn(io, nodes[0] as string)) ?? [];
      step = program.next(before);
    } else if (call.ask === 'remember' && call.name === IMAGES) {
      yield* nodeImages(io, { on: nodes, ...changesBetween(before, call.value as readonly NamedImage[]) });
      step = program.next();
    } else step = program.next(yield call);
  }
  return step.value;
}

function changesBetween(
  before: readonly NamedImage[],
  after: readonly NamedImage[],
): { add: NamedImage[]; remove: string[] } {
  const namesIn = (images: readonly NamedImage[], id: string) => images.find((one) => one.id === id)?.names;
  return {
    remove: before.flatMap(({ id, names }) => {
      const kept = namesIn(after, id);
      return kept ? names.filter((name) => !kept.includes(name)) : id;
    }),
    add: after.filter(({ id, names }) => namesIn(before, id)?.join() !== names.join()),
  };
}

const OF_IMAGES = /^(build|buildx|builder|tag|push|pull|images?|rmi|history|inspect|log(in|out)|version|--version|-v)$/;

/** A command line of Docker, while `DOCKER_HOST` leads to the minikube of this profile. */
export function* inMinikube(io: Io, profile: string, verb: string, docker: Run): Run {
  const cluster = yield* currentCluster();
  const nodes = (yield* nodeImages(io)).filter(({ images }) => images !== undefined).map(({ name }) => name);
  if (nodes.length === 0 || (cluster?.tool !== undefined && (cluster.tool !== 'minikube' || cluster.name !== profile)))
    return fail(io, `Cannot connect to the Docker daemon at ${io.get('DOCKER_HOST')}. Is the docker daemon running?`);
  if (!OF_IMAGES.test(verb)) throw new NotModelled(`docker ${verb} after minikube docker-env`);
  return yield* withImagesOf(io, nodes, docker);
}
