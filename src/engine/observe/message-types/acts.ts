import type { BodyOf } from '../../kernel/types.ts';
import { always, type MessageType, type MessageTypes, whole } from './type.ts';

const TOOLS = { http: 'curl', lookup: 'nslookup', ping: 'ping' };

/** What the user does. */
export const ACTS: MessageTypes = {
  apply: command('kubectl apply'),
  raw: command('kubectl'),
  etcdctl: {
    means: ({ body }) => ({ say: 'etcdctl-given', call: body.request.type }),
    light: whole,
    carries: always,
  },
  machineRequest: {
    traffic: 'user',
    label: ({ body: { query } }) =>
      query.kind === 'tool'
        ? query.argv.join(' ')
        : query.kind === 'network'
          ? TOOLS[query.question.for]
          : query.kind === 'find'
            ? 'ssh'
            : query.kind,
    light: whole,
  },
  dockerRequest: { traffic: 'user', label: () => 'docker', light: whole },
  filesChanged: { traffic: 'user', label: ({ body }) => `write ${body.paths[0]?.replace(/.*\//, '')}`, light: whole },
  saved: { traffic: 'user', label: ({ body }) => `write ${body.file.path.replace(/.*\//, '')}` },
  machineResponse: { traffic: 'user', label: () => 'output' },
  plan: intervention('plan'),
  fault: intervention('fault'),
  heal: intervention('heal'),
  usersAsk: intervention('users ask'),
  usersStop: intervention('users stop'),
};

function command(label: string): MessageType<BodyOf<'apply' | 'raw'>> {
  return {
    traffic: 'user',
    label: () => label,
    means: ({ body }) => ({ say: 'command-given', command: String(body.text) }),
    carries: always,
  };
}

function intervention(label: string): MessageType {
  return { traffic: 'user', label: () => label, light: whole };
}
