import type { Parts } from '../kernel/parts.ts';
import { buildImage } from '../programs/docker/build/build-image.ts';
import { dockerBuild } from '../programs/docker/build/command.ts';
import { commitImage } from '../programs/docker/build/commit.ts';
// What it shares with Docker's other commands stays in that script.
import './local-clusters.ts';

/** `docker build`, and the image of `docker commit`. */
export default { dockerBuild, buildImage, commitImage } satisfies Parts['docker-build'];
