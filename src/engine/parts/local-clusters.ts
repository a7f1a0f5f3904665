import type { Parts } from '../kernel/parts.ts';
import { answerDocker } from '../programs/docker/containers.ts';
import { dockerAtHost } from '../programs/local-clusters/docker-env.ts';
import { kind } from '../programs/local-clusters/kind.ts';
import { ANSWERS } from '../programs/local-clusters/machines.ts';
import { minikube } from '../programs/local-clusters/minikube.ts';
import { answerNodeImages } from '../programs/local-clusters/node-images.ts';
// What it shares with the terminal stays in that script.
import './terminal.ts';

/** Docker, kind and minikube, on the laptop. */
export default {
  programs: { docker: dockerAtHost, kind, minikube },
  answerers: { ...ANSWERS, nodeImages: answerNodeImages, docker: answerDocker },
} satisfies Parts['local-clusters'];
