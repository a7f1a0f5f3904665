import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Change, Kept, MessageFact } from '../../../words/facts.ts';
import type {
  EtcdEvent,
  EtcdWatchResponse,
  Operation,
  RaftMessage,
  TxnRequest,
} from '../../components/etcd/messages.ts';
import { placed } from '../narrate/speakers.ts';
import { calls } from './call.ts';
import { always, keyOf, type MessageTypes, MOST_NAMED, nameOf } from './type.ts';

/** Between etcd and its clients, and among its members. */
export const ETCD: MessageTypes = {
  ...calls(['leaseGrant', 'compact', 'watch', 'memberAdd', 'memberPromote', 'memberRemove', 'moveLeader']),
  txn: {
    traffic: 'etcd',
    label({ body }) {
      const [operation] = operationsOf(body);
      const label = operation ? `Txn ${operation.op} ${operation.key}` : 'Txn';
      return operation?.op === 'put' ? { label, objects: [keyOf(operation.value)] } : label;
    },
    means: ({ body }) => stored(body),
    light(body) {
      const { type, requestId, reply } = body;
      const named = operationsOf(body).map((one) =>
        one.op === 'put' ? { op: 'put', key: one.key, value: nameOf(one.value) } : one,
      );
      return { type, requestId, reply, light: true, success: named };
    },
    carries: always,
  },
  txnResponse: {
    traffic: 'etcd',
    label: ({ body }) => (body.succeeded ? 'committed' : 'compare failed'),
    means: ({ body }) => ({ say: body.succeeded ? 'stored' : 'not-stored' }),
    light: ({ type, requestId, reply, succeeded, revision }) => ({
      type,
      requestId,
      reply,
      light: true,
      succeeded,
      revision,
    }),
  },
  range: {
    traffic: 'etcd',
    label: ({ body }) => `Range ${body.key}`,
    means: ({ body }) => ({ say: 'key-read', key: body.key }),
  },
  rangeResponse: { means: () => ({ say: 'key-answered' }) },
  watchResponse: {
    traffic: 'etcd',
    label: ({ body: { events, revision } }) => ({
      label: `watch rev ${revision}`,
      objects: events.slice(0, MOST_NAMED).map(({ kv }) => keyOf(kv.value)),
    }),
    means: ({ body }) => changed(body),
    light({ type, requestId, reply, revision, events }) {
      const few = events.slice(0, MOST_NAMED).map((event) => ({
        type: event.type,
        kv: { key: event.kv.key, value: nameOf(event.kv.value) },
        prev: event.prev && {},
      }));
      return { type, requestId, reply, light: true, revision, events: few };
    },
  },
  alarm: { traffic: 'etcd', label: () => 'Alarm disarm' },
  alarmResponse: { traffic: 'etcd', label: () => 'disarmed' },
  etcdError: {
    traffic: 'etcd',
    label: ({ body }) => ({ label: body.error, failed: true }),
    means: ({ body }, who) => ({ say: 'etcd-refuses', who, error: body.error }),
  },
  raft: {
    traffic: 'etcd',
    label: ({ body }) => raftLabel(body),
    means({ body: { kind, entries, reject }, from, to }) {
      const more = { kind, entries: entries?.length ?? 0, isRefusal: reject === true };
      return { say: 'raft-said', who: placed(from), whom: placed(to), ...more };
    },
    carries: always,
  },
  hello: { means: ({ from, to }) => ({ say: 'greeted', who: placed(from), whom: placed(to) }) },
};

/** What etcd's members say to each other, in the words of the Raft paper. */
function raftLabel({ kind, term, entries, reject, index, proposals }: RaftMessage): string {
  switch (kind) {
    case 'append':
      return entries?.length ? `AppendEntries ${entries.length}` : 'AppendEntries (commit)';
    case 'appendResponse':
      return reject ? `rejected at ${index}` : `has up to ${index}`;
    case 'preVote':
      return `PreVote term ${term}`;
    case 'vote':
      return `RequestVote term ${term}`;
    case 'preVoteResponse':
    case 'voteResponse':
      return `${reject ? 'no' : 'yes'}, term ${term}`;
    case 'heartbeat':
      return 'Heartbeat';
    case 'heartbeatResponse':
      return 'Heartbeat ok';
    case 'snapshot':
      return 'InstallSnapshot';
    case 'timeoutNow':
      return 'TimeoutNow';
    case 'propose':
      return `Propose ${proposals?.length ?? 0}`;
    case 'readIndex':
      return 'ReadIndex';
    case 'readIndexResponse':
      return `ReadIndex ${index}`;
  }
}

function stored(request: TxnRequest): MessageFact {
  const success = operationsOf(request);
  const [first] = success;
  if (first === undefined) return { say: 'revision-compared' };
  const isDeletion = success.every(({ op }) => op === 'delete');
  return { say: 'storing-wanted', what: keptBy(first), isDeletion, more: success.length - 1 };
}

const operationsOf = ({ success, deferred }: TxnRequest): readonly Operation[] =>
  deferred ? [...success, ...deferred.events.map(({ key, value }): Operation => ({ op: 'put', key, value }))] : success;

const keptBy = (operation: Operation): Kept =>
  keptAs(operation.key, operation.op === 'put' ? operation.value : undefined);

const keptAs = (key: string, value: KubernetesObject | undefined): Kept =>
  value?.kind === undefined ? { key } : { kind: value.kind, name: value.metadata.name };

function changed({ events }: EtcdWatchResponse): MessageFact {
  const [first] = events;
  if (first === undefined) return { say: 'revision-told' };
  return { say: 'committed', ...changeIn(first), more: events.length - 1 };
}

function changeIn({ type, kv, prev }: EtcdEvent): { what: Kept; change: Change } {
  return {
    what: keptAs(kv.key, kv.value),
    change: type === 'delete' ? 'gone' : prev === undefined ? 'new' : 'changed',
  };
}
