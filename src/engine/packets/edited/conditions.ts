/** What the rules of iptables and nftables can ask about a packet. */
import type { Match, SeenPacket } from '../../components/kube-proxy/rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';

/** The tool refuses a rule or a command. Each tool has its own way to print that. */
export class RuleError extends Error {
  constructor(
    message: string,
    /** The exit code of iptables. */
    readonly code = 1,
  ) {
    super(message);
  }
}

export const test = (holds: (seen: SeenPacket) => boolean, isNegated = false): Match => ({
  match: 'test',
  holds: (seen) => holds(seen) !== isNegated,
});

const PORT_NAMES = new Map([
  ['ssh', 22],
  ['domain', 53],
  ['http', 80],
  ['https', 443],
]);

/** Undefined for a text that is no port. */
export function portOf(text: string): number | undefined {
  if (/^[a-z]/.test(text) && !PORT_NAMES.has(text)) throw new NotModelled(`the port name ${text}`);
  const port = PORT_NAMES.get(text) ?? (/^\d+$/.test(text) ? Number(text) : undefined);
  return port !== undefined && port <= 65_535 ? port : undefined;
}

/** `range` is a number, or two with a colon or a dash between them. */
export function isInRange(range: string, port: number): boolean {
  const [first, last = first] = range.split(/[:-]/).map(Number);
  return port >= (first as number) && port <= (last as number);
}

/** `state` is in capitals, as iptables writes it. */
export function hasState({ isReply = false, isTranslated }: SeenPacket, state: string): boolean {
  if (state === 'DNAT') return isTranslated;
  return state === (isReply ? 'ESTABLISHED' : 'NEW');
}

/** Whether the device over which the node reaches an address has that name, which may end in a wildcard. */
export function isOverDevice({ host }: SeenPacket, address: string, name: string): boolean {
  const device = host.isLocal(address) ? 'lo' : host.podAt?.(address) ? 'veth' : 'eth0';
  return /[+*]$/.test(name) ? device.startsWith(name.slice(0, -1)) : device === name;
}

export function checkDevice(name: string): void {
  if (/^veth[^+*]/.test(name)) throw new NotModelled('a rule for the device of a single pod');
}
