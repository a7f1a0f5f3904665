import { claimKeysOf } from '../../api/volume-matching.ts';
import type { FilterStatus, Plugin } from '../framework.ts';
import { mayHelpVolumes } from './volume-binding.ts';

const NAME = 'VolumeZone';
const ELSEWHERE: FilterStatus = {
  plugin: NAME,
  reasons: ['node(s) had no available volume zone'],
  isResolvable: false,
};
const LABELS = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

/**
 * A volume that is labelled with zones or regions serves nodes there, and nodes that have neither label.
 * Source: pkg/scheduler/framework/plugins/volumezone/volume_zone.go
 */
export function volumeZone(): Plugin {
  let wanted: { label: string; values: string[] }[] = [];
  return {
    name: NAME,
    preFilter({ pod, shape, cache: { storage } }) {
      if (!shape.hasClaims) return 'skip';
      wanted = claimKeysOf(pod).flatMap((key) => {
        const labels = storage.volumes.get(storage.claims.get(key)?.spec.volumeName ?? '')?.metadata.labels;
        return LABELS.flatMap((label) => (labels?.[label] ? { label, values: labels[label].split('__') } : []));
      });
      return wanted.length === 0 ? 'skip' : undefined;
    },
    filter({ cache }, slot) {
      const { labels = {} } = cache.nodes[slot]!.metadata;
      if (LABELS.every((label) => labels[label] === undefined)) return undefined;
      return wanted.every(({ label, values }) => values.includes(labels[label] ?? '')) ? undefined : ELSEWHERE;
    },
    hint: mayHelpVolumes,
  };
}
