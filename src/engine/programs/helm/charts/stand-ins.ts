import { goYaml } from '../../../../model/api/go-yaml.ts';
import { envoyGateway } from '../../../../model/install-files/gateway-api.ts';
import { pack } from '../archive.ts';

/** Our own version of a chart that guides take from an OCI registry. It has no values. */
export function standInChart(reference: string, wanted: string): string | undefined {
  if (reference !== 'oci://docker.io/envoyproxy/gateway-helm') return undefined;
  const version = /^v?\d+\.\d+\.\d+$/.test(wanted) ? wanted.replace(/^v?/, 'v') : 'v1.6.0';
  const name = 'gateway-helm';
  const description = "Orrery's stand-in for the chart of Envoy Gateway";
  const files = new Map([
    ['Chart.yaml', goYaml({ apiVersion: 'v2', name, description, version, appVersion: version })],
  ]);
  for (const object of envoyGateway(version) as { kind: string; metadata: { name: string } }[]) {
    const { kind, metadata } = object;
    const text = goYaml(object).replaceAll('envoy-gateway-system', '{{ .Release.Namespace }}');
    if (kind === 'CustomResourceDefinition') files.set(`crds/${metadata.name}.yaml`, text);
    else if (kind !== 'Namespace') files.set(`templates/${kind.toLowerCase()}.yaml`, text);
  }
  return pack(name, files);
}
