/** What the settings of a workload say about how it is meant to run. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment, HorizontalPodAutoscaler, StatefulSet } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { declaredRoleOf, ROLE } from '../../model/app-roles.ts';
import { splitKey } from '../../model/keys.ts';
import { withoutComments } from '../../model/mentions.ts';
import type { Rights } from '../../model/pictures/access.ts';
import { accountKeyOf } from '../../model/privileges.ts';
import { podTemplateOf } from '../../model/references.ts';
import { ELECTION_OFF } from '../../model/second-replica.ts';
import { dataDirectoryOf } from '../../model/server-signs.ts';
import { type Setting, settingsOf } from '../../model/workload-settings.ts';
import { exclusiveClaimsOf } from './shared-volumes.ts';
import { ON_DISK, stateSettingsIn } from './state-settings.ts';
import { replicasOf } from './workloads.ts';

const OF_FILES = /storage|store|upload|file_?system|media|attachment|blob|files?_(driver|provider|backend)/i;
const DISPOSABLE = /cache|session|(^|_)logs?(_|$)|te?mp|class|(key|trust)_?store/i;
/** These tell a broker how to store messages on its own disk. */
const OF_BROKER = /(^|_)(nats|jetstream|kafka|rabbitmq)_/i;
const BUCKET = /^(?!.*(backup|export)).*(s3|gcs|minio|storage)_.*bucket(_?name)?$/i;
const OBJECT_STORE_FLAG =
  /(?<=^| )--?(?![\w.-]*(backup|export))[\w.-]*(obj(ect)?[-_.]?stor|(s3|gcs)[.-]bucket)[\w.-]*(?![\w.-]|=(false)?( |$))/i;
const OBJECT_BACKEND = /^\s*(backend|object_store): *["']?(s3|gcs|azure|swift)\b/m;
const ELECTS = /leader[-_]?elect(ion)?([-_]enabled?)?(=true)?( |$)|--election-id/i;
const ELECTS_IN_FILE = /(?<!disable[-_]?)leader[-_]?elect(ion)?(([-_.]|:\s+)enabled?)?"?\s*[:=] *"?true/i;

function settingsIn(cluster: SimulatedCluster, workload: KubernetesObject): Setting[] {
  const template = podTemplateOf(workload);
  return template ? settingsOf(cluster, workload, template) : [];
}

/** `LOCAL_MODE=false` makes `LOCAL_MODE_STORAGE` idle. */
function storageVariablesOf(cluster: SimulatedCluster, workload: KubernetesObject): Setting[] {
  const all = settingsIn(cluster, workload).filter((one) => one.in === 'env' && !DISPOSABLE.test(one.name));
  const off = all.filter(({ value }) => /^(false|no|off)$/i.test(value));
  return all.filter(({ name }) => !off.some((mode) => name.startsWith(`${mode.name}_`)));
}

/** The name of the variable, flag or file that tells it to keep its data in an object store. */
export function objectStoreSettingOf(cluster: SimulatedCluster, workload: KubernetesObject): string | undefined {
  const [{ command = [], args = [] } = {}] = podTemplateOf(workload)?.spec?.containers ?? [];
  const isBucket = ({ name, value }: Setting): boolean => BUCKET.test(name) && !/^(true|false|)$/i.test(value);
  const isBackend = (one: Setting): boolean => one.in === 'file' && OBJECT_BACKEND.test(withoutComments(one.value));
  return (
    OBJECT_STORE_FLAG.exec([...command, ...args].join(' '))?.[0] ??
    (storageVariablesOf(cluster, workload).find(isBucket) ?? settingsIn(cluster, workload).find(isBackend))?.name
  );
}

const flagsAndVariablesOf = (workload: KubernetesObject): string[] =>
  (podTemplateOf(workload)?.spec?.containers ?? []).flatMap(({ command = [], args = [], env = [] }) => [
    ...command,
    ...args,
    ...env.map(({ name, value }) => `${name}=${value}`),
  ]);

/** A flag overrules a file. In the controller of a CSI driver, the sidecars hold the election. */
export function electsLeader(cluster: SimulatedCluster, workload: KubernetesObject): boolean {
  const words = flagsAndVariablesOf(workload);
  if (words.some((one) => ELECTION_OFF.test(one))) return false;
  return (
    words.some((one) => ELECTS.test(one)) ||
    settingsIn(cluster, workload).some((one) => one.in === 'file' && ELECTS_IN_FILE.test(withoutComments(one.value)))
  );
}

export const isAutoscaled = (cluster: SimulatedCluster, workload: KubernetesObject): boolean =>
  (autoscalerOf(cluster, workload)?.spec.maxReplicas ?? 0) > 1;

/** A workload that is declared stateless has none. */
export const stateSettingsOf = (
  cluster: SimulatedCluster,
  workload: KubernetesObject,
): ReturnType<typeof stateSettingsIn> =>
  declaredRoleOf(workload) === 'stateless' ? {} : stateSettingsIn(settingsIn(cluster, workload));

/** A setting that makes it keep files on its own disk, such as `STORAGE=local` or `DATA_DIR`. */
export function localFilesSettingOf(cluster: SimulatedCluster, workload: KubernetesObject): string | undefined {
  if (declaredRoleOf(workload) === 'stateless') return undefined;
  const files = storageVariablesOf(cluster, workload).find(
    ({ name, value }) => OF_FILES.test(name) && !OF_BROKER.test(name) && ON_DISK.test(value),
  );
  const [main] = podTemplateOf(workload)?.spec?.containers ?? [];
  return files
    ? `${files.name}=${files.value}`
    : (stateSettingsOf(cluster, workload).files ?? (main && dataDirectoryOf(main)));
}

/** The settings which suggest that its only pod must not have a second one beside it. */
export function singletonSignsOf(cluster: SimulatedCluster, workload: KubernetesObject): string[] {
  if (replicasOf(workload) !== 1 || !/Deployment|StatefulSet/.test(workload.kind)) return [];
  const role = declaredRoleOf(workload);
  // A strategy is only a hint, which the annotation, an autoscaler or an election disproves.
  const isScalable = role === 'stateless' || isAutoscaled(cluster, workload) || electsLeader(cluster, workload);
  const strategy = isScalable ? undefined : (workload as Deployment).spec.strategy;
  const [claim] = exclusiveClaimsOf(cluster, workload);
  const { containers = [], hostNetwork } = podTemplateOf(workload)?.spec ?? {};
  const { hostPort } = containers.flatMap(({ ports = [] }) => ports).find((one) => one.hostPort) ?? {};
  return [
    role === 'singleton' ? `${ROLE}: ${role}` : [],
    hostNetwork ? 'hostNetwork: true' : hostPort ? `hostPort: ${hostPort}` : [],
    autoscalerOf(cluster, workload)?.spec.maxReplicas === 1 ? 'maxReplicas: 1' : [],
    flagsAndVariablesOf(workload).filter((one) => ELECTION_OFF.test(one)),
    strategy?.type === 'Recreate' ? 'strategy: Recreate' : [],
    Number.parseInt(`${strategy?.rollingUpdate?.maxSurge}`, 10) === 0 ? 'maxSurge: 0' : [],
    claim ? `accessModes: ${claim.spec?.accessModes?.[0]}` : [],
    stateSettingsOf(cluster, workload).sqlite ?? [],
  ].flat();
}

/** Many controllers elect a leader without any flag, for which their account must be able to write a Lease. */
function mayHoldLease(cluster: SimulatedCluster, workload: KubernetesObject): boolean {
  const who = { ...splitKey(accountKeyOf(workload)), kind: 'ServiceAccount' } as const;
  const { rules = [] } = (cluster.forPicture({ name: 'rights', about: { who } }) as Rights | null) ?? {};
  return rules.some(
    ({ resources, verbs }) =>
      resources.some((one) => /^(leases\b|\*(\.\*|\.coordination.*)?$)/.test(one)) &&
      verbs.some((one) => /update|\*/.test(one)),
  );
}

/** `isSingleton` says that its name or its command makes it a scheduler or a controller. */
export function mustRunOnce(cluster: SimulatedCluster, workload: KubernetesObject, isSingleton: boolean): boolean {
  if (workload.kind !== 'Deployment' || replicasOf(workload) !== 1) return false;
  if (declaredRoleOf(workload)) return declaredRoleOf(workload) === 'singleton';
  if (singletonSignsOf(cluster, workload).some((one) => ELECTION_OFF.test(one))) return true;
  return isSingleton && ![isAutoscaled, electsLeader, mayHoldLease].some((holds) => holds(cluster, workload));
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
