/**
 * Finds the kinds that the code names through discovery, and keeps an informer for each.
 * @translate notes
 */
import { DISCOVERY, type DiscoveryList, type Resource, readList } from '../../../api/client/discovery.ts';
import { type Answer, type ClientState, isSuccess, newInformer, startInformers } from '../../../api/client/index.ts';
import { collectionPath } from '../../../api/resources.ts';
import { without } from '../../../api/share.ts';
import { type Effect, type Env, send } from '../../../kernel/types.ts';
import type { ControllerContext, Progress } from '../controller.ts';
import { workloads } from '../informers.ts';
import { lineDeclaring } from './code.ts';
import { note, problemOf, report } from './log.ts';
import { CODE, informerOf, type Operator, PARENTS, type Watched } from './state.ts';
import { STATUS } from './writes.ts';

/** The name of the timer that starts discovery. */
export const DISCOVER = 'discover';
const AGAIN_MS = 5_000;
/** Code often arrives a moment before the definition that is in the same file. */
const GRACE_MS = 1_000;

/** Asks for the core group first. Its answer travels with the request for all other groups. */
export function discover(context: ControllerContext, core: readonly Resource[] | null = null): void {
  context.call({ method: 'GET', path: core ? '/apis' : '/api', accept: DISCOVERY }, core as unknown as Progress);
}

export function discovered(own: Operator, tag: Progress, answer: Answer, context: ControllerContext): void {
  const { program } = own;
  if (program === undefined) return;
  if (!isSuccess(answer)) {
    own.problems.kinds = report(own, problemOf(answer, 'discover the kinds of the cluster'));
    context.setTimer(DISCOVER, AGAIN_MS);
    return;
  }
  const listed = readList(answer.body as DiscoveryList).filter(({ verbs }) => verbs.includes('watch'));
  if (tag === null) {
    discover(context, listed);
    return;
  }
  const all = [...(tag as unknown as Resource[]), ...listed];
  // Where two groups have a kind of the same name, a parent is rather the custom one, and a child the built-in one.
  const last = all.findLast((one) => isNamed(one, program.parent));
  const parent = all.find((one) => one.group === last?.group && isNamed(one, program.parent));
  const children = program.children.map((name) => all.find((one) => isNamed(one, name)));
  const missing = parent ? program.children.find((_, i) => children[i] === undefined) : program.parent;
  if (parent === undefined || missing !== undefined) {
    const text = `the cluster has no kind ${missing}; check its spelling, and that its CustomResourceDefinition exists`;
    if (own.hasMissedKind)
      own.problems.kinds = report(own, { cause: 'kind', text, line: lineDeclaring(own.code, 'watches') });
    context.setTimer(DISCOVER, own.hasMissedKind ? AGAIN_MS : GRACE_MS);
    own.hasMissedKind = true;
    return;
  }
  delete own.problems.kinds;
  const byKind = new Map((children as Resource[]).map((one) => [one.kind, watchedOf(one)]));
  const kinds = { parent: watchedOf(parent), children: [...byKind.values()] };
  if (JSON.stringify(kinds) === JSON.stringify(own.kinds)) return;
  own.kinds = kinds;
  own.hasNewKinds = true;
  // A status may have gone to the wrong place.
  for (const [key, memory] of [...own.parents.entries()])
    own.parents.set(key, { ...memory, written: without(memory.written, STATUS) });
  /** @translate subjects */
  note(own, { text: `watching ${[parent.kind, ...byKind.keys()].join(', ')}` });
}

const apiVersionOf = ({ group, version }: Resource): string => (group ? `${group}/${version}` : version);

/** `Deployment`, `deployments`, `Deployment.apps` or `Deployment.apps/v1`. */
function isNamed(resource: Resource, text: string): boolean {
  const [name, ...rest] = text.toLowerCase().split('.');
  const isOfGroup = ['', resource.group, apiVersionOf(resource)].includes(rest.join('.'));
  return isOfGroup && (name === resource.kind.toLowerCase() || name === resource.plural);
}

function watchedOf(resource: Resource): Watched {
  const { group, kind, plural, namespaced, subresources } = resource;
  const hasStatus = subresources.some(({ subresource }) => subresource === 'status');
  return { group, apiVersion: apiVersionOf(resource), kind, plural, namespaced, hasStatus };
}

/** Starts the informers that are missing, and stops those that the code no longer needs. */
export function followKinds(own: Operator, client: ClientState, env: Env): Effect[] {
  const { kinds, program } = own;
  if (kinds === undefined) return [];
  const wanted = [[PARENTS, kinds.parent], ...kinds.children.map((one) => [informerOf(one), one] as const)] as const;
  const paths = new Map<string, string>(wanted.map(([name, one]) => [name, collectionPath(one, program?.namespace)]));
  const stops: Effect[] = [];
  for (const [name, { path, phase, requestId }] of Object.entries(client.informers)) {
    if (name === CODE || paths.get(name) === path) continue;
    if (phase === 'watching') stops.push(send(client.server, { type: 'stopWatch', watchId: requestId }));
    delete client.informers[name];
    delete own.problems[name];
  }
  for (const [name, path] of paths) client.informers[name] ??= newInformer({ path, table: workloads });
  return [...stops, ...startInformers(client, env)];
}
