/** The images of volumes are pulled before those of containers. Source: kuberuntime_manager.go (getImageVolumes) */
import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { type Kubelet, update } from './kubelet.ts';
import { containerOf } from './resources.ts';
import type { PodWorker, WaitingReason } from './state.ts';
import { NO_PLAN, proceed } from './work.ts';

/** A volume goes through a pull like a container, under a name that no container can have. */
const PREFIX = 'volume ';

export const isVolume = ({ name }: Container): boolean => name.startsWith(PREFIX);

export function containerOrVolume(pod: Pod, name: string): Container | undefined {
  if (!name.startsWith(PREFIX)) return containerOf(pod, name);
  const source = pod.spec.volumes?.find((volume) => PREFIX + volume.name === name)?.image;
  return source && { name, image: source.reference, imagePullPolicy: source.pullPolicy };
}

/** The first image volume that this sync has not tried yet. */
export function nextImageVolume({ pod, plan }: PodWorker): Container | undefined {
  const next = pod.spec.volumes?.find(({ name, image }) => image && plan?.volumePulls?.[PREFIX + name] === undefined);
  return next && containerOrVolume(pod, PREFIX + next.name);
}

export function volumePullEnded(k: Kubelet, worker: PodWorker, name: string, failure: WaitingReason | null): void {
  const plan = worker.plan ?? NO_PLAN;
  proceed(k, update(k, worker, { plan: { ...plan, volumePulls: { ...plan.volumePulls, [name]: failure } } }));
}

/** A failed pull holds up only the containers that mount its volume. */
export function volumePullFailure({ plan }: PodWorker, { volumeMounts }: Container): WaitingReason | undefined {
  const pulls = plan?.volumePulls;
  return pulls && volumeMounts?.flatMap(({ name }) => pulls[PREFIX + name] ?? []).at(-1);
}
