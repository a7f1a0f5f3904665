import type { Call, Change, Kept, MessageFacts, OwnFacts, Timer } from '../facts.ts';
import type { Words } from '../language.ts';
import { CLOUD_MESSAGES } from './cloud.ts';
import { The, the } from './speakers.ts';

export const MESSAGES: Words<MessageFacts> = {
  ...CLOUD_MESSAGES,
  'command-given': ({ command }) => `You: ${command}`,
  'etcdctl-given': ({ call }) => `You have etcdctl ${CALLS[call]}.`,

  'request-passed-on': () => 'The load balancer passes the request on to an API server.',
  'answer-passed-on': ({ whom, status }) => `The load balancer passes the answer on to ${the(whom)} (${status}).`,
  'path-wanted': ({ who, path }) => `${The(who)} asks the API server for ${path}.`,
  'binding-wanted': ({ who, pod }) => `${The(who)} asks the API server to bind pod ${pod} to a node.`,
  'object-wanted': ({ who, verb, kind, resource, name, subresource }) => {
    const one = `${subresource ? `the ${subresource} of ` : ''}${kind} ${name}`;
    const what = name ? one : verb === 'create' ? `a ${kind}` : resource;
    return `${The(who)} asks the API server to ${verb} ${what}.`;
  },
  answered: ({ who, whom, status, message }) =>
    status < 400
      ? `${The(who)} answers ${the(whom)}: ${status === 201 ? 'created' : 'done'} (${status}).`
      : `${The(who)} answers ${the(whom)} with ${status}${message ? `: ${message.replace(/\.$/, '')}` : ''}.`,
  'watch-continues': ({ who, whom }) => `${The(who)} tells ${the(whom)} how far its watch is.`,
  'change-told': ({ who, whom, kind, name, change, more }) =>
    `${The(who)} tells ${the(whom)} that ${kind} ${name} ${CHANGES[change]}${andOf(more)}.`,
  'watch-closed': ({ who, whom }) => `${The(who)} ends a watch of ${the(whom)}, as it does now and then.`,
  'watch-stopped': ({ who, whom }) => `${The(who)} ends a watch at ${the(whom)}.`,

  'revision-compared': () => 'The API server compares with what etcd has.',
  'storing-wanted': ({ what, isDeletion, more }) =>
    `The API server asks etcd to ${isDeletion ? 'delete' : 'store'} ${kept(what)}${more > 0 ? ` and ${more} more` : ''}.`,
  stored: () => 'etcd answers that it is stored.',
  'not-stored': () => 'etcd answers that somebody else was quicker: nothing is stored.',
  'key-read': ({ key }) => `The API server reads ${key} from etcd.`,
  'key-answered': () => 'etcd answers with what it has.',
  'etcd-refuses': ({ who, error }) => `${The(who)} answers: ${error}.`,
  'revision-told': () => 'etcd tells the API server how far its watch is.',
  committed: ({ what, change, more }) =>
    `etcd has committed and tells the API server: ${kept(what)} ${CHANGES[change]}${andOf(more)}.`,
  'raft-said': ({ who, whom }) => `${The(who)} sends ${the(whom)} a message of the Raft protocol.`,
  greeted: ({ who, whom }) => `${The(who)} tells ${the(whom)} that it is there.`,

  'machine-started': ({ machine }) => `${machine} is switched on.`,
  'process-started': ({ who }) => `${The(who)} starts.`,
  'process-told-to-end': ({ who, whom }) => `${The(who)} tells ${the(whom)} to end (SIGTERM).`,
  'process-end-seen': ({ who, whom, exitCode }) => `${The(who)} sees ${the(whom)} end with exit code ${exitCode}.`,
  'service-switched': ({ service, host, runs }) =>
    `The service ${service} on ${host} is ${runs ? 'started' : 'stopped'}.`,
  'container-told': ({ who }) => `${The(who)} tells the kubelet that a container has started or ended.`,
  'image-progress': ({ who }) => `${The(who)} has pulled some more of the image.`,
  'disk-measured': ({ who }) => `${The(who)} tells the kubelet how much a pod has written.`,
  'memory-short': ({ who }) => `${The(who)} tells the kubelet that memory is short.`,
  'reach-failed': ({ who, whom }) => `${The(who)} cannot reach ${the(whom)}.`,
  'connection-lost': ({ who, whom }) => `${The(who)} has lost its connection to ${the(whom)}.`,
  'connection-closed': ({ whom }) =>
    `The load balancer finds no API server for ${the(whom)} and closes the connection.`,

  called: ({ who, whom, call, of }) =>
    `${The(who)} asks ${the(whom)} to ${CALLS[call]}${of === undefined ? '' : ` (${of})`}.`,
  'call-answered': ({ who, call, error }) =>
    `${The(who)} answers: ${error === undefined ? 'done' : `it could not ${CALLS[call]} (${error})`}.`,
  replied: ({ who, whom }) => `${The(who)} answers ${the(whom)}.`,
  'message-sent': ({ who, whom, type }) => `${The(who)} sends ${the(whom)} a message (${type}).`,
};

export const OWN: Words<OwnFacts> = {
  command: ({ command }) => command,
  'turn-awaited': () => 'waits for its turn',
  'timer-awaited': ({ key }) => `waits: ${key}`,
  'work-continues': ({ who }) => `${The(who)} goes on with what it had begun.`,
  'timer-rang': ({ who, timer }) =>
    `${The(who)} ${timer === undefined ? 'does what it had planned for now' : TIMERS[timer]}.`,
  'key-due': ({ who, key }) => `${The(who)} looks at ${key} again, as it had planned.`,
  'controller-due': ({ who }) => `${The(who)} looks around, as it had planned.`,
  'model-failed': ({ who }) => `${The(who)} failed and starts again: a mistake of this model, not yours.`,
};

const CHANGES: Readonly<Record<Change, string>> = { new: 'is new', changed: 'has changed', gone: 'is gone' };

const kept = (what: Kept): string => ('key' in what ? what.key : `${what.kind} ${what.name}`);

const andOf = (more: number): string => (more > 0 ? `, and of ${more} more` : '');

/** What a call asks for. */
const CALLS: Readonly<Record<Call, string>> = {
  runPodSandbox: 'make a sandbox for the pod',
  podSandboxStatus: 'say how the sandbox and its containers are',
  stopPodSandbox: 'stop the sandbox',
  removePodSandbox: 'remove the sandbox',
  imageStatus: 'say whether the image is there',
  pullImage: 'pull the image',
  createContainer: 'create a container',
  startContainer: 'start a container',
  stopContainer: 'stop a container',
  removeContainer: 'remove a container',
  listPods: 'list the pods that it has',
  getContainerEvents: 'tell of every container that starts or ends',
  runtimeStatus: 'say how it is',
  listUsage: 'say how much CPU and memory each container uses',
  listPodStats: 'say how much the pods use',
  execSync: 'run a command in a container',
  networkProbe: 'probe the container over the network',
  readLogs: 'read a log',
  mountDisk: 'mount a disk',
  unmountDisk: 'unmount a disk',
  readDisk: 'read a disk',
  writeDisk: 'write to a disk',
  writeVolume: 'write a volume',
  cniAdd: 'connect the sandbox to the pod network',
  cniDel: 'disconnect the sandbox from the pod network',
  cniConfig: 'take over the configuration of the pod network',
  replaceRoutes: 'take over the ways to the pods of other nodes',
  connect: 'open a connection',
  iptablesRestore: 'load rules into the packet filter',
  leaseGrant: 'grant a lease',
  compact: 'forget old revisions',
  watch: 'tell of every change from now on',
  memberAdd: 'add a member',
  memberPromote: 'make a learner a voter',
  memberRemove: 'remove a member',
  moveLeader: 'hand the leadership over',
};

/** What a process does when the timer rings. */
const TIMERS: Readonly<Record<Timer, string>> = {
  'client/timeouts': 'looks for requests that were never answered',
  'informer/': 'tries again to list and watch what it lost sight of',
  'election/': 'renews its leader lease, or tries to get it',
  'probe/': 'probes a container, as its period says',
  'operation/': 'has finished working on a request',
  backends: 'checks the health of the nodes behind its load balancers',
  retry: 'tries again what had failed',
  relist: 'looks at its containers again',
  'status-batch': 'sends the states of pods that have changed',
  'pre-stop/': 'sees that the preStop hook is over',
  'post-start/': 'sees that the postStart hook is over',
  'deadline/': 'finds that a pod has run for as long as it may',
  'mount/': 'has mounted the volumes',
  'volume/': 'looks at the volumes of a pod again',
  register: 'registers its node',
  'node-': 'reports how its node is',
  runtime: 'asks how the container runtime is',
  lease: 'renews a lease, or lets it expire',
  eviction: 'looks whether memory is short',
  'pull/': 'has pulled some more of an image',
  'run/': 'runs the command of a container',
  'end/': 'sees the command of a container come to its end',
  'oom/': 'finds a container over its memory limit',
  'kill/': 'kills a container whose time to stop is over',
  'stop/': 'sees a container stop',
  'net/': 'gives up waiting for an answer from the network',
  'exec-timeout/': 'gives up waiting for a command',
  boot: 'has booted',
  'start/': 'starts a service again',
  cycle: 'begins a scheduling cycle with the next pod of its queue',
  flush: 'takes pods whose back-off is over into its queue',
  leftover: 'takes pods that have waited for long into its queue again',
  full: 'writes all its rules again, in case somebody changed them',
  sync: 'writes the rules that have changed',
  'close/': 'ends a watch that has lasted long enough',
  bookmarks: 'tells its watchers how far they are',
  reconnect: 'opens its connection to etcd again',
  rewatch: 'begins its watches of etcd again',
  deadlines: 'looks for requests to etcd that take too long',
  health: 'asks whether etcd answers',
  check: 'asks the API servers whether they are well',
  compact: 'has etcd forget old revisions',
  endpoints: 'writes its own address',
  reload: 'tries again to read from etcd',
  tick: 'looks whether it is time for a heartbeat, or for an election',
  wal: 'has written its log to disk',
  timeout: 'gives up requests that have waited for too long',
  readRetry: 'asks again whether it may answer reads',
  noLeader: 'has known no leader for too long',
  stop: 'leaves: it is no longer a member',
};
