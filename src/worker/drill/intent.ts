/** What the settings of a workload say about how it is meant to run. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment, HorizontalPodAutoscaler, StatefulSet } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { podTemplateOf } from '../../model/references.ts';
import { settingsOf } from '../../model/workload-settings.ts';
import { exclusiveClaimsOf } from './shared-volumes.ts';
import { replicasOf } from './workloads.ts';

const OF_FILES = /storage|store|upload|file_?system|media|attachment|blob|files?_(driver|provider|backend)/i;
const DISPOSABLE = /cache|session|(^|_)logs?(_|$)|te?mp|class|(key|trust)_?store/i;
const ON_DISK = /^(local([-_]?(fs|disk|files?|storage))?|file([-_]?system)?|fs|disk)$/i;
const SQLITE = /^(jdbc:|better-)?sqlite3?($|[:+])|\.sqlite3?$/i;

/** A variable that makes it keep data on its own disk, such as `STORAGE=local`. Of a URL, which may be secret, only `sqlite` is shown. */
export function localSettingOf(cluster: SimulatedCluster, workload: KubernetesObject): string | undefined {
  const template = podTemplateOf(workload);
  const variables = (template ? settingsOf(cluster, workload, template) : []).filter(
    (one) => one.in === 'env' && !DISPOSABLE.test(one.name),
  );
  const database = variables.find(({ value }) => SQLITE.test(value) && !value.includes(':memory:'));
  if (database) return `${database.name}=sqlite${database.value === 'sqlite' ? '' : '…'}`;
  const files = variables.find(({ name, value }) => OF_FILES.test(name) && ON_DISK.test(value));
  return files && `${files.name}=${files.value}`;
}

/** The settings which suggest that its only pod must not have a second one beside it. */
export function singletonSignsOf(cluster: SimulatedCluster, workload: KubernetesObject): string[] {
  if (replicasOf(workload) !== 1 || !/Deployment|StatefulSet/.test(workload.kind)) return [];
  const { strategy } = (workload as Deployment).spec;
  const [claim] = exclusiveClaimsOf(cluster, workload);
  const setting = localSettingOf(cluster, workload);
  const { containers = [], hostNetwork } = podTemplateOf(workload)?.spec ?? {};
  const { hostPort } = containers.flatMap(({ ports = [] }) => ports).find((one) => one.hostPort) ?? {};
  const flags = containers.flatMap(({ command = [], args = [] }) => [...command, ...args]);
  return [
    hostNetwork ? 'hostNetwork: true' : hostPort ? `hostPort: ${hostPort}` : [],
    autoscalerOf(cluster, workload)?.spec.maxReplicas === 1 ? 'maxReplicas: 1' : [],
    flags.filter((one) => /^--(enable-)?leader-elect(ion)?=false$/.test(one)),
    strategy?.type === 'Recreate' ? 'strategy: Recreate' : [],
    Number.parseInt(`${strategy?.rollingUpdate?.maxSurge}`, 10) === 0 ? 'maxSurge: 0' : [],
    claim ? `accessModes: ${claim.spec?.accessModes?.[0]}` : [],
    setting?.includes('=sqlite') ? setting : [],
  ].flat();
}

export const autoscalerOf = (
  cluster: SimulatedCluster,
  { kind, metadata }: KubernetesObject,
): HorizontalPodAutoscaler | undefined =>
  (cluster.list('HorizontalPodAutoscaler', metadata.namespace) as HorizontalPodAutoscaler[]).find(
    ({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === metadata.name,
  );

export function rolloutHoldOf(workload: KubernetesObject): string | undefined {
  const { type, rollingUpdate } = (workload as StatefulSet).spec.updateStrategy ?? {};
  if ((workload as Deployment).spec.paused) return 'paused: true';
  if (type === 'OnDelete') return 'updateStrategy: OnDelete';
  return rollingUpdate?.partition ? `partition: ${rollingUpdate.partition}` : undefined;
}
