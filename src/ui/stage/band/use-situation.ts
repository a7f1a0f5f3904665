import { useEffect } from 'react';
import type { Scene } from '../../../scene/kit/scene.ts';
import { useSession } from '../../session/context.ts';
import { situationStore } from './situation.ts';

/** Hands the scene's situation to the band. */
export function useSituation({ situation }: Scene): void {
  const store = situationStore(useSession());
  const { lead, rest } = situation ?? {};
  useEffect(() => {
    store.setState({ lead, rest });
    return () => store.setState({ lead: undefined, rest: undefined });
  }, [store, lead, rest]);
}
