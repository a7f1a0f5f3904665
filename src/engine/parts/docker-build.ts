import type { Parts } from '../kernel/parts.ts';
import { buildImage } from '../programs/docker/build/build-image.ts';
import { dockerBuild } from '../programs/docker/build/command.ts';
// What it shares with Docker's other commands stays in that script.
import './local-clusters.ts';

/** `docker build`. */
export default { dockerBuild, buildImage } satisfies Parts['docker-build'];
