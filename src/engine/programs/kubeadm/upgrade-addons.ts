/** Source: cmd/kubeadm/app/cmd/phases/upgrade/addons.go */
import type { ConfigMap, Deployment } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { documentsIn } from '../../os/node/documents.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { coreDNSImage } from '../../os/node/manifests.ts';
import { tagOf } from '../../os/node/patch-releases.ts';
import { type Addon, addonObjects, isDisabled, proxyModeOf } from './addons.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';
import { instancesOf } from './upgrade-checks.ts';
import { tagIn } from './upgrade-manifests.ts';

const APPS = '/apis/apps/v1/namespaces/kube-system';

/** The addons wait for the last control-plane node, because kube-proxy must not be newer than any API server. */
export function* upgradeAddon(session: Session, settings: Settings, addon: Addon): Work {
  const manifest = session.read(manifestPath('kube-apiserver'));
  const skipping = `[upgrade/addon] Skipping the addon/${addon} phase.`;
  if (manifest === undefined) return session.say(`${skipping} Not a control plane node.`);
  if (isDisabled(addon, settings)) return session.say(`${skipping} The addon is disabled.`);
  const behind = instancesOf(session, 'kube-apiserver')
    .filter(({ node, version }) => node !== session.node.name && version !== tagIn(manifest))
    .map(({ node }) => node);
  if (behind.length > 0)
    return session.say(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.join(' ')}] have not been upgraded`,
    );
  yield* addon === 'coredns' ? upgradeCoreDns(session, settings) : upgradeProxy(session, settings);
}

/** Another version replaces the Deployment, of which only the number of replicas is kept. */
function* upgradeCoreDns(session: Session, settings: Settings): Work {
  const wanted = tagOf(coreDNSImage(session.version));
  const isCurrent = instancesOf(session, 'coredns').every(({ version }) => version === wanted);
  if (isCurrent && !session.flags.text('patches')) return;
  const path = `${APPS}/deployments/coredns`;
  const answer = yield* session.attempt({ method: 'GET', path });
  if (answer.status !== 200) return;
  const old = answer.body as Deployment;
  const usual = addonObjects(session, settings).find(({ kind }) => kind === 'Deployment') as Deployment;
  const next = isCurrent ? old : { ...usual, spec: { ...usual.spec, replicas: old.spec.replicas } };
  yield* session.call({ method: 'PUT', path, body: patched(session, 'corednsdeployment', next) });
  session.say('[addons] Applied essential addon: CoreDNS');
}

function* upgradeProxy(session: Session, settings: Settings): Work {
  const path = `${APPS}/daemonsets/kube-proxy`;
  if ((yield* session.attempt({ method: 'GET', path })).status !== 200) return;
  if (hasFeature(session.version, 'KubeadmExplicitProxyMode')) yield* writeProxyMode(session);
  const containers = [{ name: 'kube-proxy', image: `registry.k8s.io/kube-proxy:${settings.kubernetesVersion}` }];
  yield* session.patch(path, { spec: { template: { spec: { containers } } } });
  session.say('[addons] Applied essential addon: kube-proxy');
}

function* writeProxyMode(session: Session): Work {
  const path = '/api/v1/namespaces/kube-system/configmaps/kube-proxy';
  const { status, body } = yield* session.attempt({ method: 'GET', path });
  const [config] = status === 200 ? documentsIn((body as ConfigMap).data?.['config.conf'] ?? '') : [];
  if (config === undefined) return;
  const mode = proxyModeOf(session, config);
  if (mode !== config.mode) yield* session.patch(path, { data: { 'config.conf': goYaml({ ...config, mode }) } });
}
