import type { EndpointSlice } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ClientState, newClient, newRecorder, type Recorder } from '../../api/client/index.ts';
import { defineTable } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';

/** Flags of the controller. */
export interface IngressNginxConfig {
  readonly server: Address;
  readonly namespace: string;
  /** It looks after Ingresses whose class names it: `k8s.io/ingress-nginx`. */
  readonly controllerClass: string;
  readonly watchesWithoutClass: boolean;
  /** What it writes into the status of Ingresses. Empty: the addresses of `publishedService`, or else of its nodes. */
  readonly publishedAddress: string;
  /** `namespace/name`. */
  readonly publishedService?: string;
  /** `--update-status=false`. */
  readonly leavesStatus?: boolean;
  /** By this it finds its own pod. */
  readonly containerId?: string;
}

/** The NGINX Ingress Controller: its rules are made from what it watches. */
export interface IngressNginxState {
  readonly client: ClientState;
  readonly recorder: Recorder;
  readonly config: IngressNginxConfig;
  /** Whether it has seen all that is there. */
  isInTouch: boolean;
  /** Whether the next round of writing addresses is due. */
  isPublishing: boolean;
}

const newIngresses = defineTable<KubernetesObject>('ingress-nginx/ingresses');
const newClasses = defineTable<KubernetesObject>('ingress-nginx/ingressclasses');
const newServices = defineTable<KubernetesObject>('ingress-nginx/services');
const newPods = defineTable<KubernetesObject>('ingress-nginx/pods');
const newSlices = defineTable<KubernetesObject>('ingress-nginx/endpointslices', {
  service: (object) => serviceOf(object as unknown as EndpointSlice),
});

function serviceOf({ metadata }: Pick<EndpointSlice, 'metadata'>): string | undefined {
  const name = metadata?.labels?.['kubernetes.io/service-name'];
  return name === undefined ? undefined : `${metadata?.namespace}/${name}`;
}

export function createIngressNginx(config: IngressNginxConfig): IngressNginxState {
  const account = `system:serviceaccount:${config.namespace}:ingress-nginx`;
  const publishesNodes = !config.publishedAddress && !config.publishedService && !config.leavesStatus;
  const client = newClient(config.server, account, 'nginx-ingress-controller', {
    ingresses: { path: '/apis/networking.k8s.io/v1/ingresses', table: newIngresses },
    ingressclasses: { path: '/apis/networking.k8s.io/v1/ingressclasses', table: newClasses },
    services: { path: '/api/v1/services', table: newServices },
    endpointslices: { path: '/apis/discovery.k8s.io/v1/endpointslices', table: newSlices },
    ...(publishesNodes && { pods: { path: `/api/v1/namespaces/${config.namespace}/pods`, table: newPods } }),
  });
  return {
    client,
    recorder: newRecorder('nginx-ingress-controller', ''),
    config,
    isInTouch: false,
    isPublishing: false,
  };
}
