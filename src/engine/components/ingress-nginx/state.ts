import { type ClientState, newRecorder, type Recorder } from '../../api/client/index.ts';
import { addOnClient, flagOf, SERVICES_AND_SLICES } from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import type { ProxyConfig } from '../../os/network/proxy-config.ts';

/** The NGINX Ingress Controller. */
export interface IngressNginxState {
  readonly client: ClientState;
  readonly recorder: Recorder;
  readonly config: AddOnConfig;
  /** Whether it has seen all that is there. */
  isInTouch: boolean;
  /** Whether the next round of writing addresses is due. */
  isPublishing: boolean;
  /** What NGINX was last given, and the warnings that were logged about it. */
  loaded: { readonly config: ProxyConfig; readonly warnings: readonly string[] } | null;
}

export const leavesStatus = (config: AddOnConfig): boolean => flagOf(config, 'update-status') === 'false';

export function createIngressNginx(config: AddOnConfig): IngressNginxState {
  const publishesNodes =
    !flagOf(config, 'publish-status-address') && !flagOf(config, 'publish-service') && !leavesStatus(config);
  const client = addOnClient(config, 'nginx-ingress-controller', [
    '/apis/networking.k8s.io/v1/ingresses',
    '/apis/networking.k8s.io/v1/ingressclasses',
    // Before v1.4 it watched Endpoints, and its roles allow nothing else.
    ...(/:v?(0|1\.[0-3])\./.test(config.image) ? ['/api/v1/services', '/api/v1/endpoints'] : SERVICES_AND_SLICES),
    ...(publishesNodes ? [`/api/v1/namespaces/${config.namespace}/pods`] : []),
  ]);
  const recorder = newRecorder('nginx-ingress-controller', '');
  return { client, recorder, config, isInTouch: false, isPublishing: false, loaded: null };
}
