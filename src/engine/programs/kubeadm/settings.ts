/** The ClusterConfiguration. Source: cmd/kubeadm/app/apis/kubeadm/v1beta4 */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { checkShape, documentsIn, type Shape } from '../../os/node/documents.ts';
import { ignoredLine, readOrFail, StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import { NEWEST, VERSIONS } from '../node-tools/packages.ts';
import { only } from '../node-tools/tool.ts';
import { type ComponentExtras, EXTRAS_SHAPE } from './component-extras.ts';
import type { Session, Work } from './session.ts';

export interface Settings {
  readonly kubernetesVersion: string;
  readonly controlPlaneEndpoint?: string;
  readonly networking: { readonly podSubnet?: string; readonly serviceSubnet: string };
  readonly apiServer?: ComponentExtras & { readonly certSANs?: readonly string[] };
  readonly controllerManager?: ComponentExtras;
  readonly scheduler?: ComponentExtras;
}

export const SETTINGS_PATH = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';

const SHAPE: Shape = {
  ...{ apiVersion: 'string', kind: 'string', kubernetesVersion: 'string', controlPlaneEndpoint: 'string' },
  ...{ clusterName: 'string', certificatesDir: 'string', imageRepository: 'string' },
  networking: { podSubnet: 'string', serviceSubnet: 'string', dnsDomain: 'string' },
  ...{ apiServer: { ...EXTRAS_SHAPE, certSANs: ['string'] }, controllerManager: EXTRAS_SHAPE, scheduler: EXTRAS_SHAPE },
};

function settingsIn(session: Session, text: string): Settings {
  const documents = documentsIn(text);
  const fields = documents.find(({ kind }) => kind === 'ClusterConfiguration') ?? {};
  const others = documents.filter((one) => one !== fields).map(({ kind }) => `the ${kind}`);
  for (const what of [...others, ...checkShape(fields, SHAPE, 'ClusterConfiguration')])
    session.io.err(ignoredLine(what));
  const given = fields as Partial<Settings>;
  const networking = { ...given.networking, serviceSubnet: given.networking?.serviceSubnet ?? '10.96.0.0/12' };
  return { ...given, kubernetesVersion: given.kubernetesVersion ?? session.version, networking };
}

/** A version as it is written in a flag or a file. */
export function versionOf(text: string): string {
  const version = /^(stable|latest)/.test(text) ? NEWEST : text.replace(/^v?/, 'v');
  if (!VERSIONS.includes(version)) throw only(`the versions ${VERSIONS.at(-1)} to ${NEWEST}`);
  return version;
}

/** What the flags and the file of `kubeadm init` say. */
export function givenSettings(session: Session): Settings {
  const { flags, io } = session;
  const path = flags.text('config');
  const file = settingsIn(session, path === undefined ? '' : readOrFail(io.world, io.path(path)));
  const podSubnet = flags.text('pod-network-cidr') ?? file.networking.podSubnet;
  const serviceSubnet = flags.text('service-cidr') ?? file.networking.serviceSubnet;
  for (const [field, subnet] of Object.entries({ podSubnet, serviceSubnet }))
    if (subnet !== undefined && !/^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}0\/([89]|1\d|2[0-4])$/.test(subnet))
      throw new StartError(`networking.${field}: Invalid value: "${subnet}": couldn't parse subnet`);
  const endpoint = flags.text('control-plane-endpoint') ?? file.controlPlaneEndpoint;
  const certSANs = [...flags.list('apiserver-cert-extra-sans'), ...(file.apiServer?.certSANs ?? [])];
  return {
    ...file,
    kubernetesVersion: versionOf(flags.text('kubernetes-version') ?? file.kubernetesVersion),
    networking: { serviceSubnet, ...(podSubnet && { podSubnet }) },
    ...(endpoint && { controlPlaneEndpoint: endpoint.replace(/(:\d+)?$/, (port) => port || ':6443') }),
    ...(certSANs.length > 0 && { apiServer: { ...file.apiServer, certSANs } }),
  };
}

export function* storedSettings(session: Session, tag?: string): Work<Settings> {
  if (tag)
    session.say(`[${tag}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`);
  const { data } = yield* session.call<ConfigMap>({ method: 'GET', path: SETTINGS_PATH });
  return settingsIn(session, data?.ClusterConfiguration ?? '');
}

export const settingsText = (settings: Settings): string =>
  goYaml({
    ...{ apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration', clusterName: 'kubernetes' },
    ...{ certificatesDir: PKI, imageRepository: 'registry.k8s.io', ...settings },
    networking: { dnsDomain: 'cluster.local', ...settings.networking },
  });

export const endpointOf = ({ node }: Session, settings: Settings): string =>
  settings.controlPlaneEndpoint ?? `${node.ip}:6443`;
