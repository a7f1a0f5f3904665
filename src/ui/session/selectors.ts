import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ActiveFault, Caption, ComponentView, HealthLine, MachineView } from '../../model/cluster.ts';
import { isMap, viewFor } from '../../model/view-addresses.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { type Comparison, comparisonStore } from './comparison.ts';
import { useSession } from './context.ts';
import type { Past } from './past.ts';
import { isPast, type PlaybackState } from './playback.ts';
import { type Preferences, preferences } from './preferences.ts';
import { useSlowMirror } from './use-slow.ts';
import type { View } from './view.ts';

/** Reads from the mirror and renders again when the topic changes; `read` must give the same value until then. */
export function useMirror<T>(topic: string, read: (mirror: Mirror) => T): T {
  const { mirror } = useSession();
  const subscribe = useCallback((listener: () => void) => mirror.subscribe(topic, listener), [mirror, topic]);
  return useSyncExternalStore(subscribe, () => read(mirror));
}

export const useObject = <T extends KubernetesObject = KubernetesObject>(key: string): T | undefined =>
  useMirror(`object:${key}`, (mirror) => mirror.object<T>(key));

export const useKeysOfKind = (kind: string): readonly string[] =>
  useMirror(`kind:${kind}`, (mirror) => mirror.keysOfKind(kind));

export const usePodsOnNode = (node: string): readonly string[] =>
  useMirror(`node-pods:${node}`, (mirror) => mirror.podsOnNode(node));

export const useOwnedBy = (uid: string): readonly string[] =>
  useSlowMirror(`owned:${uid}`, (mirror) => mirror.ownedBy(uid));

export const useMachineNames = (): readonly string[] => useMirror('machines', (mirror) => mirror.machineNames());

export const useMachine = (name: string): MachineView | undefined =>
  useMirror(`machine:${name}`, (mirror) => mirror.machine(name));

export const useAddresses = (): readonly string[] => useMirror('components', (mirror) => mirror.addresses());

export const useComponent = (address: string): ComponentView | undefined =>
  useMirror(`component:${address}`, (mirror) => mirror.component(address));

export const useCaptions = (): readonly Caption[] => useMirror('captions', (mirror) => mirror.captions);
export const useFaults = (): readonly ActiveFault[] => useMirror('faults', (mirror) => mirror.faults);
export const usePlannedFaults = (): readonly ActiveFault[] => useMirror('faults', (mirror) => mirror.planned);
export const useHealth = (): readonly HealthLine[] => useMirror('health', (mirror) => mirror.health);
export const useRevision = (): number => useStore(useSession().mirror.store, ({ etcdRevision }) => etcdRevision);
export const useIsReady = (): boolean => useStore(useSession().mirror.store, ({ ready }) => ready);

/** Virtual time of the last frame, rounded down: renders at most once per `granularityMs` of virtual time. */
export const useNow = (granularityMs = 1): number =>
  useStore(useSession().mirror.store, ({ now }) => Math.floor(now / granularityMs) * granularityMs);

export const usePlayback = <T>(read: (state: PlaybackState) => T): T => useStore(useSession().playback, read);
export const useComparison = <T>(read: (state: Comparison) => T): T => useStore(comparisonStore(useSession()), read);
export const usePast = <T>(read: (state: Past) => T): T => useStore(useSession().past, read);
export const useIsPast = (): boolean => useStore(useSession().playback, isPast);
export const useView = <T>(read: (state: View) => T): T => useStore(useSession().view, read);
export const usePreferences = <T>(read: (state: Preferences) => T): T => useStore(preferences, read);

/** Until a run has been replayed or an example set up, the cluster in the mirror is not the one that the reader asked for. */
export function useIsOpening(): boolean {
  const isLoading = usePast(({ loading }) => loading !== undefined);
  return useView(({ choices, address }) => isMap(address) && choices.preparing !== undefined) || isLoading;
}

/** The address of the view that is drawn, which for a large cluster may not be the one that was asked for. */
export function useDrawnView(): string {
  const asked = useView((state) => state.address);
  return useMirror('machines', (mirror) => viewFor(asked, mirror));
}
