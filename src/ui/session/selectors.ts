import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ActiveFault, Caption, ComponentView, HealthLine, MachineView } from '../../model/cluster.ts';
import { type Comparison, comparisonStore } from './comparison.ts';
import { useSession } from './context.ts';
import type { Past } from './past.ts';
import { isPast, type PlaybackState } from './playback.ts';
import { type Preferences, preferences } from './preferences.ts';
import type { View } from './view.ts';

/** Reads from the mirror and renders again when the topic changes; `read` must give the same value until then. */
export function useMirror<T>(topic: string, read: () => T): T {
  const { mirror } = useSession();
  const subscribe = useCallback((listener: () => void) => mirror.subscribe(topic, listener), [mirror, topic]);
  return useSyncExternalStore(subscribe, read);
}

export const useObject = <T extends KubernetesObject = KubernetesObject>(key: string): T | undefined => {
  const { mirror } = useSession();
  return useMirror(`object:${key}`, () => mirror.object<T>(key));
};

export const useKeysOfKind = (kind: string): readonly string[] => {
  const { mirror } = useSession();
  return useMirror(`kind:${kind}`, () => mirror.keysOfKind(kind));
};

export const usePodsOnNode = (node: string): readonly string[] => {
  const { mirror } = useSession();
  return useMirror(`node-pods:${node}`, () => mirror.podsOnNode(node));
};

export const useUnboundPods = (): readonly string[] => {
  const { mirror } = useSession();
  return useMirror('unbound-pods', () => mirror.unboundPods());
};

export const useOwnedBy = (uid: string): readonly string[] => {
  const { mirror } = useSession();
  return useMirror(`owned:${uid}`, () => mirror.ownedBy(uid));
};

export const useMachineNames = (): readonly string[] => {
  const { mirror } = useSession();
  return useMirror('machines', () => mirror.machineNames());
};

export const useMachine = (name: string): MachineView | undefined => {
  const { mirror } = useSession();
  return useMirror(`machine:${name}`, () => mirror.machine(name));
};

export const useAddresses = (): readonly string[] => {
  const { mirror } = useSession();
  return useMirror('components', () => mirror.addresses());
};

export const useComponent = (address: string): ComponentView | undefined => {
  const { mirror } = useSession();
  return useMirror(`component:${address}`, () => mirror.component(address));
};

export const useCaptions = (): readonly Caption[] => {
  const { mirror } = useSession();
  return useMirror('captions', () => mirror.captions);
};
export const useFaults = (): readonly ActiveFault[] => {
  const { mirror } = useSession();
  return useMirror('faults', () => mirror.faults);
};
export const usePlannedFaults = (): readonly ActiveFault[] => {
  const { mirror } = useSession();
  return useMirror('faults', () => mirror.planned);
};
export const useHealth = (): readonly HealthLine[] => {
  const { mirror } = useSession();
  return useMirror('health', () => mirror.health);
};
export const useRevision = (): number => {
  const { mirror } = useSession();
  return useMirror('revision', () => mirror.etcdRevision);
};
export const useIsReady = (): boolean => {
  const { mirror } = useSession();
  return useMirror('now', () => mirror.ready);
};

/** Virtual time of the last frame, rounded down: renders at most once per `granularityMs` of virtual time. */
export const useNow = (granularityMs = 1): number => {
  const { mirror } = useSession();
  return useMirror('now', () => Math.floor(mirror.now / granularityMs) * granularityMs);
};

export const usePlayback = <T>(read: (state: PlaybackState) => T): T => {
  const session = useSession();
  return useStore(session.playback, read);
};
export const useComparison = <T>(read: (state: Comparison) => T): T => {
  const session = useSession();
  return useStore(comparisonStore(session), read);
};
export const usePast = <T>(read: (state: Past) => T): T => {
  const session = useSession();
  return useStore(session.past, read);
};
export const useIsPast = (): boolean => {
  const session = useSession();
  return useStore(session.playback, isPast);
};
export const useView = <T>(read: (state: View) => T): T => {
  const session = useSession();
  return useStore(session.view, read);
};
export const usePreferences = <T>(read: (state: Preferences) => T): T => useStore(preferences, read);
