import { type Act, type Outcome, Refusal } from '../../../model/act.ts';
import type { Status } from '../../../model/api/generated/types.ts';
import type { EtcdCommand, ObjectRef } from '../../../model/cluster.ts';
import type { Call } from '../../api/client/messages.ts';
import { withRemarks } from '../../api/manifests.ts';
import type { Stage, Take } from './act-target.ts';

/** One kind of act: what a user would type for it, and how it is done. */
interface ActKind<A extends Act> {
  /** Undefined for what is done to the machines and not to the cluster. */
  line(act: A): string | undefined;
  /** Starts it. Throws a `Refusal`, or gives what came of it at once, when nothing has been started. */
  start(stage: Stage, act: A): Outcome | Take;
}

type Acts = { readonly [Name in Act['act']]: ActKind<Extract<Act, { readonly act: Name }>> };

const ACTS: Acts = {
  apply: {
    line: ({ title, namespace }) => `kubectl apply -f ${title ?? '-'}${namespace ? ` -n ${namespace}` : ''}`,
    start: (stage, { text, namespace = 'default' }) => {
      const read = stage.parse(text);
      if ('error' in read) return { error: read.error };
      const command = stage.submitApply(read.objects, namespace);
      return (asked) => {
        const applied = asked.applied(command);
        if (applied === undefined) return undefined;
        // A refusal need not name what it is about; the text does.
        const results = withRemarks(read, applied).map((result, i) => ({ object: read.objects[i], ...result }));
        const lines = results.map((result, i) => {
          const source = read.sources[i];
          return source === undefined ? (read.ended?.line ?? 1) : asked.lineOf(result, source);
        });
        return { results, lines };
      };
    },
  },
  delete: {
    line: ({ ref }) => `kubectl delete ${nameOf(ref)}`,
    start: (stage, act) => {
      const { ref, gracePeriodSeconds } = act;
      const options = gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds };
      return ask(stage, act, deletionOf(pathOf(stage, ref), options));
    },
  },
  scale: {
    line: ({ ref, replicas }) => `kubectl scale ${nameOf(ref)} --replicas=${replicas}`,
    start: (stage, act) => {
      const { ref, replicas } = act;
      return ask(stage, act, patchOf(`${pathOf(stage, ref)}/scale`, { spec: { replicas } }));
    },
  },
  patch: {
    line: ({ line }) => line,
    start: (stage, act) => {
      const contentType = PATCH_TYPES[act.type];
      if (contentType === undefined) throw new Refusal(`there is no patch of type ${act.type}`);
      return ask(stage, act, { method: 'PATCH', path: pathOf(stage, act.ref), contentType, body: act.patch });
    },
  },
  evict: {
    line: () => undefined,
    start: (stage, act) => {
      const { name, namespace } = act.ref;
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
      return ask(stage, act, { method: 'POST', path: `${pathOf(stage, act.ref)}/eviction`, body });
    },
  },
  cordon: {
    line: ({ node, unschedulable }) => `kubectl ${unschedulable ? 'cordon' : 'uncordon'} ${node}`,
    start: (stage, act) => {
      const path = pathOf(stage, { kind: 'Node', name: act.node });
      return ask(stage, act, patchOf(path, { spec: { unschedulable: act.unschedulable || null } }));
    },
  },
  etcd: {
    line: ({ command }) => etcdctlLine(command),
    start: (stage, { command }) => {
      const id = stage.submitGroupChange(command);
      return (asked) => {
        const error = asked.groupChanged(id);
        return error === undefined ? undefined : error === '' ? {} : refused(error);
      };
    },
  },
  type: {
    line: ({ text }) => text.split('\n')[0],
    start: (stage, { terminal, text, size }) => {
      stage.submitTyped(terminal, text, size);
      return () => ({});
    },
  },
  download: {
    line: () => undefined,
    start: (stage, { terminal, status, text }) => {
      stage.submitDownload(terminal, status, text);
      return () => ({});
    },
  },
  leaveEditor: {
    line: () => undefined,
    start: (stage, { terminal, text }) => {
      stage.submitEdited(terminal, text);
      return () => ({});
    },
  },
  request: {
    line: () => undefined,
    start: ({ calls }, { request }) => {
      calls.open(request);
      return () => ({});
    },
  },
  stream: {
    line: () => undefined,
    start: ({ calls }, { call, text, isOver }) => {
      if (isOver) calls.close(call);
      else calls.type(call, text);
      return () => ({});
    },
  },
  inject: {
    line: () => undefined,
    start: (stage, { fault }) => {
      const done = { fault: stage.startFault(fault) };
      return () => done;
    },
  },
  heal: {
    line: () => undefined,
    start: (stage, { id }) => {
      stage.heal(id);
      return () => ({});
    },
  },
  ask: {
    line: () => undefined,
    start: (stage, { users }) => {
      stage.ask(users);
      return () => ({});
    },
  },
  stopAsking: {
    line: () => undefined,
    start: (stage, { name }) => {
      stage.stopAsking(name);
      return () => ({});
    },
  },
};

const PATCH_TYPES: Readonly<Record<string, string | undefined>> = {
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  json: 'application/json-patch+json',
};

const kindOf = (act: Act): ActKind<Act> => ACTS[act.act] as ActKind<Act>;

/** Starts an act. It was refused, and nothing has happened, when what comes back is the outcome itself. */
export function perform(stage: Stage, act: Act): Outcome | Take {
  try {
    return kindOf(act).start(stage, act);
  } catch (error) {
    if (error instanceof Refusal) return refused(error.message);
    throw error;
  }
}

/** The command line that does the same, for buttons and marks; undefined when there is none. */
export const commandLineOf = (act: Act): string | undefined => kindOf(act).line(act);

export function etcdctlLine({ do: what, member = '', learner }: EtcdCommand): string {
  if (what === 'lead') return `etcdctl move-leader ${member}`;
  return `etcdctl member ${what} ${member}${what === 'add' && learner ? ' --learner' : ''}`.trimEnd();
}

/** How kubectl deletes an object. */
export function deletionOf(path: string, options: object): Call {
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background', ...options };
  return { method: 'DELETE', path, body };
}

function patchOf(path: string, body: object): Call {
  return { method: 'PATCH', path, contentType: PATCH_TYPES.merge, body };
}

const refused = (message: string): Outcome => ({ error: { message } });

const nameOf = ({ kind, name }: ObjectRef): string => `${kind.toLowerCase()}/${name}`;

function pathOf(stage: Stage, ref: ObjectRef): string {
  const path = stage.pathOf(ref);
  if (path === undefined) throw new Refusal(`there is no kind named ${ref.kind}`);
  return path;
}

/** An act that is one request. */
function ask(stage: Stage, act: Act, call: Call): Take {
  const command = stage.submitRequest(call, commandLineOf(act));
  return (asked) => {
    const answer = asked.answered(command);
    if (answer === undefined) return undefined;
    if (answer.status >= 200 && answer.status < 300) return {};
    const status = answer.body as Status;
    return refused(status?.message ?? `the API server answered ${answer.status}`);
  };
}
