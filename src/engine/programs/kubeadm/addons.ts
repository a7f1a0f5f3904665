/** Source: cmd/kubeadm/app/phases/addons */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { dnsAddress } from '../../os/network/machine-names.ts';
import { accounts, addons } from '../../os/node/addons.ts';
import { documentsIn } from '../../os/node/documents.ts';
import { KUBERNETES_VERSION } from '../../os/node/manifests.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import { endpointOf, type Settings, withDomain } from './settings.ts';

export type Addon = 'coredns' | 'kube-proxy';

export const isDisabled = (addon: Addon, { dns, proxy }: Settings): boolean =>
  (addon === 'coredns' ? dns : proxy)?.disabled === true;

export function* installAddon(session: Session, settings: Settings, addon: Addon): Work {
  const isDns = addon === 'coredns';
  if (isDisabled(addon, settings)) return session.say(`[addons] Skipping the disabled addon: ${addon}`);
  const objects = objectsOf(session, settings)
    .filter(({ metadata }) => (isDns ? /dns/ : /prox/).test(metadata.name))
    .map((object) => configured(session, object));
  if (session.flags.isOn('print-manifest')) return session.io.out(objects.map((one) => `---\n${goYaml(one)}`).join(''));
  session.connect();
  yield* session.announce('addons');
  // A Corefile that exists is kept.
  const replaced = isDns ? ['Deployment'] : ['ConfigMap', 'DaemonSet'];
  for (const object of objects) yield* session.create(object, replaced.includes(object.kind));
  session.say(`[addons] Applied essential addon: ${isDns ? 'CoreDNS' : addon}`);
}

function objectsOf(session: Session, settings: Settings): KubernetesObject[] {
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const endpoint = endpointOf(session, settings);
  const text = JSON.stringify([...accounts(), ...addons(podSubnet, dnsAddress(serviceSubnet), { endpoint })]);
  return JSON.parse(withDomain(text, settings).replaceAll(KUBERNETES_VERSION, settings.kubernetesVersion));
}

function configured(session: Session, object: KubernetesObject): KubernetesObject {
  if (object.kind === 'Deployment') return patched(session, 'corednsdeployment', object);
  const { data } = object as ConfigMap;
  const given = session.documents.KubeProxyConfiguration;
  if (data?.['config.conf'] === undefined || given === undefined) return object;
  const [usual] = documentsIn(data['config.conf']);
  return { ...object, data: { ...data, 'config.conf': goYaml(applyMergePatch(usual, given)) } } as ConfigMap;
}
