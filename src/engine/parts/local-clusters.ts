import type { Parts } from '../kernel/parts.ts';
import { kind } from '../programs/local-clusters/kind.ts';
import { ANSWERS } from '../programs/local-clusters/machines.ts';
import { minikube } from '../programs/local-clusters/minikube.ts';
// What it shares with the terminal stays in that script.
import './terminal.ts';

/** kind and minikube, on the laptop. */
export default { programs: { kind, minikube }, answerers: ANSWERS } satisfies Parts['local-clusters'];
