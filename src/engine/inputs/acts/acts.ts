import type { Status } from '../../../model/api/generated/types.ts';
import type { ObjectRef } from '../../../model/cluster.ts';
import { type Act, type Outcome, Refusal } from '../../../model/protocol/act.ts';
import { commandLineOf } from '../../../model/protocol/command-line.ts';
import type { Call } from '../../api/client/messages.ts';
import { withRemarks } from '../../api/manifests.ts';
import type { ActTarget, OutcomePoll } from './act-target.ts';

/**
 * Starts an act and returns a function that polls for its outcome. If nothing could be started, it returns the outcome
 * itself or throws a `Refusal`.
 */
type Start<A extends Act> = (cluster: ActTarget, act: A) => Outcome | OutcomePoll;

type Acts = { readonly [Name in Act['act']]: Start<Extract<Act, { readonly act: Name }>> };

const ACTS: Acts = {
  apply: (cluster, act) => {
    const { text, namespace = 'default', title = '', path } = act;
    const read = cluster.parse(text);
    if ('error' in read) return { error: read.error };
    const command = cluster.submitApply(
      read.objects,
      namespace,
      path !== undefined || /^\S+\.(ya?ml|json)$/.test(title) ? commandLineOf(act) : act.line,
      act.isServerSide,
      path === undefined ? undefined : { path, text },
    );
    return (asked) => {
      const applied = asked.applied(command);
      if (applied === undefined) return undefined;
      // A rejection need not name its object, so the object is taken from the manifest.
      const results = withRemarks(read, applied).map((result, i) => ({ object: read.objects[i], ...result }));
      const lines = results.map((result, i) => {
        const source = read.sources[i];
        return source === undefined ? (read.ended?.line ?? 1) : asked.lineOf(result, source);
      });
      return { results, lines };
    };
  },
  delete: (cluster, act) => {
    const { ref, gracePeriodSeconds } = act;
    const options = gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds };
    return ask(cluster, act, deletionOf(pathOf(cluster, ref), options));
  },
  scale: (cluster, act) => {
    const { ref, replicas } = act;
    return ask(cluster, act, patchOf(`${pathOf(cluster, ref)}/scale`, { spec: { replicas } }));
  },
  patch: (cluster, act) => {
    const contentType = PATCH_TYPES[act.type];
    if (contentType === undefined) throw new Refusal(`there is no patch of type ${act.type}`);
    return ask(cluster, act, { method: 'PATCH', path: pathOf(cluster, act.ref), contentType, body: act.patch });
  },
  evict: (cluster, act) => ask(cluster, act, evictionOf(cluster, act.ref)),
  cordon: (cluster, act) => ask(cluster, act, cordonOf(cluster, act.node, act.unschedulable)),
  drain: (cluster, act) => {
    const evictions = act.pods.map((pod) => evictionOf(cluster, pod));
    return ask(cluster, act, cordonOf(cluster, act.node, true), evictions);
  },
  etcd: (cluster, { command }) => {
    const id = cluster.submitGroupChange(command);
    return (asked) => {
      const error = asked.groupChanged(id);
      return error === undefined ? undefined : error === '' ? {} : refused(error);
    };
  },
  machine: (cluster, { command }) => {
    cluster.changeMachines(command);
    return () => ({});
  },
  type: (cluster, { terminal, text, size, inherits }) => {
    cluster.submitTyped(terminal, text, size, inherits);
    return () => ({});
  },
  download: (cluster, { terminal, status, text, url }) => {
    const onlyManifests = url === undefined;
    cluster.submitDownload(terminal, status, text, onlyManifests);
    return () => ({});
  },
  copyFiles: (cluster, { terminal, files }) => {
    cluster.submitFiles(terminal, files);
    return () => ({});
  },
  saveFile: (cluster, { path, text, from }) => {
    cluster.submitSaved({ path, text, ...(from !== undefined && { from }) });
    return () => ({});
  },
  leaveEditor: (cluster, { terminal, text }) => {
    cluster.submitEdited(terminal, text);
    return () => ({});
  },
  request: ({ calls }, { request }) => {
    calls.open(request);
    return () => ({});
  },
  stream: ({ calls }, { call, text, isOver }) => {
    if (isOver) calls.close(call);
    else calls.type(call, text);
    return () => ({});
  },
  allowWebhooks: ({ calls }) => {
    calls.allowWebhooks();
    return () => ({});
  },
  answerWebhook: ({ calls }, { answer }) => {
    calls.answerWebhook(answer);
    return () => ({});
  },
  inject: (cluster, { fault }) => {
    const done = { fault: cluster.startFault(fault) };
    return () => done;
  },
  heal: (cluster, { id }) => {
    cluster.heal(id);
    return () => ({});
  },
  ask: (cluster, { users }) => {
    cluster.ask(users);
    return () => ({});
  },
  stopAsking: (cluster, { name }) => {
    cluster.stopAsking(name);
    return () => ({});
  },
};

const PATCH_TYPES: Readonly<Record<string, string | undefined>> = {
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  json: 'application/json-patch+json',
};

/**
 * Starts an act. Returns a function that polls for the outcome or, if the act was refused and nothing happened, the
 * outcome itself.
 */
export function perform(cluster: ActTarget, act: Act): Outcome | OutcomePoll {
  try {
    return (ACTS[act.act] as Start<Act>)(cluster, act);
  } catch (error) {
    if (error instanceof Refusal) return refused(error.message);
    throw error;
  }
}

/** How kubectl deletes an object. */
export function deletionOf(path: string, options: object): Call {
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background', ...options };
  return { method: 'DELETE', path, body };
}

function patchOf(path: string, body: object): Call {
  return { method: 'PATCH', path, contentType: PATCH_TYPES.merge, body };
}

const cordonOf = (cluster: ActTarget, name: string, unschedulable: boolean): Call =>
  patchOf(pathOf(cluster, { kind: 'Node', name }), { spec: { unschedulable: unschedulable || null } });

function evictionOf(cluster: ActTarget, ref: ObjectRef): Call {
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: ref.name, namespace: ref.namespace } };
  return { method: 'POST', path: `${pathOf(cluster, ref)}/eviction`, body };
}

const refused = (message: string): Outcome => ({ error: { message } });

function pathOf(cluster: ActTarget, ref: ObjectRef): string {
  const path = cluster.pathOf(ref);
  if (path === undefined) throw new Refusal(`there is no kind named ${ref.kind}`);
  return path;
}

/** An act that is one request, and perhaps others that follow its success. The first refusal is its outcome. */
function ask(cluster: ActTarget, act: Act, call: Call, after: readonly Call[] = []): OutcomePoll {
  const command = cluster.submitRequest(call, commandLineOf(act), after);
  return (asked) => {
    if (asked.isAwaiting(command, after.length)) return undefined;
    const answers = [call, ...after].flatMap((_, i) => asked.answered(command + i) ?? []);
    const answer = answers.find(({ status }) => status < 200 || status >= 300);
    if (answer === undefined) return answers.length === 0 ? undefined : {};
    return refused((answer.body as Status)?.message ?? `the API server answered ${answer.status}`);
  };
}
