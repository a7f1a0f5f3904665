import type { Parts } from '../kernel/parts.ts';
import { helm, helmCompletions } from '../programs/helm/index.ts';
// What it shares with the terminal stays in that script.
import './terminal.ts';

/** Helm, on the laptop and the nodes. */
export default { programs: { helm }, completions: helmCompletions } satisfies Parts['helm'];
