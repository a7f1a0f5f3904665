import { cancel } from '../../kernel/types.ts';
import type { PortReply } from './program.ts';
import type { Laptop, Process } from './state.ts';
import { type LaptopStep, PROCESS_TIMER } from './step.ts';

/** Not a real port: `minikube tunnel` has it while it runs, and answers with a `TunnelRoute`. */
export const TUNNEL_PORT = -1;

export interface TunnelRoute {
  readonly node: string;
  /** Where the ports of 127.0.0.1 lead. */
  readonly addresses: Readonly<Record<number, string>>;
}

/** The process that listens on a port of the laptop, or of a node. */
export function listenerAt(laptop: Laptop, host: string | undefined, port: number): [string, Process] | undefined {
  return [...laptop.processes.entries()].find(([, one]) => one.host === host && one.ports?.includes(port));
}

/** The note with the TCP ports of the laptop that lead to the containers of `docker run`. */
export const PUBLISHED_PORTS = 'docker/ports';

export const publishedPorts = ({ notes }: Pick<Laptop, 'notes'>): readonly number[] =>
  (notes.get(PUBLISHED_PORTS)?.value ?? []) as readonly number[];

/** Answers a process that has dialled, if it still waits. */
export function respond({ laptop, tasks, effects }: LaptopStep, to: string, reply: PortReply): void {
  const isAnswered = tasks.some((task) => !('shell' in task) && task.process === to);
  if (laptop.processes.get(to)?.ask?.ask !== 'dial' || isAnswered) return;
  tasks.push({ process: to, reply });
  effects.push(cancel(PROCESS_TIMER + to));
}

/** A process is over: whoever waits at its ports gets no answer. */
export function hangUp(step: LaptopStep, id: string): void {
  const { ports = [], host } = step.laptop.processes.get(id) ?? {};
  for (const [other, { ask, host: from }] of step.laptop.processes.entries())
    if (ask?.ask === 'dial' && from === host && ports.includes(ask.port)) respond(step, other, { failure: 'empty' });
}
