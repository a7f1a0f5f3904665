import type { Packet } from '../../../model/views/packet.ts';
import type { TableName } from '../chains.ts';
import { type FilterHost, type Hook, Passage, type Verdict } from '../filter.ts';
import type { MachineNetwork } from '../machine-network.ts';
import { type BaseChain, type CompiledRules, compile } from './compile.ts';
import { currentRules } from './current.ts';

export const editedPassage = (machine: MachineNetwork, packet: Packet): Passage =>
  new EditedPassage(machine, compile(currentRules(machine), machine.state?.packetFilter ?? null), packet);

/**
 * The first packet of a connection in rules that somebody has edited. A hook can have any number of chains there, and a
 * rule can stop the reply, so that is tried as well.
 */
export class EditedPassage extends Passage {
  isReply = false;

  constructor(
    host: FilterHost,
    private readonly rules: CompiledRules,
    packet: Packet,
  ) {
    super(host, null, packet, rules);
  }

  /** The caller goes through four stages, and names each after the chain that an unedited node has there. */
  override through(table: TableName, hook: Hook): Verdict {
    if (hook.endsWith('-PRE-DNAT')) return this.atHook(hook.replace('-PRE-DNAT', ''));
    if (table === 'filter') return this.afterRouting(hook === 'OUTPUT');
    return hook === 'POSTROUTING' ? this.atHook(hook, ({ isNat }) => isNat) : 'ACCEPT';
  }

  /** Whether the packet and its reply get through. `isOwn`: a process of the machine sends it. */
  passes(isOwn: boolean): boolean {
    return this.atHook(isOwn ? 'OUTPUT' : 'PREROUTING') === 'ACCEPT' && this.afterRouting(isOwn) === 'ACCEPT';
  }

  private afterRouting(isOwn: boolean): Verdict {
    const isForMachine = this.host.isLocal(this.packet.destination);
    const leaving = isOwn ? ['POSTROUTING'] : ['FORWARD', 'POSTROUTING'];
    for (const hook of isForMachine ? ['INPUT'] : leaving) {
      const verdict = this.atHook(hook, ({ isNat }) => !isNat);
      if (verdict !== 'ACCEPT') return verdict;
    }
    return this.isReply || this.isAnswered(isForMachine) ? 'ACCEPT' : 'DROP';
  }

  private isAnswered(isFromMachine: boolean): boolean {
    const { protocol, source, sourcePort, destination, port } = this.packet;
    const packet = { protocol, source: destination, sourcePort: port, destination: source, port: sourcePort };
    const reply = new EditedPassage(this.host, this.rules, packet);
    reply.isReply = true;
    reply.isTranslated = this.isTranslated;
    if (reply.passes(isFromMachine)) return true;
    this.matches.push(...reply.matches);
    this.counted.push(...reply.counted.slice(-1));
    return false;
  }

  /** Each chain of the hook can stop the packet. Only the first that translates its address counts. */
  private atHook(hook: string, isWanted: (base: BaseChain) => boolean = () => true): Verdict {
    for (const base of this.rules.bases) {
      if (base.hook !== hook || !isWanted(base)) continue;
      const isSettled = hook === 'POSTROUTING' ? this.isMasqueraded : this.isTranslated;
      if (base.isNat && (this.isReply || isSettled)) continue;
      const verdict = this.follow(base.chain) ?? (base.policy === undefined ? 'ACCEPT' : this.follow(base.policy));
      if (verdict === 'DROP' || verdict === 'REJECT') return verdict;
    }
    return 'ACCEPT';
  }
}
