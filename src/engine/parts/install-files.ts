import { ingressNginx, metalLb } from '../../model/install-files/add-ons.ts';
import { envoyGateway, envoyQuickstart, gatewayApi } from '../../model/install-files/gateway-api.ts';
import { gatewayDefinitions } from '../../model/install-files/gateway-definitions.ts';
import { calico, flannel, weaveNet } from '../../model/install-files/pod-networks.ts';
import { DOWNLOADS } from '../programs/laptop/examples/downloads.ts';
import { addExamples, addStandIns } from '../programs/laptop/examples/index.ts';

const ENVOY_RELEASE = /^https:\/\/github\.com\/envoyproxy\/gateway\/releases\/.*\//.source;

/** Puts install files on the laptop, and at the addresses that guides name and that a web page may not read. */
export function load(): void {
  addExamples({
    'install/gateway-api': gatewayApi,
    'install/ingress-nginx': () => ingressNginx('kind', { 'node-role.kubernetes.io/control-plane': '' }),
    'install/metallb': metalLb,
  });
  addStandIns([
    [
      /^https:\/\/github\.com\/kubernetes-sigs\/gateway-api\/releases\/.*\/(standard|experimental)-install\.yaml$/,
      gatewayDefinitions,
    ],
    [new RegExp(`${ENVOY_RELEASE}install\\.yaml$`), () => envoyGateway()],
    [new RegExp(`${ENVOY_RELEASE}quickstart\\.yaml$`), envoyQuickstart],
    [/^https:\/\/github\.com\/(flannel-io|coreos)\/flannel\/(releases|raw)\/.*\/kube-flannel\.yml$/, flannel],
    [/^https:\/\/(docs\.projectcalico\.org|(projectcalico\.)?docs\.tigera\.io)\/.*\/calico\.yaml$/, calico],
    [
      /^https:\/\/(github\.com\/weaveworks\/weave\/releases\/.*\.yaml$|(cloud\.weave\.works|reweave\.azurewebsites\.net)\/k8s\/)/,
      weaveNet,
    ],
    ...DOWNLOADS,
  ]);
}
