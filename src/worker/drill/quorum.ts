/** Which workloads work only while most of their members do. The model does not run their protocols. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { declaredRoleOf, roleOf } from '../../model/app-roles.ts';
import type { Standing } from '../../model/drill-survey.ts';
import { withoutComments } from '../../model/mentions.ts';
import { anyWord, imageNameOf } from '../../model/name-patterns.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { podTemplateOf } from '../../model/references.ts';
import { settingsOf } from '../../model/workload-settings.ts';
import { replicasOf } from './workloads.ts';

const VOTING_IMAGE = anyWord('etcd zookeeper keeper cockroach cockroachdb redpanda galera xtradb sentinel rqlite');
const VOTING_SETTING =
  /storage "raft"|bootstrap[-_]expect|initial_(master|cluster_manager)_nodes|quorum[._](voters|bootstrap)|pause_minority|--replSet|REPLICA_SET_NAME/i;
/** These share the settings of the members that vote. */
const FOLLOWER = /-(workers?|agent|runner|data|ingest|coordinating|client|broker|replicas?|read|slave)$/;

export function quorumOf(store: ObjectStore, workload: KubernetesObject): Standing['quorum'] {
  const template = podTemplateOf(workload);
  if (!template || workload.kind !== 'StatefulSet' || replicasOf(workload) < 2) return undefined;
  if (/stateless|worker/.test(declaredRoleOf(workload) ?? '')) return undefined;
  const { name, namespace } = workload.metadata;
  const images = template.spec?.containers.map(({ image }) => imageNameOf(image)) ?? [];
  const image = images.find((one) => VOTING_IMAGE.test(one));
  if (image) return { sign: image };
  // An arbiter votes too, so the replicas alone do not say what a majority is.
  if (
    FOLLOWER.test(name) ||
    images.includes('memcached') ||
    store.get('StatefulSet', namespace ?? '', `${name}-arbiter`)
  )
    return undefined;
  const [sign] = settingsOf(store, workload, template).flatMap(
    (one) => VOTING_SETTING.exec(`${one.name} ${withoutComments(one.value)}`)?.[0] ?? [],
  );
  return sign || roleOf(workload) !== 'front' ? { sign } : undefined;
}
