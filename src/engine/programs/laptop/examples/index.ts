import { goYaml } from '../../../../model/api/go-yaml.ts';
import { ingressNginx, metalLb } from '../../../../model/install-files/add-ons.ts';
import { envoyGateway, envoyQuickstart, gatewayApi } from '../../../../model/install-files/gateway-api.ts';
import { gatewayDefinitions } from '../../../../model/install-files/gateway-definitions.ts';
import { calico, flannel, weaveNet } from '../../../../model/install-files/pod-networks.ts';
import { APPLICATIONS } from './applications.ts';
import { DOWNLOADS } from './downloads.ts';
import { METRICS_SERVER_RELEASE, metricsServerRelease } from './metrics-server.ts';
import { PODS } from './pods.ts';

type Manifest = () => readonly object[];
/** It gets the groups of the pattern that the address has matched. */
type Text = (...groups: string[]) => string;

const ENVOY_RELEASE = /^https:\/\/github\.com\/envoyproxy\/gateway\/releases\/.*\//.source;

const INSTALL_FILES: Readonly<Record<string, Manifest>> = {
  'install/gateway-api': gatewayApi,
  'install/ingress-nginx': () => ingressNginx('kind', { 'node-role.kubernetes.io/control-plane': '' }),
  'install/metallb': metalLb,
};

/** By the addresses that guides name, and that a web page may not read. */
const STAND_INS: readonly (readonly [address: RegExp, content: Manifest | Text])[] = [
  [METRICS_SERVER_RELEASE, () => metricsServerRelease()],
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
];

let texts: ReadonlyMap<string, string> | undefined;

export const yamlOf = (objects: readonly object[]): string => objects.map((one) => goYaml(one)).join('---\n');

/** Files with the objects and names of those under https://k8s.io/examples/, by their path there, and install files. */
export function examples(): ReadonlyMap<string, string> {
  texts ??= new Map([
    ...Object.entries({ ...APPLICATIONS, ...PODS }).map(
      ([path, objects]) => [`${path}.yaml`, yamlOf(objects)] as const,
    ),
    ...Object.entries(INSTALL_FILES).map(([path, manifest]) => [`${path}.yaml`, yamlOf(manifest())] as const),
  ]);
  return texts;
}

/** Our own version of an install file, a key or a program whose server does not let web pages read it. */
export function standInFor(url: string): string | undefined {
  const [address, content] = STAND_INS.find(([one]) => one.test(url)) ?? [];
  const made = content?.(...(address?.exec(url)?.slice(1) ?? []));
  return typeof made === 'object' ? yamlOf(made) : made;
}
