import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Kubectl } from './kubectl.ts';

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';

/** What `--record` leaves at an object: the command that changed it. */
export function recordOf({ flags, command, args }: Kubectl): Readonly<Record<string, string>> | undefined {
  if (!flags.isOn('record')) return undefined;
  const words = ['kubectl', command, ...args, ...flags.spelled()];
  return { [CHANGE_CAUSE]: words.join(' ') };
}

/** An object with that annotation, where it is asked for. */
export function recorded(kubectl: Kubectl, object: KubernetesObject): KubernetesObject {
  const record = recordOf(kubectl);
  const { metadata } = object;
  return record
    ? { ...object, metadata: { ...metadata, annotations: { ...metadata.annotations, ...record } } }
    : object;
}
