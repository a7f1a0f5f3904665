import { componentOf, hostOf, type Message } from '../../kernel/types.ts';
import { placed, speakerAt } from '../narrate/speakers.ts';
import { type MessageTypes, whole } from './type.ts';

/** What happens to processes and their connections. */
export const PROCESSES: MessageTypes = {
  timer: { light: whole },
  start: {
    means: ({ to }, who) =>
      componentOf(to) === 'machine' ? { say: 'machine-started', machine: hostOf(to) } : { say: 'process-started', who },
    light: whole,
  },
  terminate: { means: (_, who, whom) => ({ say: 'process-told-to-end', who, whom }) },
  systemctl: {
    means: ({ body: { action, service }, to }) => ({
      say: 'service-switched',
      service,
      host: hostOf(to),
      runs: action !== 'stop',
    }),
  },
  processExited: {
    means: ({ body: { address, exitCode } }, _, whom) => ({
      say: 'process-end-seen',
      who: whom,
      whom: speakerAt(address),
      exitCode,
    }),
  },
  connectionRefused: {
    traffic: 'signal',
    label: () => ({ label: 'connection refused', failed: true }),
    means: (message, _, whom) =>
      isClosed(message)
        ? { say: 'connection-closed', whom }
        : { say: 'reach-failed', who: whom, whom: placed(message.from) },
  },
  connectionLost: {
    traffic: 'signal',
    label: () => ({ label: 'connection lost', failed: true }),
    means: ({ from }, _, whom) => ({ say: 'connection-lost', who: whom, whom: placed(from) }),
  },
};

/** Refused by a process that could be reached: the load balancer's way to say that it has no server. */
export const isClosed = ({ body }: Message): boolean => body.type === 'connectionRefused' && body.reply === true;
