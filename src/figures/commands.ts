/** What a figure needs to know of a command line. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import { withoutEscapes } from '../runs/steps/typed-commands.ts';
import { TERMINAL } from '../runs/steps/watch.ts';
import { TEXT } from './text.ts';

/** The part `output` shows the first of them. */
export const TERMINALS = [TERMINAL, ...[2, 3, 4, 5, 6].map((number) => `${TERMINAL}-${number}`)];

/** An error as the end of a sentence. */
export function reasonIn(error: string): string {
  if (/The connection to the server .*was refused|Unable to connect to the server|unexpected EOF from/.test(error))
    return TEXT.controls.noApiServer;
  return error
    .trim()
    .replace(/^error( from server( \(\w+\))?)?: |:$/gi, '')
    .replace(/[^.?!]$/, '$&.');
}

/** The name of a pod that a running drain has not been allowed to evict. No object records that, only its output. */
export function podHoldingDrain(cluster: SimulatedCluster): string | undefined {
  for (const id of TERMINALS) {
    if (cluster.terminal(id, Number.MAX_SAFE_INTEGER).waitsFor === 'command') continue;
    const lines = withoutEscapes(cluster.terminal(id).text).trim().split('\n');
    for (const line of lines.slice(lines.findLastIndex((one) => !/evict(ing|ed)/.test(one)) + 1)) {
      const [, name, namespace = ''] = /pods\/"(.+?)" -n "(.+?)" \(will retry.*disruption budget/.exec(line) ?? [];
      const pod = name && cluster.get('Pod', namespace, name);
      if (pod && !pod.metadata.deletionTimestamp && !lines.some((one) => one.includes(`/${name} evicted`))) return name;
    }
  }
  return undefined;
}
