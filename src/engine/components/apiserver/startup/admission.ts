/** The admission plugins that an API server's flags can switch. Source: pkg/kubeapiserver/options/plugins.go */

import type { Pod, Service } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { forbidden } from '../../../api/status.ts';
import type { Plugins } from '../admission/index.ts';
import type { Plugin } from '../admission/plugin.ts';
import { spokenName } from '../server.ts';
import type { ApiServerConfig } from '../state.ts';
import { type PodSecurityConfig, withPodSecurityConfig } from './pod-security-config.ts';

const words = (text: string): string[] => text.split(/\s+/);

/** The default plugins that do nothing in the model of this version. */
export const idlePlugins = (version: string | undefined): string[] => [
  ...words('ClusterTrustBundleAttest PodTopologyLabels'),
  ...(hasFeature(version, 'NodeDeclaredFeatures') ? [] : ['NodeDeclaredFeatureValidator']),
  ...(hasFeature(version, 'MutatingAdmissionPolicy') ? [] : ['MutatingAdmissionPolicy']),
  ...(hasFeature(version, 'WorkloadAdmissionPlugins')
    ? words('JobValidation PodGroupProtection PodGroupWorkloadExists')
    : []),
];

export const defaultPlugins = (version: string | undefined): string[] => [
  ...idlePlugins(version),
  ...(hasFeature(version, 'PodResizeValidator') ? ['PodResizeValidator'] : []),
  ...words(`NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition PodSecurity Priority
  DefaultTolerationSeconds DefaultStorageClass StorageObjectInUseProtection PersistentVolumeClaimResize RuntimeClass
  CertificateApproval CertificateSigning CertificateSubjectRestriction DefaultIngressClass MutatingAdmissionWebhook
  ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota NodeDeclaredFeatureValidator
  MutatingAdmissionPolicy`),
];

/** Runs a change on a pod that is being created. */
const onNewPod =
  (change: (pod: Pod, handling: Parameters<Plugin>[0]) => Pod['spec'] | string): Plugin =>
  (handling, verb, object) => {
    if (object.kind !== 'Pod' || verb !== 'create' || handling.info.subresource !== '') return { object };
    const spec = change(object as Pod, handling);
    if (typeof spec === 'string') return { status: forbidden(handling.info.resource, spokenName(object), spec) };
    return { object: { ...object, spec } as Pod };
  };

/** Those that are off unless somebody asks for them, and that the model has. Source: plugin/pkg/admission */
export const OPTIONAL_PLUGINS: Readonly<Record<string, Plugin>> = {
  AlwaysAdmit: (_handling, _verb, object) => ({ object }),
  AlwaysPullImages: onNewPod(({ spec }) => {
    const pulled = (list: Pod['spec']['containers']) =>
      list.map((one) => ({ ...one, imagePullPolicy: 'Always' as const }));
    return {
      ...spec,
      containers: pulled(spec.containers),
      ...(spec.initContainers && { initContainers: pulled(spec.initContainers) }),
    };
  }),
  PodNodeSelector: onNewPod(({ spec }, { state, info }) => {
    const namespace = state.objects.get(`/registry/namespaces/${info.namespace}`);
    const selector = namespace?.metadata.annotations?.['scheduler.alpha.kubernetes.io/node-selector'] ?? '';
    const pairs = selector
      .split(',')
      .filter((pair) => pair.includes('='))
      .map((pair) => pair.trim().split('=') as [string, string]);
    if (pairs.some(([key, value]) => (spec.nodeSelector?.[key] ?? value) !== value))
      return 'pod node label selector conflicts with its namespace node label selector';
    return pairs.length === 0
      ? spec
      : { ...spec, nodeSelector: { ...spec.nodeSelector, ...Object.fromEntries(pairs) } };
  }),
  DenyServiceExternalIPs: ({ info }, _verb, object, old) => {
    const [now = [], before = []] = [object, old].map((one) => (one as Service | undefined)?.spec?.externalIPs);
    if (object.kind !== 'Service' || now.every((address) => before.includes(address))) return { object };
    return {
      status: forbidden(info.resource, spokenName(object), 'Use of external IPs is denied by admission control'),
    };
  },
};

export const knownPlugins = (version: string | undefined): string[] => [
  ...defaultPlugins(version),
  ...Object.keys(OPTIONAL_PLUGINS),
  ...words(`NodeRestriction AlwaysDeny NamespaceAutoProvision NamespaceExists LimitPodHardAntiAffinityTopology
  ImagePolicyWebhook PodTolerationRestriction EventRateLimit ExtendedResourceToleration
  OwnerReferencesPermissionEnforcement`),
];

/** Puts the tolerations of the flags in front of DefaultTolerationSeconds, which then finds them there. */
const withSeconds = (usual: Plugin, seconds: Readonly<Record<string, number>>): Plugin => {
  const add = onNewPod(({ spec }) => {
    const { tolerations = [] } = spec;
    const added = Object.entries(seconds)
      .map(([taint, tolerationSeconds]) => ({
        key: `node.kubernetes.io/${taint}`,
        operator: 'Exists' as const,
        effect: 'NoExecute' as const,
        tolerationSeconds,
      }))
      .filter(
        ({ key }) =>
          !tolerations.some((one) => (one.key || key) === key && (one.effect || 'NoExecute') === 'NoExecute'),
      );
    return added.length === 0 ? spec : { ...spec, tolerations: [...tolerations, ...added] };
  });
  return (handling, verb, object, old) => {
    const result = add(handling, verb, object, old);
    return 'object' in result ? usual(handling, verb, result.object, old) : result;
  };
};

export function admissionPlugins(config: ApiServerConfig, usual: Plugins, isMutating: boolean): Plugins {
  const { disabledPlugins = [], enabledPlugins = [], tolerationSeconds = {} } = config;
  const { podSecurity } = config as { podSecurity?: PodSecurityConfig };
  const configured = (name: string, plugin: Plugin): Plugin => {
    if (name === 'DefaultTolerationSeconds') return withSeconds(plugin, tolerationSeconds);
    return name === 'PodSecurity' && podSecurity ? withPodSecurityConfig(plugin, podSecurity) : plugin;
  };
  const kept = usual
    .filter(([name]) => !name.split(', ').every((one) => disabledPlugins.includes(one)))
    .map(([name, plugin]) => [name, configured(name, plugin)] as const);
  return [
    ...kept,
    ...Object.entries(isMutating ? OPTIONAL_PLUGINS : {}).filter(([name]) => enabledPlugins.includes(name)),
  ];
}
