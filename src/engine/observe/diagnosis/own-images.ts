/** The mistakes that people make when they bring an image of their own to the cluster. */
import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import { placesOfImage } from '../image-places.ts';
import { type Cause, type Observation, titleOf } from './cause.ts';
import { changingContainer, type Patient, runOf } from './container-run.ts';
import type { Examination } from './examination.ts';
import { restarting } from './repairs.ts';

/** Why a node cannot get an image that is somewhere else, or that it has. Undefined if nobody has the image. */
export function whyImageStaysAway({ exam, pod, workload }: Patient, subject: string, image: string): Cause | undefined {
  const { laptop, registry, nodes } = placesOfImage(exam.kernel, image);
  const node = pod.spec.nodeName ?? '';
  const about = { app: titleOf(subject), image };
  const { name = '', imagePullPolicy } = containersOf(pod).find((one) => one.image === image) ?? {};
  if (registry !== undefined) return undefined;
  if (nodes[node] !== undefined && imagePullPolicy === 'Always') {
    const isLatest = /^[^@]*(:latest$|(^|\/)[^:/@]+$)/.test(image);
    const repairs = changingContainer(workload, pod, name, { imagePullPolicy: 'IfNotPresent' });
    return { subject, fact: { say: 'image-pulled-anyway', ...about, isLatest }, repairs };
  }
  if (nodes[node] !== undefined || laptop === undefined) return undefined;
  return { subject, fact: { say: 'image-not-loaded', ...about } };
}

/** Apps whose pods all run an image that its tag no longer stands for. A rollout that is under way is not reported. */
export function observeStaleImages(exam: Examination): Observation[] {
  const hasOwnImages = ({ spec }: Pod): boolean =>
    exam.kernel.state<ContainerdState>(`containerd@${spec.nodeName}`)?.contents !== undefined;
  const pods = exam
    .list<Pod>('Pod')
    .filter((pod) => hasOwnImages(pod) && !isBeingDeleted(pod) && !/Succeeded|Failed/.test(pod.status?.phase ?? ''));
  return [...groupBy(pods, (pod) => keyIn(exam.workloadOf(pod))).values()].flatMap((same) => {
    const causes = same.map((pod) => {
      const patient = { exam, pod, workload: exam.workloadOf(pod) };
      return pod.spec.containers.map((container) => staleImageOf(patient, container)).find(Boolean);
    });
    const [cause] = causes;
    return cause && causes.every(Boolean) ? { harm: 'waits', cause } : [];
  });
}

function staleImageOf(patient: Patient, { name, image = '', imagePullPolicy }: Container): Cause | undefined {
  const { exam, pod, workload } = patient;
  const row = runOf(patient, name, 'RUNNING')?.row;
  const running = row?.state === 'RUNNING' ? row.config.built?.id : undefined;
  if (running === undefined) return undefined;
  const { laptop, registry, nodes } = placesOfImage(exam.kernel, image);
  const onNode = nodes[pod.spec.nodeName ?? ''];
  const newest = laptop ?? registry ?? onNode ?? running;
  if (newest === running) return undefined;
  const ofNewPod = imagePullPolicy === 'Always' ? registry : onNode;
  const where = ofNewPod === newest ? 'ready' : registry === newest ? 'registry' : 'laptop';
  const subject = keyIn(workload);
  const fact = { say: 'image-stale', app: titleOf(subject), image, where } as const;
  return { subject, fact, repairs: where === 'ready' ? restarting(workload, exam.kernel.now) : [] };
}
