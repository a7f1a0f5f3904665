/** Why a pod lacks an object that it refers to: a claim, a ConfigMap or a Secret. */
import type { PersistentVolume, PersistentVolumeClaim } from '../../../model/api/generated/types.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { type Cause, nameOf, titleOf } from './cause.ts';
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

/** `message` is what the claim's events say. */
export function whyClaimIsUnbound(exam: Examination, subject: string, message: string): Cause {
  const claim = nameOf(subject);
  const { storageClassName: storageClass = '' } = exam.object<PersistentVolumeClaim>(subject)?.spec ?? {};
  const volumes = exam.list<PersistentVolume>('PersistentVolume');
  const ofClass = volumes.filter(({ spec }) => (spec?.storageClassName ?? '') === storageClass);
  const released = ofClass.find(({ status }) => status?.phase === 'Released');
  const hasClass = exam.object(keyOf('StorageClass', '', storageClass)) !== undefined;
  // Volumes that somebody has made by hand need no StorageClass object.
  if (storageClass !== '' && !hasClass && ofClass.length === 0)
    return { subject, fact: { say: 'class-missing', claim, storageClass } };
  const cloud = exam.faults.find(
    ({ fault: { kind, of = 'disks' } }) => /^cloud-(api|quota)/.test(kind) && of === 'disks',
  );
  if (cloud && hasClass) return { ...causeOfFault(exam, cloud), through: [subject] };
  const fact = { say: 'claim-without-volume', claim, message } as const;
  if (released === undefined) return { subject, fact };
  return { subject, fact, details: [{ say: 'volume-released', volume: nameOf(keyIn(released)) }] };
}
