import { useStore } from 'zustand';
import { useSession } from '../../session/context.ts';
import { useMaximised } from '../../session/use-maximised.ts';
import { terminalsStore } from './terminals.ts';

/** `kubectl edit` and `vi` have the whole dock until they are left. */
export function useRoomToEdit(): void {
  useMaximised(useStore(terminalsStore(useSession()), ({ shown }) => shown?.editor !== undefined));
}
