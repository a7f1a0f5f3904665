import type {
  Container,
  ContainerPort,
  EphemeralContainer,
  HTTPGetAction,
  LifecycleHandler,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Probe,
  ResourceRequirements,
  Volume,
  VolumeProjection,
} from '../../../../model/api/generated/types.ts';
import { pullPolicyOf } from '../../../../model/api/pull-policy.ts';
import { roundUpToMilli } from '../../../../model/api/quantity.ts';
import { fill, mapField, mapShared, put, without } from '../../share.ts';
import { defaultPodResources } from './pod-resources.ts';

const FILE_MODE = 420;
const TOKEN_SECONDS = 3600;
const FIELD_REF = { apiVersion: 'v1' };

/**
 * Defaults of a Pod: those of its spec, and requests that follow from limits.
 * Source: pkg/apis/core/v1/defaults.go (SetDefaults_Pod)
 */
export function defaultPod(pod: Pod): Pod {
  let spec = defaulted.get(pod.spec);
  if (spec === undefined) {
    spec = withPodDefaults(pod.spec);
    defaulted.set(pod.spec, spec);
  }
  return put(pod, 'spec', spec);
}

/** Replicas bring the very same spec, and then share the result and the fields that it sets. */
const defaulted = new WeakMap<PodSpec, PodSpec>();

function withPodDefaults(given: PodSpec): PodSpec {
  let spec = fill(defaultPodSpec(given), { enableServiceLinks: true });
  if (spec.hostNetwork === true) {
    spec = mapField(spec, 'containers', (list) => mapShared(list, withHostPorts));
    spec = mapField(spec, 'initContainers', (list) => mapShared(list, withHostPorts));
  }
  spec = mapField(spec, 'containers', (list) => mapShared(list, withRequestsFromLimits));
  spec = mapField(spec, 'initContainers', (list) => mapShared(list, withRequestsFromLimits));
  spec = defaultPodResources(spec);
  return (spec.terminationGracePeriodSeconds ?? 0) < 0 ? put(spec, 'terminationGracePeriodSeconds', 1) : spec;
}

/** Templates get the defaults of a spec, but not those of a Pod. */
export function defaultPodTemplate(template: PodTemplateSpec): PodTemplateSpec {
  return template.spec === undefined ? template : put(template, 'spec', defaultPodSpec(template.spec));
}

const SPEC_DEFAULTS: Partial<PodSpec> = {
  restartPolicy: 'Always',
  dnsPolicy: 'ClusterFirst',
  schedulerName: 'default-scheduler',
  terminationGracePeriodSeconds: 30,
  securityContext: Object.freeze({}),
};

/** Source: pkg/apis/core/v1/defaults.go (SetDefaults_PodSpec) and the conversion of `serviceAccount` beside it */
function defaultPodSpec(given: PodSpec): PodSpec {
  let spec = fill(given, SPEC_DEFAULTS);
  const account = spec.serviceAccountName ?? spec.serviceAccount;
  if (account !== undefined) spec = put(put(spec, 'serviceAccountName', account), 'serviceAccount', account);
  spec = mapField(spec, 'volumes', (list) => mapShared(list, defaultVolume));
  spec = mapField(spec, 'initContainers', (list) => mapShared(list, defaultContainer));
  spec = mapField(spec, 'containers', (list) => mapShared(list, defaultContainer));
  spec = mapField(spec, 'ephemeralContainers', (list) => mapShared(list, defaultContainer));
  return mapField(spec, 'overhead', roundedUp);
}

const TERMINATION_DEFAULTS: Partial<Container> = {
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
};

function defaultContainer<Any extends Container | EphemeralContainer>(given: Any): Any {
  let container = given;
  if (container.imagePullPolicy === undefined)
    container = { ...container, imagePullPolicy: pullPolicyOf(container.image ?? ''), ...missing(container) };
  else container = fill<Container>(container as Container, TERMINATION_DEFAULTS) as Any;
  if (container.ports !== undefined)
    container = put(
      container,
      'ports',
      mapShared(container.ports, (port) => fill(port, { protocol: 'TCP' })) as Any['ports'],
    );
  if (container.env !== undefined)
    container = put(
      container,
      'env',
      mapShared(container.env, (variable) =>
        variable.valueFrom?.fieldRef === undefined
          ? variable
          : mapField(variable, 'valueFrom', (source) =>
              mapField(source, 'fieldRef', (field) => fill(field, FIELD_REF)),
            ),
      ) as Any['env'],
    );
  container = mapField(container, 'livenessProbe', defaultProbe as never);
  container = mapField(container, 'readinessProbe', defaultProbe as never);
  container = mapField(container, 'startupProbe', defaultProbe as never);
  // A signal of one's own stands behind a gate that is off; a lifecycle with nothing else goes with it.
  if (container.lifecycle?.stopSignal !== undefined) {
    const lifecycle = without(container.lifecycle, 'stopSignal');
    container = put(
      container,
      'lifecycle',
      (Object.keys(lifecycle).length > 0 ? lifecycle : undefined) as Any['lifecycle'],
    );
  }
  if (container.lifecycle !== undefined)
    container = put(
      container,
      'lifecycle',
      mapField(
        mapField(container.lifecycle, 'postStart', defaultHandler),
        'preStop',
        defaultHandler,
      ) as Any['lifecycle'],
    );
  const resources = container.resources;
  if (resources?.limits === undefined && resources?.requests === undefined) return container;
  return put(
    container,
    'resources',
    mapField(mapField(resources, 'limits', roundedUp), 'requests', roundedUp) as Any['resources'],
  );
}

function missing(container: Container | EphemeralContainer): Partial<Container> {
  return {
    terminationMessagePath: container.terminationMessagePath ?? '/dev/termination-log',
    terminationMessagePolicy: container.terminationMessagePolicy ?? 'File',
  };
}

/** On the host's network a port is the host's. */
function withHostPorts(container: Container): Container {
  const ofHost = (port: ContainerPort): ContainerPort =>
    port.containerPort === 0 ? port : fill(port, { hostPort: port.containerPort });
  return mapField(container, 'ports', (ports) => mapShared(ports, ofHost));
}

const PROBE_DEFAULTS: Partial<Probe> = {
  timeoutSeconds: 1,
  periodSeconds: 10,
  successThreshold: 1,
  failureThreshold: 3,
};

function defaultProbe(probe: Probe): Probe {
  return mapField(fill(probe, PROBE_DEFAULTS), 'httpGet', defaultHttpGet);
}

function defaultHandler(handler: LifecycleHandler): LifecycleHandler {
  return mapField(handler, 'httpGet', defaultHttpGet);
}

function defaultHttpGet(action: HTTPGetAction): HTTPGetAction {
  return fill(action, { path: '/', scheme: 'HTTP' });
}

function defaultVolume(volume: Volume): Volume {
  let out = volume;
  for (const key in volume) {
    switch (key as keyof Volume) {
      case 'configMap':
        out = mapField(out, 'configMap', (source) => fill(source, { defaultMode: FILE_MODE }));
        break;
      case 'secret':
        out = mapField(out, 'secret', (source) => fill(source, { defaultMode: FILE_MODE }));
        break;
      case 'downwardAPI':
        out = mapField(out, 'downwardAPI', (source) => fill(withFieldRefs(source), { defaultMode: FILE_MODE }));
        break;
      case 'projected':
        out = mapField(out, 'projected', (source) =>
          mapField(fill(source, { defaultMode: FILE_MODE }), 'sources', (list) => mapShared(list, defaultProjection)),
        );
        break;
      case 'hostPath':
        out = mapField(out, 'hostPath', (source) => fill(source, { type: '' }));
        break;
      case 'iscsi':
        out = mapField(out, 'iscsi', (source) => fill(source, { iscsiInterface: 'default' }));
        break;
      case 'rbd':
        out = mapField(out, 'rbd', (source) =>
          fill(source, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
        );
        break;
      case 'azureDisk':
        out = mapField(out, 'azureDisk', (source) =>
          fill(source, { cachingMode: 'ReadWrite', kind: 'Shared', fsType: 'ext4', readOnly: false }),
        );
        break;
      case 'scaleIO':
        out = mapField(out, 'scaleIO', (source) => fill(source, { storageMode: 'ThinProvisioned', fsType: 'xfs' }));
        break;
      case 'image':
        out = mapField(out, 'image', (source) => fill(source, { pullPolicy: pullPolicyOf(source.reference ?? '') }));
        break;
      case 'ephemeral':
        out = mapField(out, 'ephemeral', (source) =>
          mapField(source, 'volumeClaimTemplate', (claim) =>
            put(claim, 'spec', fill(claim.spec, { volumeMode: 'Filesystem' })),
          ),
        );
        break;
    }
  }
  // A volume with a name and nothing else is an empty directory.
  for (const key in volume) if (key !== 'name') return out;
  return { ...out, emptyDir: {} };
}

function defaultProjection(projection: VolumeProjection): VolumeProjection {
  const withToken = mapField(projection, 'serviceAccountToken', (token) =>
    fill(token, { expirationSeconds: TOKEN_SECONDS }),
  );
  return mapField(withToken, 'downwardAPI', withFieldRefs);
}

function withFieldRefs<Source extends { items?: NonNullable<NonNullable<Volume['downwardAPI']>['items']> }>(
  source: Source,
): Source {
  if (source.items === undefined) return source;
  return put(
    source,
    'items',
    mapShared(source.items, (item) => mapField(item, 'fieldRef', (field) => fill(field, FIELD_REF))),
  );
}

function withRequestsFromLimits(container: Container): Container {
  return mapField(container, 'resources', requestsFromLimits);
}

function requestsFromLimits(resources: ResourceRequirements): ResourceRequirements {
  if (resources.limits === undefined) return resources;
  return put(resources, 'requests', fill(resources.requests ?? NO_REQUESTS, resources.limits));
}

const NO_REQUESTS: Record<string, string> = {};

/** Amounts below a thousandth are not told apart. Source: SetDefaults_ResourceList */
export function roundedUp(list: Record<string, string>): Record<string, string> {
  let out: Record<string, string> | undefined;
  for (const name in list) {
    const amount = list[name] as string;
    const rounded = roundUpToMilli(amount);
    if (rounded === amount) continue;
    out ??= { ...list };
    out[name] = rounded;
  }
  return out ?? list;
}
