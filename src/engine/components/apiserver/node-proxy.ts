import type { Node } from '../../../model/api/generated/types.ts';
import { notFound } from '../../api/status.ts';
import { current, type Handling, type Result, refuse } from './server.ts';

const KUBELET_PORT = '10250';

/** `nodes/NAME/proxy/PATH` for one of these endpoints of the kubelet; undefined for any other. */
export function askNode(handling: Handling, endpoints: readonly string[]): Result | undefined {
  const { info, request } = handling;
  const [name = '', port = KUBELET_PORT] = info.name.replace(/^https:/, '').split(':');
  const endpoint = request.path.replace(/^.*?\/nodes\/[^/]+\/proxy/, '').replace(/\/$/, '');
  if (!endpoints.includes(endpoint) || port !== KUBELET_PORT || request.method !== 'GET') return undefined;
  const node = current(handling, info.resource.storage + name) as Node | undefined;
  if (node === undefined) return refuse(notFound(info.resource, name));
  const dial = `error trying to reach service: dial tcp ${node.status?.addresses?.[0]?.address}:${port}: `;
  const question = { type: 'kubeletRequest', op: 'port', endpoint, namespace: '', pod: '', container: '' } as const;
  return { type: 'kubelet', to: `kubelet@${name}`, question, dial };
}
