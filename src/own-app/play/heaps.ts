/** The memory that Java programs are told to take at their start, whatever their pods request. */
import type { ConfigMap, Container, Pod } from '../../model/api/generated/types.ts';
import { bytes } from '../../model/api/quantity.ts';
import type { Heap } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';

const INITIAL_HEAP = /-Xms(\d+)([kmgKMG])\b/g;

const mapsOf = ({ envFrom = [] }: Container): string[] =>
  envFrom.flatMap(({ configMapRef }) => configMapRef?.name ?? []);

/** `pods` has one pod of each workload. */
export function heapsIn(store: ObjectStore, pods: ReadonlyMap<string, Pod>): Heap[] {
  const used = [...pods.values()].flatMap(({ spec }) => spec.containers.flatMap(mapsOf));
  const heapOf = (workload: string, container: Container): Heap[] => {
    const { command = [], args = [], env = [], resources } = container;
    // A ConfigMap that several containers read does not say which of them runs Java.
    const fromMaps = mapsOf(container)
      .filter((name) => used.indexOf(name) === used.lastIndexOf(name))
      .flatMap((name) =>
        Object.values(
          (store.get('ConfigMap', splitKey(workload).namespace, name) as ConfigMap | undefined)?.data ?? {},
        ),
      );
    const settings = [...command, ...args, ...env.map(({ value }) => value), ...fromMaps].join(' ');
    // Of several flags, only the smallest is certain.
    const [least] = [...settings.matchAll(INITIAL_HEAP)]
      .map(([flag, number, unit = '']) => ({
        workload,
        flag,
        extraBytes: bytes(`${number}${unit.toUpperCase()}i`) - bytes(resources?.requests?.memory),
      }))
      .sort((a, b) => a.extraBytes - b.extraBytes);
    return least && least.extraBytes > 0 ? [least] : [];
  };
  return [...pods]
    .flatMap(([workload, { spec }]) => spec.containers.flatMap((one) => heapOf(workload, one)).slice(0, 1))
    .sort((a, b) => b.extraBytes - a.extraBytes);
}
