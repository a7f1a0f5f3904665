/** What a real cluster has installed before anybody writes an autoscaler, an Ingress or a Gateway. */
import { goYaml } from '../../model/api/go-yaml.ts';
import { ADD_ONS, type AddOn } from '../../model/figures/figure.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { gatewayApi } from '../../model/install-files/gateway-api.ts';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';

const written = (objects: readonly object[]): string => objects.map((object) => goYaml(object)).join('---\n');

/** Without `needs`, it is installed only by name. */
interface Known {
  readonly needs?: RegExp;
  readonly has?: RegExp;
  manifest(): string;
}

const KNOWN: Readonly<Record<AddOn, Known>> = {
  'metrics-server': {
    needs: /HorizontalPodAutoscaler|kubectl (autoscale|top)\b/,
    has: /metrics-server/,
    manifest: () => metricsServer,
  },
  'ingress-nginx': {
    needs: /kind"?: *"?Ingress\b|kubectl create ingress\b/,
    has: /kind"?: *"?IngressClass\b/,
    manifest: () => written(ingressNginx('kind', { 'node-role.kubernetes.io/control-plane': '' })),
  },
  // The text of a figure does not say when it was written, so the usual add-on has to keep its entrance.
  'ingress-nginx-on-worker': {
    manifest: () => written(ingressNginx('kind', { 'kubernetes.io/hostname': 'kind-worker' })),
  },
  'gateway-api': {
    needs: /gateway\.networking\.k8s\.io/,
    has: /kind"?: *"?CustomResourceDefinition\b/,
    manifest: () => written(gatewayApi()),
  },
};

/** Those that these manifests and commands need, and do not install themselves. */
export const addOnsFor = (text: string): AddOn[] =>
  ADD_ONS.filter((name) => KNOWN[name].needs?.test(text) && !KNOWN[name].has?.test(text));

export const manifestOf = (name: AddOn): string => KNOWN[name].manifest();
