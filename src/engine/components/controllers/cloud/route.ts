import type { Node } from '../../../../model/api/generated/types.ts';
import type { CloudRoute } from '../../../../model/views/cloud.ts';
import { cloudCall, errorOf } from '../../../api/client/cloud-api.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { patch } from './patch.ts';

interface RouteState {
  /** The cloud's routes as it last listed them, and those that were made since. */
  readonly routes: Table<CloudRoute>;
  /** When the next round begins; null while the cloud is asked for its list. */
  nextAt: number | null;
}

const newRoutes = defineTable<CloudRoute>('route-controller/routes');
/** `--route-reconciliation-period`. */
const PERIOD_MS = 10_000;
const LIST = 'list';

/**
 * Gives the cloud's network a route to the pods of each node, and says in the Node whether it has one. Keys are nodes.
 * Source: staging/src/k8s.io/cloud-provider/controllers/route/route_controller.go
 */
export const routeController: Controller<RouteState> = {
  name: 'route-controller',
  eventSource: 'route_controller',
  watches: ['nodes'],
  workers: 200,
  create: () => ({ routes: newRoutes(), nextAt: null }),
  start: list,
  timer: (state, _name, context) => list(state, context),
  observe({ nextAt }, { object, old, type }, context) {
    const isNews = type === 'delete' || (object as Node).spec.podCIDR !== (old as Node | undefined)?.spec.podCIDR;
    // The round comes no sooner, but now it has a cause, and the cluster is not settled before it.
    if (isNews && nextAt !== null) context.setTimer(LIST, nextAt - context.now, { periodic: false });
  },
  answered(state, tag, answer, context) {
    if (tag !== LIST) return;
    state.nextAt = context.now + PERIOD_MS;
    context.setTimer(LIST, PERIOD_MS, { periodic: true });
    if (isSuccess(answer)) compare(state, (answer.body as { routes: CloudRoute[] }).routes, context);
  },
  sync({ routes }, machine, context) {
    const node = context.store<Node>('nodes').get(machine);
    const name = node?.spec.podCIDR;
    if (node === undefined) return DONE;
    if (name === undefined || routes.has(name)) return report(node, name !== undefined, context);
    return { calls: [cloudCall({ action: 'CreateRoute', name, machine })], progress: [name, context.now] };
  },
  resume({ routes }, machine, progress, answers, context) {
    const answer = answers[0] as Answer;
    const [name, since] = progress as readonly [string, number];
    const node = context.store<Node>('nodes').get(machine);
    if (node?.spec.podCIDR !== name) return DONE;
    if (isSuccess(answer)) routes.set(name, { name, machine });
    else {
      const ms = Math.round(context.now - since);
      const what = `route ${node.metadata.uid} ${name} for node ${machine} after ${ms < 1000 ? `${ms}ms` : `${ms / 1000}s`}`;
      context.event(node, 'Warning', 'FailedToCreateRoute', `Could not create ${what}: ${errorOf(answer)}`);
    }
    return report(node, isSuccess(answer), context);
  },
};

function list(state: RouteState, context: ControllerContext): void {
  state.nextAt = null;
  context.call(cloudCall({ action: 'ListRoutes', name: 'kubernetes' }), LIST);
}

function compare({ routes }: RouteState, listed: readonly CloudRoute[], context: ControllerContext): void {
  const nodes = context.store<Node>('nodes');
  routes.clear();
  for (const route of listed) {
    const { name, machine, isBlackhole } = route;
    if (!isBlackhole && nodes.get(machine)?.spec.podCIDR === name) routes.set(name, route);
    else context.call(cloudCall({ action: 'DeleteRoute', name }), name, { periodic: false });
  }
  for (const node of nodes.values())
    if (!routes.has(node.spec.podCIDR ?? '') || unavailable(node) !== 'False') context.enqueue(node.metadata.name);
}

const unavailable = ({ status }: Node): string | undefined =>
  status?.conditions?.find(({ type }) => type === 'NetworkUnavailable')?.status;

function report(node: Node, hasRoute: boolean, context: ControllerContext): Outcome {
  const said = hasRoute
    ? { status: 'False', reason: 'RouteCreated', message: 'RouteController created a route' }
    : { status: 'True', reason: 'NoRouteCreated', message: 'RouteController failed to create a route' };
  if (unavailable(node) === said.status) return DONE;
  const now = toRFC3339(context.wallNow);
  const condition = { type: 'NetworkUnavailable', ...said, lastHeartbeatTime: now, lastTransitionTime: now };
  return { calls: [patch(`nodes/${node.metadata.name}/status`, { status: { conditions: [condition] } })] };
}
