/** Puts one request together from the API server's record of it and from the messages that followed. */
import type { Status } from '../../model/api/generated/types.ts';
import type { RequestPath, RequestRecord } from '../../model/views/request-path.ts';
import { allowingBinding, bindingsOf } from '../components/apiserver/authorization/rbac.ts';
import { recordOf } from '../components/apiserver/record.ts';
import type { ApiServerProcess } from '../components/apiserver/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { componentOf, hasType, type Message, type MessageOf } from '../kernel/types.ts';

type Request = MessageOf<'apiRequest'>;

/** How many messages are searched for what followed from one, and how many causes lead back to a request. */
const MOST_SEARCHED = 5_000;
const MOST_HOPS = 8;
const MOST_ACTS = 10;
const BALANCER = 'load-balancer';

/** The request behind the first of these messages that has one, or else the user's latest. */
export function requestPath(kernel: Kernel, messages: readonly number[]): RequestPath | undefined {
  let request: Request | undefined;
  for (const id of messages) request ??= requestBehind(kernel, id);
  request ??= latestOfUser(kernel);
  if (request === undefined) return undefined;
  const { id, to: server, body } = request;
  const record = recordFor(kernel, request);
  const { method, path, query } = body;
  const head = { id, server, client: clientOf(kernel, request), method, path, isDryRun: Boolean(query?.dryRun) };
  return { ...head, record, ...outcomeOf(kernel, request, record?.write?.key) };
}

/** The non-periodic messages from this id on, as far as it is worth looking. */
function* following(kernel: Kernel, id: number): Generator<Message> {
  let left = MOST_SEARCHED;
  for (const message of kernel.log.from(id)) {
    if (left-- === 0) return;
    yield message;
  }
}

/** A copy of the cluster that runs ahead shares the requests in flight, and may have recorded them already. */
const hasArrived = (kernel: Kernel, message: Message): message is Request =>
  hasType(message, 'apiRequest') && componentOf(message.to) === 'apiserver' && message.dueAt <= kernel.now;

function clientOf(kernel: Kernel, { from, cause }: Request): string {
  return componentOf(from) === BALANCER ? (kernel.message(cause)?.from ?? from) : from;
}

function requestBehind(kernel: Kernel, id: number): Request | undefined {
  let message = kernel.message(id);
  if (message && hasType(message, 'apiRequest')) {
    if (componentOf(message.to) !== BALANCER) return hasArrived(kernel, message) ? message : undefined;
    for (const next of following(kernel, id)) if (next.cause === id && hasArrived(kernel, next)) return next;
    return undefined;
  }
  for (let hops = 0; message !== undefined && hops < MOST_HOPS; hops++) {
    if (hasArrived(kernel, message)) return message;
    message = kernel.message(message.cause);
  }
  return undefined;
}

/** Of the newest command that sent any request: its last write that has arrived, or else its last read. */
function latestOfUser(kernel: Kernel): Request | undefined {
  for (const act of kernel.log.acts.slice(-MOST_ACTS).reverse()) {
    const messages = [...following(kernel, act.id)];
    if (!messages.some(({ from, body }) => body.type === 'apiRequest' && componentOf(from) === 'kubectl')) continue;
    const requests = messages
      .filter((message) => hasArrived(kernel, message))
      .filter((request) => componentOf(clientOf(kernel, request)) === 'kubectl' && recordOf(request.body));
    return requests.findLast(({ body }) => body.method !== 'GET') ?? requests.at(-1);
  }
  return undefined;
}

/** The binding that allowed a request is looked up only now, so it is named only while no role or binding has changed. */
function recordFor(kernel: Kernel, { to, body, dueAt }: Request): RequestRecord | undefined {
  const record = recordOf(body);
  const server = kernel.state<ApiServerProcess>(to)?.server;
  const isSameProcess = (kernel.processes.get(to)?.startedAt ?? Infinity) <= dueAt;
  if (!record?.user || record.bindings || !isSameProcess || server?.policyVersion !== record.policyVersion)
    return record;
  const { group, resource: plural } = record.asked;
  const found = allowingBinding(bindingsOf(server.objects, record.user), {
    ...record.asked,
    resource: { group, plural },
  });
  return { ...record, bindings: found ? [found] : [] };
}

function outcomeOf(
  kernel: Kernel,
  request: Request,
  key: string | undefined,
): Pick<RequestPath, 'answer' | 'revision' | 'events'> {
  let answer: RequestPath['answer'];
  let revision: number | undefined;
  /** By id, how many revisions a transaction has after the one of this request. */
  const transactions = new Set<number>();
  // A write's watch events can leave before etcd's answer names its revision.
  const watched: MessageOf<'watchEvents'>[] = [];
  const ofRequest = new Set([request.id]);
  for (const message of request.periodic ? [] : following(kernel, request.id)) {
    const { body, from, to, id, cause } = message;
    if (ofRequest.has(cause) && !hasType(message, 'watchEvents') && body.type !== 'apiResponse') ofRequest.add(id);
    if (hasType(message, 'watchEvents') && componentOf(to) !== BALANCER) watched.push(message);
    if (body.type === 'txn' && ofRequest.has(id) && body.success?.some((one) => one.key === key))
      transactions.add(body.requestId);
    if (body.type === 'txnResponse' && to === request.to && body.succeeded && transactions.has(body.requestId))
      revision = body.revision;
    const isAnswer = from === request.to && to === request.from && body.requestId === request.body.requestId;
    if (body.type !== 'apiResponse' || !isAnswer || answer !== undefined) continue;
    const failure = body.status >= 400 ? (body.body as Status) : undefined;
    answer = { code: body.status, failure, warnings: body.warnings ?? [] };
    if (key === undefined) break;
  }
  const kind = recordOf(request.body)?.kind;
  const events = watched.flatMap(({ to, body }) =>
    body.events
      .filter(({ object }) => object?.kind === kind && object.metadata.resourceVersion === `${revision}`)
      .map(({ type }) => ({ to, type })),
  );
  return { answer, revision, events };
}
