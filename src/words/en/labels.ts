import type { Call, Change, Kept, MessageFacts, RaftKind, ReplyOutcome } from '../facts.ts';
import type { Words } from '../language.ts';
import { CLOUD_LABELS } from './cloud.ts';

/** What somebody says or asks with a message, in at most a handful of words: no sentence, and no name of the code. */
export const LABELS: Words<MessageFacts> = {
  ...CLOUD_LABELS,
  'command-given': ({ command }) => command,
  'etcdctl-given': ({ call }) => ASKED[call],

  'request-passed-on': ({ request }) => (LABELS[request.say] as (values: object) => string)(request),
  'answer-passed-on': ({ status }) => statusLabel(status),
  'path-wanted': ({ path }) => (/^\/(health|live|ready)z/.test(path) ? 'how are you?' : path),
  'binding-wanted': ({ pod, node }) => (node === undefined ? `a node for ${pod}` : `${pod} goes to ${node}`),
  'object-wanted': (wish) => {
    const { who, verb, kind, resource, name = kind, subresource } = wish;
    if (kind === 'Event') return 'notes what happened';
    // Leases are renewed to say that one is there.
    if (kind === 'Lease' && (verb === 'replace' || verb === 'change')) return 'still here';
    switch (verb) {
      case 'watch':
        return `watches ${resource}`;
      case 'list':
        return `which ${resource} are there?`;
      case 'read':
        return who === 'kubectl' ? `is ${name} there already?` : `how is ${name}?`;
      case 'create':
        return created(wish);
      case 'delete':
        return `delete ${name}`;
      default:
        return subresource === 'status' ? `status of ${name}` : `change ${name}`;
    }
  },
  answered: ({ status }) => statusLabel(status),
  'watch-continues': () => 'nothing new',
  'change-told': ({ kind, name, change, more }) => `${thing(kind, name)} ${CHANGES[change]}${andMore(more)}`,
  'watch-closed': () => 'ends a watch',
  'watch-stopped': () => 'ends its watch',

  'revision-compared': () => 'is it still the same?',
  'storing-wanted': ({ what, isDeletion, more }) => `${isDeletion ? 'delete' : 'store'} ${kept(what)}${andMore(more)}`,
  stored: () => 'stored',
  'not-stored': () => 'somebody was quicker',
  'key-read': ({ key }) => `how is ${lastPart(key)}?`,
  'key-answered': () => 'here it is',
  'etcd-refuses': ({ error }) => error,
  'revision-told': () => 'nothing new',
  committed: ({ what, change, more }) => `${kept(what)} ${CHANGES[change]}${andMore(more)}`,
  'raft-said': ({ kind, entries, isRefusal }) => {
    if (isRefusal) return kind === 'appendResponse' ? 'entries are missing' : 'votes no';
    if (kind === 'append' && entries > 0) return entries === 1 ? 'an entry to write' : `${entries} entries to write`;
    return RAFT[kind];
  },
  greeted: () => 'is there',

  'machine-started': () => 'on',
  'process-started': () => 'start',
  'process-told-to-end': () => 'end',
  'process-end-seen': () => 'has ended',
  'service-switched': ({ service, runs }) => `${runs ? 'start' : 'stop'} ${service}`,
  'container-told': () => 'news of a container',
  'image-progress': () => 'some more of the image',
  'disk-measured': () => 'disk usage',
  'memory-short': () => 'memory is short',
  'reach-failed': () => 'nobody answers',
  'connection-lost': () => 'connection lost',
  'connection-closed': () => 'no API server answers',

  called: ({ call, of }) => (call === 'pullImage' && of !== undefined ? `fetch ${of}` : ASKED[call]),
  'call-answered': ({ call, error, isYes }) => {
    if (error !== undefined) return 'it failed';
    return isYes === undefined ? (DONE[call] ?? 'done') : isYes ? 'yes' : 'no';
  },
  replied: ({ outcome, address }) => address ?? OUTCOMES[outcome],
  'message-sent': () => 'a message',
};

/** `3 pods for web-55f6b`, `new Service web`. */
function created({ kind, name, owner, count = 1 }: MessageFacts['object-wanted']): string {
  const what = spelled(kind);
  const some = count > 1 ? `${count} ${what}s` : `${/^[AEIO]/.test(what) ? 'an' : 'a'} ${what}`;
  if (owner !== undefined) return `${some} for ${owner}`;
  return name === undefined || count > 1 ? some : `new ${what} ${name}`;
}

function statusLabel(status: number): string {
  if (status === 201) return 'created';
  return status < 400 ? 'done' : (REFUSALS[status] ?? 'it failed');
}

const REFUSALS: Readonly<Record<number, string>> = {
  401: 'not known',
  403: 'not allowed',
  404: 'not there',
  409: 'somebody was quicker',
  410: 'too long ago',
  422: 'not valid',
  429: 'too many at once',
};

const CHANGES: Readonly<Record<Change, string>> = { new: 'is new', changed: 'has changed', gone: 'is gone' };

const andMore = (more: number): string => (more > 0 ? ` +${more}` : '');

/** Everyday things are no names. */
const spelled = (kind: string): string => (kind === 'Pod' ? 'pod' : kind);

/** `pod web-1`, `Service web`. Nodes are known by name; the names of Events say nothing. */
function thing(kind: string, name: string): string {
  if (kind === 'Event') return 'a note';
  return kind === 'Node' ? name : `${spelled(kind)} ${name}`;
}

/** Of a key the end: `web`. */
const lastPart = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

const kept = (what: Kept): string => ('key' in what ? lastPart(what.key) : thing(what.kind, what.name));

const RAFT: Readonly<Record<RaftKind, string>> = {
  append: 'committed',
  appendResponse: 'written',
  preVote: 'would you vote for me?',
  preVoteResponse: 'yes',
  vote: 'asks for a vote',
  voteResponse: 'votes yes',
  heartbeat: 'still leads',
  heartbeatResponse: 'heard',
  snapshot: 'all data',
  timeoutNow: 'take over',
  propose: 'to be written',
  readIndex: 'what is newest?',
  readIndexResponse: 'the newest',
};

const ASKED: Readonly<Record<Call, string>> = {
  runPodSandbox: 'asks for a sandbox',
  podSandboxStatus: 'how is the sandbox?',
  stopPodSandbox: 'stop the sandbox',
  removePodSandbox: 'remove the sandbox',
  imageStatus: 'is the image there?',
  pullImage: 'fetch the image',
  createContainer: 'create a container',
  startContainer: 'start the container',
  stopContainer: 'stop the container',
  removeContainer: 'remove the container',
  listPods: 'which pods do you have?',
  getContainerEvents: 'watches containers',
  runtimeStatus: 'how are you?',
  listUsage: 'how busy are pods?',
  listPodStats: 'how much do pods use?',
  execSync: 'run a command',
  networkProbe: 'does it answer?',
  readLogs: 'what does the log say?',
  mountDisk: 'mount this disk',
  unmountDisk: 'unmount this disk',
  readDisk: 'read this disk',
  writeDisk: 'write this to the disk',
  writeVolume: 'write these files',
  cniAdd: 'asks for an address',
  cniDel: 'gives an address back',
  cniConfig: 'how pods connect',
  replaceRoutes: 'ways to the other pods',
  connect: 'a request',
  iptablesRestore: 'new rules',
  leaseGrant: 'asks for a lease',
  compact: 'forget what is old',
  watch: 'watches every change',
  memberAdd: 'a new member',
  memberPromote: 'a vote for a member',
  memberRemove: 'a member leaves',
  moveLeader: 'another leader',
};

const DONE: Readonly<Partial<Record<Call, string>>> = {
  runPodSandbox: 'the sandbox is ready',
  pullImage: 'the image is here',
  createContainer: 'created',
  startContainer: 'started',
  stopContainer: 'stopped',
  cniAdd: 'connected',
};

const OUTCOMES: Readonly<Record<ReplyOutcome, string>> = {
  done: 'done',
  refused: 'refused',
  'no-name': 'nobody has this name',
  'no-answer': 'no answer',
};
