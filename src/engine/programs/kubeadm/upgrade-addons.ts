/** Source: cmd/kubeadm/app/cmd/phases/upgrade/addons.go */
import type { ConfigMap, Deployment } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { documentsIn } from '../../os/node/documents.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { type Addon, addonObjects, isDisabled, proxyModeOf } from './addons.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';
import { instancesOf } from './upgrade-checks.ts';
import { tagIn } from './upgrade-manifests.ts';

const CONFIG_MAPS = '/api/v1/namespaces/kube-system/configmaps';
const COREDNS = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';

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
  // A cluster with the option `addons: false`, or whose `kubeadm init` skipped the addon, has no such ConfigMap.
  const { status, body } = yield* session.attempt({ method: 'GET', path: `${CONFIG_MAPS}/${addon}` });
  if (status === 404)
    return session.io.err(
      `${OWN_PREFIX}${addon} is skipped because its ConfigMap is missing; a real kubeadm installs it unless it is disabled`,
    );
  yield* addon === 'coredns' ? upgradeCoreDns(session, settings) : upgradeProxy(session, settings, body as ConfigMap);
}

/** Replaces the Deployment, and keeps only its number of replicas. */
function* upgradeCoreDns(session: Session, settings: Settings): Work {
  const { status, body } = yield* session.attempt({ method: 'GET', path: COREDNS });
  const usual = addonObjects(session, settings).find(({ kind }) => kind === 'Deployment') as Deployment;
  const { replicas } = (status === 200 ? (body as Deployment) : usual).spec;
  yield* session.create(patched(session, 'corednsdeployment', { ...usual, spec: { ...usual.spec, replicas } }), true);
  session.say('[addons] Applied essential addon: CoreDNS');
}

/** Replaces the DaemonSet, so that only the settings in the ConfigMap survive. */
function* upgradeProxy(session: Session, settings: Settings, configMap: ConfigMap | undefined): Work {
  if (hasFeature(session.version, 'KubeadmExplicitProxyMode')) yield* writeProxyMode(session, configMap);
  for (const object of addonObjects(session, settings))
    if (object.kind === 'DaemonSet' && object.metadata.name === 'kube-proxy') yield* session.create(object, true);
  session.say('[addons] Applied essential addon: kube-proxy');
}

function* writeProxyMode(session: Session, configMap: ConfigMap | undefined): Work {
  const path = `${CONFIG_MAPS}/kube-proxy`;
  const [config] = documentsIn(configMap?.data?.['config.conf'] ?? '');
  if (config === undefined) return;
  const mode = proxyModeOf(session, config);
  if (mode !== config.mode) yield* session.patch(path, { data: { 'config.conf': goYaml({ ...config, mode }) } });
}
