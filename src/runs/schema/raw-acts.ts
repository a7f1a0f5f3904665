/** What may stand under `act:`, and what an author writes instead. */
import type { Act } from '../../model/protocol/act.ts';
import { FAULT, USERS } from './actions.ts';
import { choice, either, type Fields, list, map, type Schema } from './forms.ts';

interface RawAct {
  readonly schema: Schema;
  /** An action that does the same. Those without one carry what a browser or a real client has sent. */
  readonly short?: string;
}

const TEXT: Schema = { type: 'string' };
const VARIABLE: Schema = { type: 'string', pattern: '^\\$\\w+$', examples: ['$value'] };
const NUMBER = either('A number.', { type: 'number' }, VARIABLE);
const FLAG = either('True or false.', { type: 'boolean' }, VARIABLE);
const ANY_MAP: Schema = { type: 'object' };

/** Acts may gain fields, so unknown ones are allowed. */
const having = (required: Fields, optional: Fields = {}): Schema => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
});

const REF = having({ kind: TEXT, name: TEXT }, { namespace: TEXT, apiVersion: TEXT });

export const RAW_ACTS: Readonly<Record<Act['act'], RawAct>> = {
  apply: { schema: having({ text: TEXT }, { namespace: TEXT, title: TEXT }), short: 'apply: web.yaml' },
  delete: { schema: having({ ref: REF }, { gracePeriodSeconds: NUMBER }), short: 'kubectl delete pod db-0' },
  scale: { schema: having({ ref: REF, replicas: NUMBER }), short: 'kubectl scale deployment web --replicas=3' },
  patch: {
    schema: having(
      { ref: REF, type: TEXT, patch: either('The patch.', ANY_MAP, list('Its operations.', ANY_MAP, 0)) },
      { line: TEXT },
    ),
    short: `kubectl patch deployment web -p '{"spec":{"paused":true}}'`,
  },
  evict: { schema: having({ ref: REF }), short: 'evict: db-0' },
  cordon: { schema: having({ node: TEXT }, { unschedulable: FLAG }), short: 'kubectl cordon kind-worker' },
  drain: {
    schema: having({ node: TEXT, pods: list('The pods to evict.', REF, 0, 1_000) }),
    short: 'kubectl drain kind-worker --ignore-daemonsets',
  },
  etcd: {
    schema: having({
      command: having({ do: choice('The change.', ['add', 'promote', 'remove', 'lead']) }, { member: TEXT }),
    }),
    short: 'etcd: add',
  },
  machine: {
    schema: having({ command: having({ do: choice('The change.', ['add', 'addBare', 'remove']) }, { name: TEXT }) }),
    short: 'add-node',
  },
  type: { schema: having({ terminal: TEXT, text: TEXT }, { size: ANY_MAP }), short: 'kubectl get pods' },
  copyFiles: {
    schema: having({ terminal: TEXT, files: map('The text of each file.', TEXT) }),
    short: 'write: { notes.txt: Hello }',
  },
  saveFile: { schema: having({ path: TEXT, text: TEXT }, { from: TEXT }), short: 'write: { notes.txt: Hello }' },
  inject: { schema: having({ fault: FAULT }), short: 'break: node-power-off kind-worker' },
  heal: { schema: having({}, { id: TEXT }), short: 'heal: all' },
  ask: { schema: having({ users: { ...USERS, additionalProperties: true } }), short: 'users: { to: web }' },
  stopAsking: { schema: having({}, { name: TEXT }), short: 'users: stop' },
  download: { schema: having({ terminal: TEXT, status: NUMBER, text: TEXT }) },
  leaveEditor: { schema: having({ terminal: TEXT }, { text: TEXT }) },
  request: { schema: having({ request: having({ method: TEXT, path: TEXT }) }) },
  stream: { schema: having({ call: NUMBER }, { text: TEXT }) },
  allowWebhooks: { schema: having({}) },
  answerWebhook: { schema: having({ answer: having({ server: TEXT, text: TEXT }) }) },
};
