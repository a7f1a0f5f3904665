/** Source: cmd/kubeadm/app/phases/addons */
import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { mapTexts } from '../../../model/api/unvalidated.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { dnsAddress } from '../../os/network/machine-names.ts';
import { accounts, addons } from '../../os/node/addons.ts';
import { documentsIn, type Fields } from '../../os/node/documents.ts';
import { coreDNSImage } from '../../os/node/manifests.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import { endpointOf, type Settings, withDomain } from './settings.ts';

export type Addon = 'coredns' | 'kube-proxy';

export const isDisabled = (addon: Addon, { dns, proxy }: Settings): boolean =>
  (addon === 'coredns' ? dns : proxy)?.disabled === true;

export function* installAddon(session: Session, settings: Settings, addon: Addon): Work {
  const isDns = addon === 'coredns';
  if (isDisabled(addon, settings)) return session.say(`[addons] Skipping the disabled addon: ${addon}`);
  const objects = addonObjects(session, settings)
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

export function addonObjects(session: Session, settings: Settings): KubernetesObject[] {
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const endpoint = endpointOf(session, settings);
  const version = settings.kubernetesVersion;
  const proxy = { endpoint, config: { mode: proxyModeOf(session) } };
  const usual = [...accounts(), ...addons(podSubnet, dnsAddress(serviceSubnet), proxy, version)];
  // The version of CoreDNS follows kubeadm, and not the control plane.
  return mapTexts(usual, (text) =>
    text === coreDNSImage(version) ? coreDNSImage(session.version) : withDomain(text, settings),
  );
}

/** The mode that kubeadm writes for a KubeProxyConfiguration. The warning's wording is the model's own. */
export function proxyModeOf({ version, io }: Session, config: Fields = {}): string {
  const mode = String(config.mode ?? '');
  if (!hasFeature(version, 'KubeadmExplicitProxyMode')) return mode;
  if (mode === 'ipvs')
    io.err(
      'WARNING: the "ipvs" mode of kube-proxy is deprecated since v1.35. Use "nftables", or "iptables" on older kernels.',
    );
  return mode || 'iptables';
}

function configured(session: Session, object: KubernetesObject): KubernetesObject {
  if (object.kind === 'Deployment') return patched(session, 'corednsdeployment', object);
  const { data } = object as ConfigMap;
  const given = session.documents.KubeProxyConfiguration;
  if (data?.['config.conf'] === undefined || given === undefined) return object;
  const [usual] = documentsIn(data['config.conf']);
  const config = applyMergePatch(usual, {
    ...given,
    clusterCIDR: given.clusterCIDR || usual?.clusterCIDR,
    mode: proxyModeOf(session, given),
  });
  return { ...object, data: { ...data, 'config.conf': goYaml(config) } } as ConfigMap;
}
