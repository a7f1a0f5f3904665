/** The ConfigMaps that kubeadm leaves in a cluster. Source: cmd/kubeadm/app/phases/{uploadconfig,bootstraptoken} */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { dnsAddress } from '../../os/network/machine-names.ts';
import { certificatePem } from '../../os/node/certificates.ts';
import { documentsIn } from '../../os/node/documents.ts';
import { configMaps } from '../../setup/config-maps.ts';
import { authority } from './certs.ts';
import { givenKubeletFields } from './kubelet-config.ts';
import type { Session, Work } from './session.ts';
import { endpointOf, type Settings, settingsText } from './settings.ts';

type Data = Readonly<Record<string, string>>;

/** Stores a ConfigMap with changes to its usual data, and the role that lets nodes read it. */
function* upload(session: Session, settings: Settings, name: string, change: (usual: Data) => Data): Work {
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const endpoint = endpointOf(session, settings);
  const all = configMaps({ endpoint, podSubnet, serviceSubnet, dnsIP: dnsAddress(serviceSubnet) });
  const [configMap, ...access] = all.slice(all.findIndex(({ metadata }) => metadata.name === name)).slice(0, 3);
  yield* session.create({ ...configMap, data: change((configMap as ConfigMap).data ?? {}) } as ConfigMap, true);
  for (const object of access) yield* session.create(object);
}

export const STORING_SETTINGS =
  '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace';

export function* uploadSettings(session: Session, settings: Settings): Work {
  session.connect();
  yield* session.announce('upload');
  yield* upload(session, settings, 'kubeadm-config', () => ({ ClusterConfiguration: settingsText(settings) }));
  session.say(STORING_SETTINGS);
}

export function* uploadKubeletConfig(session: Session, settings: Settings): Work {
  session.connect();
  yield* session.announce('upload');
  yield* upload(session, settings, 'kubelet-config', ({ kubelet = '' }) => ({
    kubelet: goYaml({ ...documentsIn(kubelet)[0], ...givenKubeletFields(session, settings) }),
  }));
  session.say(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
}

export function* uploadClusterInfo(session: Session, settings: Settings): Work {
  const ca = encodeBase64(certificatePem(authority(session)));
  yield* upload(session, settings, 'cluster-info', ({ kubeconfig = '' }) => ({
    kubeconfig: kubeconfig.replace(/(authority-data: )\S+/, `$1${ca}`),
  }));
}
