import type { Parts } from '../kernel/parts.ts';
import { dockerImages } from '../programs/docker/images/command.ts';
import { describeImage } from '../programs/docker/images/inspect.ts';
import { pullImage, pushImages } from '../programs/docker/images/transfer.ts';
import { loadDockerImages } from '../programs/local-clusters/kind-load.ts';
import { minikubeImage } from '../programs/local-clusters/minikube-image.ts';
import { inMinikube } from '../programs/local-clusters/node-store.ts';
// What it shares with Docker, kind and minikube stays in their script.
import './local-clusters.ts';

/** The commands that name and move images. */
export default {
  dockerImages,
  describeImage,
  pullImage,
  pushImages,
  loadDockerImages,
  minikubeImage,
  inMinikube,
} satisfies Parts['image-commands'];
