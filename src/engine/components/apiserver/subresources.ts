import type { KubernetesObject } from '../../../model/api/object.ts';
import { isFields } from '../../../model/api/unvalidated.ts';
import { methodNotAllowed, notFound, unknownResource } from '../../api/status.ts';
import { isFlagSet } from '../../api/strconv.ts';
import { part } from '../../kernel/parts.ts';
import { bind } from './binding.ts';
import { evict } from './eviction.ts';
import { admitWhole } from './full-api/entry-points.ts';
import { askKubelet, commandOf } from './kubelet-proxy.ts';
import { patch } from './patch-request.ts';
import { get } from './read.ts';
import type { RequestInfo } from './request-info.ts';
import { scale } from './scale.ts';
import { type Handling, type Result, refuse } from './server.ts';
import { update } from './update.ts';

const CONNECTS = /^(exec|attach|portforward|proxy)$/;

const UNCHANGED: ReturnType<typeof admitWhole> = {};

/** A request to a part of an object. */
export function handleSubresource(given: Handling): Result {
  const { info, request } = given;
  const known = info.resource.subresources.find(({ name }) => name === info.subresource);
  if (known === undefined) return refuse(info.resource.custom ? notFound(info.resource, info.name) : unknownResource());
  if (!known.verbs.includes(info.verb)) return refuse(methodNotAllowed());
  const operation = given.journal && (CONNECTS.test(info.subresource) ? 'CONNECT' : info.verb === 'create' && 'CREATE');
  const { status, object } = operation
    ? admitWhole(given, { operation, object: bodyOf(given, known.kind) })
    : UNCHANGED;
  if (status) return refuse(status);
  const handling = object && operation === 'CREATE' ? { ...given, request: { ...request, body: object } } : given;
  switch (info.subresource) {
    case 'resize':
    case 'status':
    case 'approval':
    case 'finalize':
    case 'ephemeralcontainers':
      if (info.verb === 'get') return get(handling);
      return info.verb === 'update' ? update(handling) : patch(handling);
    case 'scale':
      return scale(handling);
    case 'binding':
      return bind(handling);
    case 'eviction':
      return evict(handling);
    case 'log':
      return askKubelet(handling, 'logs');
    case 'exec':
      return askKubelet(handling, 'exec');
    case 'attach':
      return askKubelet(handling, 'attach');
    case 'portforward':
      return part('rare-requests').forwardPort(handling);
    case 'proxy': {
      const result = part('rare-requests')[info.resource.kind === 'Node' ? 'askNode' : 'askAsProxy'](handling);
      if (result) return result;
      break;
    }
    case 'token':
      return part('rare-requests').createToken(handling);
  }
  return refuse(methodNotAllowed(notModelled(info)));
}

/** What admission sees of a request: its body, or for a connection its options. */
function bodyOf({ request: { body, query = {} }, info }: Handling, kind: string): KubernetesObject | undefined {
  if (!CONNECTS.test(info.subresource)) return isFields(body) ? (body as unknown as KubernetesObject) : undefined;
  const streams = ['stdin', 'stdout', 'stderr', 'tty'].filter((name) => isFlagSet(query[name]));
  const { container, command } = query;
  const options = { ...Object.fromEntries(streams.map((name) => [name, true])), ...(container && { container }) };
  return {
    kind,
    apiVersion: 'v1',
    ...options,
    ...(command && { command: commandOf(command, body) }),
  } as KubernetesObject;
}

/** Of a subresource that a real server has: why there is nothing behind it here. */
function notModelled({ resource, subresource }: RequestInfo): string {
  return `${resource.plural}/${subresource} is not modelled: a kubelet here serves logs, exec, attach, ports, /healthz, /pods and /runningpods`;
}
