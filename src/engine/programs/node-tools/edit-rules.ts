/** What iptables and nft have in common. */
import { storeRules } from '../../nodes/keep-rules.ts';
import { unaffectedConnections } from '../../nodes/rule-cuts.ts';
import type { EditedRules } from '../../os/network/edited-rules.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { read } from '../../os/shell/tools/io.ts';
import { copyOf, currentRules } from '../../packets/edited/current.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { NodeIo } from './tool.ts';

/** Lets a tool work on a copy of the node's rules. Unless it throws or only tries, the node gets what it has changed. */
export function withRules<T>(io: NodeIo, work: (rules: EditedRules) => T, isTrial = false): T {
  const { kernel, hostname } = io.world;
  const before = currentRules(networkOf(kernel, hostname));
  const rules = copyOf(before);
  const result = work(rules);
  if (isTrial || JSON.stringify(rules) === JSON.stringify(before)) return result;
  const known = unaffectedConnections(kernel, hostname, before);
  for (const what of unaffectedConnections(kernel, hostname, rules))
    if (!known.includes(what))
      io.err(`${OWN_PREFIX}these rules would also stop ${what}, but have no effect on them here`);
  storeRules(kernel, hostname, rules);
  return result;
}

/** How many connections have matched each rule, by its line. */
export const countersOf = ({ world }: NodeIo) => networkOf(world.kernel, world.hostname).state?.counters;

/** A file of the node, or what was piped into the tool. */
export function textOf(io: NodeIo, path = '-'): string {
  if (path !== '-' && path !== '/dev/stdin') return read(io, path);
  const { query } = io.world.request.body;
  return (query.kind === 'tool' && query.input) || '';
}
