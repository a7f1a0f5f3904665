import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubeletRequest, PortRequest } from '../../api/client/kubelet-api.ts';
import { kinds } from '../../api/kinds/index.ts';
import { badRequest, notFound } from '../../api/status.ts';
import { current, type Handling, type Result, refuse } from './server.ts';

/** `pods/portforward`: the tunnel carries one HTTP request, which the query describes. With `more`, which has the
 * request's headers and body as JSON, the whole response comes back as `page`. */
export function forwardPort(handling: Handling): Result {
  const { ports, path = '/', method = 'GET', host = 'localhost', more = '{}' } = handling.request.query ?? {};
  if (!(Number(ports) > 0)) return refuse(badRequest('query parameter "ports" is required'));
  return askPod(handling, handling.info.name, { ...parsed(more), port: Number(ports), path, method, host });
}

function parsed(json: string): object {
  try {
    return Object(JSON.parse(json));
  } catch {
    return {};
  }
}

export function askPod(handling: Handling, name: string, http: PortRequest): Result {
  const { namespace } = handling.info;
  const pod = current(handling, `${kinds.pods.storage}${namespace}/${name}`) as Pod | undefined;
  if (pod === undefined) return refuse(notFound(kinds.pods, name));
  if (!pod.spec.nodeName) return refuse(badRequest(`pod ${name} does not have a host assigned`));
  const question: Omit<KubeletRequest, 'requestId'> = {
    type: 'kubeletRequest',
    op: 'port',
    namespace,
    pod: name,
    container: '',
    http,
  };
  return {
    type: 'kubelet',
    to: `kubelet@${pod.spec.nodeName}`,
    question,
    dial: `error dialing backend: dial tcp ${pod.status?.hostIP}:10250: `,
  };
}
