import { definition as gatewayController } from '../components/gateway/index.ts';
import { definition as ingressNginx } from '../components/ingress-nginx/index.ts';
import { definition as metalLbController } from '../components/metallb/controller.ts';
import { definition as metalLbSpeaker } from '../components/metallb/speaker.ts';
import { addComponents } from '../components.ts';
import { answer } from '../os/network/http-proxy/answer.ts';
import { explain } from '../os/network/http-proxy/explain.ts';
import { type Routing, routing } from '../os/network/proxy-config.ts';
import { announcerOf } from '../packets/announcers.ts';

/** Puts into the engine what brings requests into a cluster: the controllers of Ingresses and Gateways, and MetalLB. */
export function load(): void {
  // Each has a name of its own, so that several can run on one node.
  const others = ['envoy-gateway', 'nginx-gateway'].map((component) => ({ ...gatewayController, component }));
  addComponents(gatewayController, ...others, ingressNginx, metalLbController, metalLbSpeaker);
  Object.assign(routing, { answer, explain, announcerOf } satisfies Routing);
}
