import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import { hasOwn } from './add-items.ts';

/** Whether the cluster runs nothing but its own components. */
export function useHasNoWorkloads(): boolean {
  const session = useSession();
  return useMirror('frame', () => !hasOwn(session, [...WORKLOAD_KINDS, 'Pod']));
}
