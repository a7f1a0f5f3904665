/** The way of a KubeletConfiguration to a node. Source: cmd/kubeadm/app/{componentconfigs,phases/kubelet} */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { kubeletFields } from '../../components/kubelet/startup/fields.ts';
import { checkShape, documentsIn, type Fields } from '../../os/node/documents.ts';
import { StartError, wrapped } from '../../os/node/flags.ts';
import { KUBELET_CONFIG, KUBELET_FLAGS, kubeletConfiguration } from '../../os/node/given-files.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';

const KIND = 'KubeletConfiguration';

/** What `--config` and the cluster's domain say of all kubelets. */
export function givenKubeletFields({ documents }: Session, { networking: { dnsDomain } }: Settings): Fields {
  return { ...(dnsDomain && { clusterDomain: dnsDomain }), ...documents[KIND] };
}

/** What the ConfigMap `kubelet-config` says. */
export function* storedKubeletFields(session: Session): Work<Fields> {
  const path = '/api/v1/namespaces/kube-system/configmaps/kubelet-config';
  const { data } = yield* session.call<ConfigMap>({ method: 'GET', path });
  return wrapped('failed to get component configs', () => {
    if (data?.kubelet === undefined)
      throw new StartError('unexpected error when reading kubelet-config ConfigMap: kubelet key value pair missing');
    const [fields = {}] = documentsIn(data.kubelet);
    for (const name of checkShape(fields, kubeletFields(session.version), KIND))
      session.io.err(`error unmarshaling configuration ${KIND}: strict decoding error: unknown field "${name}"`);
    return fields;
  });
}

/** The text of a node's file: these fields over kubeadm's defaults, and then the patches. */
export function kubeletConfigText(session: Session, { networking }: Settings, fields: Fields): string {
  const known = Object.entries(fields).filter(([name]) => Object.hasOwn(kubeletFields(session.version), name));
  const whole = applyMergePatch(kubeletConfiguration(networking.serviceSubnet), Object.fromEntries(known)) as Fields;
  return goYaml(patched(session, 'kubeletconfiguration', whole));
}

export interface Registration {
  readonly taints?: readonly { readonly key?: string; readonly value?: string; readonly effect?: string }[];
  readonly kubeletExtraArgs?: readonly { readonly name: string; readonly value: string }[];
}

export const registrationOf = ({ documents }: Session): Registration =>
  (documents.InitConfiguration ?? documents.JoinConfiguration)?.nodeRegistration ?? {};

export const taintText = ({ key, value, effect }: NonNullable<Registration['taints']>[number]): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

/** A worker registers with its taints, whereas a control-plane node gets them afterwards. */
export function* startKubelet(session: Session, settings: Settings, fields: Fields, isWorker: boolean): Work {
  yield* session.announce('kubelet');
  const { taints = [], kubeletExtraArgs = [] } = registrationOf(session);
  const flags = kubeletExtraArgs.map(({ name, value }) => `--${name}=${value}`);
  if (isWorker && taints.length > 0) flags.push(`--register-with-taints=${taints.map(taintText).join()}`);
  session.write({
    [KUBELET_CONFIG]: kubeletConfigText(session, settings, fields),
    [KUBELET_FLAGS]: `KUBELET_KUBEADM_ARGS="${flags.join(' ')}"\n`,
  });
  session.say(`[kubelet-start] Writing kubelet environment file with flags to file "${KUBELET_FLAGS}"
[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG}"`);
  if (session.wouldOnly('start the kubelet')) return;
  session.say('[kubelet-start] Starting the kubelet');
  yield* session.shell('systemctl daemon-reload; systemctl restart kubelet');
}
