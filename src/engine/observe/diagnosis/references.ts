/** Why a pod lacks an object that it refers to: a claim, a ConfigMap or a Secret. */
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../../model/api/generated/types.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { type Cause, nameOf, titleOf, withDetails } from './cause.ts';
import type { Examination } from './examination.ts';
import { causeOfFault } from './faults.ts';

const KINDS: Readonly<Record<string, string>> = {
  configmap: 'ConfigMap',
  secret: 'Secret',
  serviceaccount: 'ServiceAccount',
  priorityclass: 'PriorityClass',
  runtimeclass: 'RuntimeClass',
};

/** `workload` is the key of what needs the object. */
export function missingObject(workload: string, subject: string, key?: string): Cause {
  const { kind, name } = splitKey(subject);
  return { subject, fact: { say: 'reference-missing', app: titleOf(workload), kind, name, ...(key && { key }) } };
}

/** A missing object may only be in the wrong namespace. */
export function withNamesake(exam: Examination, cause: Cause): Cause {
  const { fact } = cause;
  if (fact.say !== 'reference-missing' || fact.key !== undefined) return cause;
  const other = exam.list(fact.kind).find((one) => one.metadata.name === fact.name && !isSystemKey(keyIn(one)));
  const namespace = other?.metadata.namespace;
  // An object that has just been created is there before its pod has noticed.
  if (!namespace || exam.object(keyOf(fact.kind, splitKey(cause.subject).namespace, fact.name))) return cause;
  return withDetails(cause, { say: 'exists-elsewhere', namespace });
}

/** The object that a message of the kubelet or the API server misses, if it misses one. */
export function missingIn(message: string, workload: string): Cause | undefined {
  const { namespace } = splitKey(workload);
  const [, key, holder = '', holderName = ''] = /couldn't find key (\S+) in (\w+) \S+\/(\S+)/.exec(message) ?? [];
  if (key !== undefined) return missingObject(workload, keyOf(holder, namespace, holderName), key);
  const [, word = '', name = ''] =
    /(\w+) "([^"]+)" not found/.exec(message) ?? /no (PriorityClass) with name (\S+) was found/.exec(message) ?? [];
  const kind = KINDS[word.toLowerCase()];
  return kind ? missingObject(workload, keyOf(kind, kind.endsWith('Class') ? '' : namespace, name)) : undefined;
}

/** The kubelet names the key that a volume lacks, but not the ConfigMap or Secret. */
export function missingItemIn(message: string, pod: Pod, workload: string): Cause | undefined {
  const [, word, key] = /non-existent (secret|config) key: (\S+)/.exec(message) ?? [];
  const sources = (pod.spec.volumes ?? []).flatMap(({ secret, configMap, projected }) => [
    { secret: secret && { name: secret.secretName, items: secret.items }, configMap },
    ...(projected?.sources ?? []),
  ]);
  const holder = sources
    .map(({ secret, configMap }) => (word === 'secret' ? secret : configMap))
    .find((one) => one?.items?.some((item) => item.key === key));
  if (holder?.name === undefined) return undefined;
  const kind = word === 'secret' ? 'Secret' : 'ConfigMap';
  return missingObject(workload, keyOf(kind, pod.metadata.namespace, holder.name), key);
}

/** The controller's event names the volume, but not the claim. */
export function attachedDiskIn(exam: Examination, message: string, workload: string): Cause | undefined {
  const [, volume = ''] = /Multi-Attach error for volume "([^"]+)"/.exec(message) ?? [];
  const { namespace, name } =
    exam.object<PersistentVolume>(keyOf('PersistentVolume', '', volume))?.spec?.claimRef ?? {};
  if (name === undefined) return undefined;
  const subject = keyOf('PersistentVolumeClaim', namespace, name);
  return { subject, fact: { say: 'disk-elsewhere', app: titleOf(workload), claim: nameOf(subject) } };
}

/** `message` is what the claim's events say. */
export function whyClaimIsUnbound(exam: Examination, subject: string, message: string): Cause {
  const claim = nameOf(subject);
  const { storageClassName: storageClass = '' } = exam.object<PersistentVolumeClaim>(subject)?.spec ?? {};
  const volumes = exam.list<PersistentVolume>('PersistentVolume');
  const ofClass = volumes.filter(({ spec }) => (spec?.storageClassName ?? '') === storageClass);
  const released = ofClass.find(({ status }) => status?.phase === 'Released');
  const { provisioner } = exam.object<StorageClass>(keyOf('StorageClass', '', storageClass)) ?? {};
  const hasClass = provisioner !== undefined;
  const hasProvisioner = hasClass && provisioner !== 'kubernetes.io/no-provisioner';
  // Volumes that somebody has made by hand need no StorageClass object.
  if (storageClass !== '' && !hasClass && ofClass.length === 0)
    return { subject, fact: { say: 'class-missing', claim, storageClass } };
  const cloud = exam.faults.find(
    ({ fault: { kind, of = 'disks' } }) => /^cloud-(api|quota)/.test(kind) && of === 'disks',
  );
  if (cloud && hasClass) return { ...causeOfFault(exam, cloud), through: [subject] };
  const unfit = hasProvisioner ? undefined : whyVolumesDoNotFit(exam, subject, ofClass);
  if (unfit) return { subject, fact: unfit };
  const fact = { say: 'claim-without-volume', claim, message } as const;
  if (released === undefined) return { subject, fact };
  return { subject, fact, details: [{ say: 'volume-released', volume: nameOf(keyIn(released)) }] };
}

/** Of volumes that somebody has made by hand: what the first free one lacks, or else who has the first. */
function whyVolumesDoNotFit(
  exam: Examination,
  key: string,
  volumes: readonly PersistentVolume[],
): FindingFact | undefined {
  const { resources, accessModes = [] } = exam.object<PersistentVolumeClaim>(key)?.spec ?? {};
  const inPhase = (phase: string): PersistentVolume | undefined =>
    volumes.find(({ status }) => status?.phase === phase);
  const free = inPhase('Available');
  const volume = free ?? (inPhase('Released') ? undefined : inPhase('Bound'));
  if (volume === undefined) return undefined;
  const about = { claim: nameOf(key), volume: volume.metadata.name };
  const { capacity, accessModes: offered = [], claimRef } = volume.spec ?? {};
  if (free === undefined) return { say: 'volume-taken', ...about, holder: claimRef?.name ?? '' };
  const size = resources?.requests?.storage;
  if (bytes(size) > bytes(capacity?.storage))
    return { say: 'volume-unfit', ...about, wanted: `${size}`, offered: `${capacity?.storage}` };
  const mode = accessModes.find((one) => !offered.includes(one));
  return mode ? { say: 'volume-unfit', ...about, wanted: mode, offered: offered.join(', ') } : undefined;
}
