/**
 * The program in `orrery/controller`: a controller manager with one controller, whose decisions are the user's code.
 * Its contract follows that of Metacontroller's CompositeController.
 * @translate notes
 */
import type { ConfigMap } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import { codeId } from '../../../../model/operators.ts';
import type { OperatorProblem, OperatorView } from '../../../../model/views/operator.ts';
import { type ApiResponse, type ClientState, hasSynced, newInformer, objectKey } from '../../../api/client/index.ts';
import { deepEqual } from '../../../api/share.ts';
import {
  type Body,
  type ComponentDefinition,
  type Effect,
  type Env,
  log,
  type Step,
  timer,
} from '../../../kernel/types.ts';
import { flagOf } from '../../../os/network/add-on.ts';
import type { Controller } from '../controller.ts';
import { workloads } from '../informers.ts';
import { ControllerRegistry, type Listed } from '../registry.ts';
import { createControllerManager } from '../state.ts';
import { stepOf } from '../step.ts';
import { readProgram } from './code.ts';
import { DISCOVER, discover, discovered, followKinds } from './kinds.ts';
import { note, problemOf, report } from './log.ts';
import type { OperatorConfig } from './messages.ts';
import { resume, storeOf, sync } from './reconcile.ts';
import { CODE, CONTROLLER, controllerIn, newOperator, type Operator, type OperatorProcess, PARENTS } from './state.ts';

const RESYNC = 'resync';
/** Somebody who has just fixed a permission or a definition does not wait longer than this. */
const LONGEST_BACKOFF_MS = 10_000;
const MOST_PROBLEMS = 5;

const controller: Controller<Operator> = {
  name: CONTROLLER,
  watches: [],
  workers: 5,
  limits: { qps: 50, burst: 100 },
  backoff: [500, LONGEST_BACKOFF_MS],
  create: newOperator,
  observe(own, { informer, object, old }, context) {
    if (informer === PARENTS) context.enqueue(objectKey(object));
    if (informer === PARENTS || informer === CODE) return;
    const { kind, namespaced } = own.kinds?.parent ?? {};
    for (const owner of [controllerOf(object), old && controllerOf(old)])
      if (owner !== undefined && owner.kind === kind)
        context.enqueue(namespaced ? `${object.metadata.namespace}/${owner.name}` : owner.name);
  },
  sync,
  resume,
  timer(_own, name, context) {
    if (name === DISCOVER) discover(context);
    else for (const key of storeOf(context, PARENTS)?.keys() ?? []) context.enqueue(key);
  },
  answered: discovered,
};

/** Its informers come and go with the code, and the one controller hears of them all. */
class Registry extends ControllerRegistry {
  override observersOf(): readonly Listed[] {
    return this.controllers;
  }
}

const registry = new Registry([controller as Controller]);
const managerStep = stepOf(registry);

const soon = (name: string): Effect => timer(`controller/${CONTROLLER}/${name}`, 0, { periodic: false });

const step: Step<OperatorProcess, Body> = (state, message, env) => {
  const { manager, config } = state;
  const { own } = controllerIn(state);
  const { client } = manager;
  const { body } = message;
  const effects: Effect[] = [];
  if (body.type === 'start') {
    const why = whyNotStart(config);
    if (why !== undefined) return [log(`{iso} ERROR ${why}`), { effect: 'exit', exitCode: 1 }];
    own.name = config.name;
    watchOwnCode(client, config);
    effects.push(...load(own, config.code ?? '', config.file, env));
  }
  // The watch is ahead of the file.
  if (body.type === 'codeChanged' && client.informers[CODE]?.phase !== 'watching' && body.code !== own.code)
    effects.push(...load(own, body.code, config.file, env));
  const isRefused = body.type === 'apiResponse' && takeListing(own, client, body);
  const version = client.informers[CODE]?.objects.changes;
  const done = managerStep(state, message, env);
  effects.push(...(isRefused ? done.flatMap(triedAgainSoon) : done));
  if (client.informers[CODE]?.objects.changes !== version) effects.push(...loadWatched(own, client, config, env));
  if (own.hasNewKinds) {
    own.hasNewKinds = false;
    effects.push(...followKinds(own, client, env), soon(RESYNC));
    manager.running = hasSynced(client);
  }
  return [...own.lines.splice(0).map(log), ...effects];
};

function whyNotStart(config: OperatorConfig): string | undefined {
  const { code, file, account, argv } = config;
  const unknown = argv.slice(1).find((word, i) => !/^--reload-from(=|$)/.test(word) && argv[i] !== '--reload-from');
  if (unknown !== undefined) return `unknown argument ${unknown}; the only one is --reload-from=CONFIGMAP`;
  if (code === undefined) return `there is no ${file}; mount a ConfigMap with the key controller.js at /code`;
  return account?.startsWith('system:serviceaccount:') ? undefined : 'the pod has no ServiceAccount token';
}

/** The kubelet takes a minute to update a mounted file. With `--reload-from`, a watch brings the same change at once. */
function watchOwnCode(client: ClientState, config: OperatorConfig): void {
  const name = flagOf(config, 'reload-from');
  if (name === undefined) return;
  const path = `/api/v1/namespaces/${config.namespace}/configmaps`;
  const informer = newInformer({ path, query: { fieldSelector: `metadata.name=${name}` }, table: workloads });
  // The controller does not wait for it.
  client.informers[CODE] = { ...informer, synced: true };
}

function loadWatched(own: Operator, client: ClientState, config: OperatorConfig, env: Env): Effect[] {
  const [map] = (client.informers[CODE]?.objects.values() ?? []) as Iterable<ConfigMap>;
  const code = map?.data?.['controller.js'];
  return code === undefined || code === own.code
    ? []
    : load(own, code, `ConfigMap ${flagOf(config, 'reload-from')}`, env);
}

/** Nothing is reconciled until the new code has been read, and its kinds have been found. */
function load(own: Operator, code: string, source: string, env: Env): Effect[] {
  note(own, { text: `loading the code from ${source}` });
  Object.assign(own, { code, program: undefined, kinds: undefined, hasMissedKind: false });
  for (const [key, { uid, written }] of [...own.parents.entries()]) own.parents.set(key, { uid, written });
  delete own.problems.code;
  delete own.problems.kinds;
  const program = readProgram(own, env);
  if ('cause' in program) own.problems.code = report(own, program);
  else own.program = program;
  return own.program ? [soon(DISCOVER)] : [];
}

/** Notes how a list or a watch has gone, if this is the answer to one. True if it was refused. */
function takeListing(own: Operator, { informers }: ClientState, response: ApiResponse): boolean {
  const [name, informer] = Object.entries(informers).find(([, one]) => one.requestId === response.requestId) ?? [];
  if (name === undefined || informer === undefined) return false;
  const isRefused = response.status === 403 || response.status === 404;
  if (isRefused) own.problems[name] = report(own, problemOf(response, `list ${informer.path.split('/').at(-1)}`));
  else delete own.problems[name];
  return isRefused;
}

/** A person can end a refusal at any time, so the informer's next try is no mere routine. The log has its line already. */
function triedAgainSoon(effect: Effect): Effect[] {
  if (effect.effect === 'log') return [];
  if (effect.effect !== 'timer') return [effect];
  return [{ ...effect, afterMs: Math.min(effect.afterMs, LONGEST_BACKOFF_MS), periodic: false }];
}

function view(state: OperatorProcess): OperatorView {
  const { name, namespace, pod, account } = state.config;
  const { own, queue, syncs } = controllerIn(state);
  const failing = [...own.parents.keysBy('problem', 'yes')].sort().slice(0, MOST_PROBLEMS);
  const ofParents = failing.flatMap((key) => own.parents.get(key)?.problem ?? []);
  const all = [...Object.values(own.problems), ...ofParents];
  return {
    name,
    namespace,
    pod,
    syncs,
    account: account.split(':').at(-1) ?? '',
    code: codeId(own.code),
    ...(own.kinds && { parentKind: own.kinds.parent.kind }),
    childKinds: own.kinds?.children.map(({ kind }) => kind) ?? [],
    running: own.kinds !== undefined && state.manager.running,
    parents: state.manager.client.informers[PARENTS]?.objects.size ?? 0,
    queued: queue.queued.size,
    problems: all.filter((one, i) => all.findIndex((other) => isSame(one, other)) === i).slice(0, MOST_PROBLEMS),
    printed: own.forDisplay,
  };
}

const isSame = (a: OperatorProblem, b: OperatorProblem): boolean => deepEqual(a.denied ?? a.text, b.denied ?? b.text);

export const definition: ComponentDefinition<OperatorProcess, Body, OperatorConfig> = {
  component: 'operator',
  create: (config) => {
    const { name, server, account, pod } = config;
    return { ...createControllerManager(name, registry, { server, account, identity: pod }), config };
  },
  step,
  peers: ({ manager }) => [manager.client.server],
  view,
};
