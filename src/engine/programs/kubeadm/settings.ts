/** The ClusterConfiguration. Source: cmd/kubeadm/app/apis/kubeadm/v1beta4 */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { checkSubdomain } from '../../../model/api/names.ts';
import type { Fields } from '../../os/node/documents.ts';
import { StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import { type ComponentExtras, SECTIONS } from './component-extras.ts';
import { API_VERSION, readConfig } from './config-file.ts';
import type { Session, Work } from './session.ts';
import { versionOf } from './versions.ts';

export interface Settings {
  readonly kubernetesVersion: string;
  readonly controlPlaneEndpoint?: string;
  readonly networking: { readonly podSubnet?: string; readonly serviceSubnet: string; readonly dnsDomain?: string };
  readonly apiServer?: ComponentExtras & { readonly certSANs?: readonly string[] };
  readonly controllerManager?: ComponentExtras;
  readonly scheduler?: ComponentExtras;
  readonly etcd?: { readonly local?: LocalEtcd };
  readonly dns?: { readonly disabled?: boolean };
  readonly proxy?: { readonly disabled?: boolean };
  readonly certificateValidityPeriod?: string;
  readonly caCertificateValidityPeriod?: string;
}

interface LocalEtcd extends ComponentExtras {
  readonly dataDir?: string;
  readonly serverCertSANs?: readonly string[];
  readonly peerCertSANs?: readonly string[];
}

export const SETTINGS_PATH = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';

/** What a file for `kubeadm init` may hold. */
export const SETTINGS_KINDS = [
  'InitConfiguration',
  'ClusterConfiguration',
  'KubeletConfiguration',
  'KubeProxyConfiguration',
];

function withDefaults(session: Session, fields: Fields = {}): Settings {
  const given = fields as Partial<Settings>;
  const networking = { ...given.networking, serviceSubnet: given.networking?.serviceSubnet || '10.96.0.0/12' };
  return { ...given, kubernetesVersion: given.kubernetesVersion || session.version, networking };
}

/** What the flags and the file of `kubeadm init` say. */
export function givenSettings(session: Session): Settings {
  const { flags, documents } = session;
  const file = withExtraArguments(session, withDefaults(session, documents.ClusterConfiguration));
  const dnsDomain = flags.text('service-dns-domain') ?? file.networking.dnsDomain;
  const podSubnet = flags.text('pod-network-cidr') ?? file.networking.podSubnet;
  const serviceSubnet = flags.text('service-cidr') ?? file.networking.serviceSubnet;
  for (const [field, subnet] of Object.entries({ podSubnet, serviceSubnet }))
    if (subnet && !/^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}0\/([89]|1\d|2[0-4])$/.test(subnet))
      throw new StartError(`networking.${field}: Invalid value: "${subnet}": couldn't parse subnet`);
  const endpoint = flags.text('control-plane-endpoint') ?? file.controlPlaneEndpoint;
  const certSANs = [...flags.list('apiserver-cert-extra-sans'), ...(file.apiServer?.certSANs ?? [])];
  const [complaint] = dnsDomain ? checkSubdomain(dnsDomain) : [];
  if (complaint) throw new StartError(`networking.dnsDomain: Invalid value: "${dnsDomain}": ${complaint}`);
  return {
    ...file,
    kubernetesVersion: versionOf(flags.text('kubernetes-version') ?? file.kubernetesVersion, session.version),
    networking: { serviceSubnet, ...(podSubnet && { podSubnet }), ...(dnsDomain && { dnsDomain }) },
    ...(endpoint && { controlPlaneEndpoint: endpoint.replace(/(:\d+)?$/, (port) => port || ':6443') }),
    ...(certSANs.length > 0 && { apiServer: { ...file.apiServer, certSANs } }),
  };
}

/** The deprecated flags such as `--scheduler-extra-args`, which only single phases have. */
function withExtraArguments({ flags }: Session, settings: Settings): Settings {
  const sections = Object.entries(SECTIONS).flatMap(([component, section]) => {
    const extraArgs = flags.list(`${component.replace('kube-', '')}-extra-args`).map((pair) => {
      const [name = '', value = ''] = pair.split(/=(.*)/);
      return { name, value };
    });
    return extraArgs.length === 0 ? [] : [[section, { ...settings[section], extraArgs }]];
  });
  return { ...settings, ...Object.fromEntries(sections) };
}

export function* storedSettings(session: Session, tag?: string): Work<Settings> {
  if (tag)
    session.say(`[${tag}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`);
  const { data } = yield* session.call<ConfigMap>({ method: 'GET', path: SETTINGS_PATH });
  const reader = {
    kinds: ['ClusterConfiguration'],
    version: session.version,
    nodeName: session.node.name,
    warn: (line: string) => session.io.err(line),
  };
  return withDefaults(session, readConfig(data?.ClusterConfiguration ?? '', reader).documents.ClusterConfiguration);
}

export const settingsText = (settings: Settings): string =>
  goYaml({
    apiVersion: API_VERSION,
    kind: 'ClusterConfiguration',
    clusterName: 'kubernetes',
    certificatesDir: PKI,
    imageRepository: 'registry.k8s.io',
    ...settings,
    networking: { dnsDomain: 'cluster.local', ...settings.networking },
  });

/** Puts the cluster's own domain into a text that has the usual one. */
export const withDomain = (text: string, { networking: { dnsDomain = 'cluster.local' } }: Settings): string =>
  text.replaceAll('cluster.local', dnsDomain);

export const endpointOf = ({ node }: Session, settings: Settings): string =>
  settings.controlPlaneEndpoint ?? `${node.ip}:6443`;
