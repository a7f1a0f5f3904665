import { definition as gateway } from '../components/gateway/index.ts';
import { definition as ingressNginx } from '../components/ingress-nginx/index.ts';
import { definition as metalLbController } from '../components/metallb/controller.ts';
import { definition as metalLbSpeaker } from '../components/metallb/speaker.ts';
import type { Parts } from '../kernel/parts.ts';
import { answer } from '../os/network/http-proxy/answer.ts';
import { objectionTo } from '../os/network/http-proxy/certificates.ts';
import { explain } from '../os/network/http-proxy/explain.ts';

/** Each has a name of its own, so that several can run on one node. */
const others = ['envoy-gateway', 'nginx-gateway'].map((component) => ({ ...gateway, component }));

const definitions: Parts['routing']['definitions'] = [
  gateway,
  ...others,
  ingressNginx,
  metalLbController,
  metalLbSpeaker,
];

/** What brings requests into a cluster: the controllers of Ingresses and Gateways, and MetalLB. */
export default {
  answer,
  explain,
  objectionTo,
  definitions,
} satisfies Parts['routing'];
