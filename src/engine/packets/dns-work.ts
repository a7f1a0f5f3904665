/** What a look-up costs the replica of CoreDNS that gets it. The figures are assumptions of the right order. */
import type { Packet } from '../../model/views/packet.ts';
import type { LookUp } from '../../model/views/users.ts';
import type { CoreDnsState } from '../components/coredns/state.ts';
import { containersAt } from '../components/runtime/network.ts';
import { listenerOf } from '../components/runtime/processes.ts';
import { takeWork, turnedAwayBy } from '../components/runtime/work/take.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { networkOf } from './machine-network.ts';
import { askNameServer, type Question } from './name-server.ts';
import { afterWork } from './servers.ts';
import { resumeProbesOn } from './steady-probes.ts';

const QUERY_CPU_MS = 0.1;
/** In addition, when the answer is not in its cache and it asks another server. */
const FORWARD_CPU_MS = 0.3;
/** After a wait of this length, the health summary says that DNS is overloaded. */
const LATE_MS = 1_000;

export interface Asked {
  /** Absent if the replica has no room for the query, and drops it. */
  readonly answer?: LookUp;
  /** How long a query waits there. */
  readonly waitMs: number;
}

/** Undefined if no name server runs there. `isForAddress`: a program wants to connect, so it asks for A and AAAA. */
export function askReplica(
  kernel: Kernel,
  machine: string,
  question: Question,
  arrived: Packet,
  isForAddress: boolean,
): Asked | undefined {
  const { now } = kernel;
  const { runtime } = networkOf(kernel, machine);
  const row = runtime && listenerOf(containersAt(runtime, arrived.destination) ?? [], arrived.port, now);
  if (runtime && row && turnedAwayBy(runtime, row, now)) {
    noteLate(kernel, machine);
    return { waitMs: 0 };
  }
  const asksAAAA = isForAddress && !question.options?.skipsAAAA;
  const answer = askNameServer(kernel, machine, question, arrived, asksAAAA);
  if (!answer || !runtime || !row) return answer && { answer, waitMs: 0 };
  const cpuMs = (asksAAAA ? 2 : 1) * (answer.queries * QUERY_CPU_MS + (answer.isForwarded ? FORWARD_CPU_MS : 0));
  const { waitMs } = takeWork(runtime, row, { cpuMs }, now);
  afterWork(kernel, machine);
  if (waitMs > 0) resumeProbesOn(kernel, machine, row.podUid);
  if (waitMs * answer.queries >= LATE_MS) noteLate(kernel, machine);
  return { answer, waitMs };
}

function noteLate(kernel: Kernel, machine: string): void {
  const address = `coredns@${machine}`;
  const state = kernel.state<CoreDnsState>(address);
  if (state !== undefined && kernel.now - (state.lateAt ?? -LATE_MS) >= LATE_MS)
    kernel.update<CoreDnsState>(address, (draft) => void Object.assign(draft, { lateAt: kernel.now }));
}
