import type { Setback } from '../../lessons/results.ts';

/** What the runner says. */
export const TEXT = {
  noCluster: 'there is no cluster',
  setback: (stop: string, line: number | undefined, { why, what, found }: Setback) => {
    const where = `The stop “${stop}”${line === undefined ? '' : ` (line ${line})`}`;
    if (why === 'refused') return `${where} asks for something that the cluster refuses: ${what}`;
    if (why === 'not-found') return `${where} finds nothing in the cluster to call ${what}.`;
    if (found === undefined) return `${where} has a command that never ends: ${what}`;
    return `${where} waits for something that does not happen within 15 minutes of the cluster’s time: ${what}. The count ends at ${found}.`;
  },
} as const;
