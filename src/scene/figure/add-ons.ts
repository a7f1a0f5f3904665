/** The manifests of the add-ons that a figure can install. */
import { goYaml } from '../../model/api/go-yaml.ts';
import type { AddOn } from '../../model/figures/figure.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { gatewayApi } from '../../model/install-files/gateway-api.ts';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';

const written = (objects: readonly object[]): string => objects.map((object) => goYaml(object)).join('---\n');

const MANIFESTS: Readonly<Record<AddOn, () => string>> = {
  'metrics-server': () => metricsServer,
  'ingress-nginx': () => written(ingressNginx('kind', { 'node-role.kubernetes.io/control-plane': '' })),
  // The text of a figure does not say when it was written, so the usual add-on has to keep its entrance.
  'ingress-nginx-on-worker': () => written(ingressNginx('kind', { 'kubernetes.io/hostname': 'kind-worker' })),
  'gateway-api': () => written(gatewayApi()),
};

export const manifestOf = (name: AddOn): string => MANIFESTS[name]();
