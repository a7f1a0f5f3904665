/** What becomes of claims, volumes and disks. */
interface StorageFacts {
  'claim-wanted': { claim: string; size: string };
  'claim-waits': { claim: string };
  'claim-stuck': { claim: string; lacks: 'volume' | 'class' | 'provisioner' | 'provision' };
  'claim-node-chosen': { claim: string; node: string };
  /** `place`: the node of a folder, the zone of a disk. */
  'volume-made': { place: string; isDisk: boolean };
  'claim-bound': { claim: string };
  'claim-grown': { claim: string; size: string };
  'claim-lost': { claim: string };
  'claim-ending': { claim: string };
  'volume-retained': { volume: string };
  'volume-deleted': { claim: string };
  'disk-attached': { node: string };
  'disk-detached': { node: string };
  'disk-held': { pod: string };
  'pod-lacks-storage': { pod: string; because: 'missing' | 'unbound' | 'elsewhere' | 'taken' };
}

/** Who makes room for whom. */
interface PreemptionFacts {
  'pod-nominated': { pod: string; node: string };
  'pod-preempted': { pod: string; node: string; priority: number };
  'room-taken': { pod: string; node: string };
  'pod-displaced': { pod: string };
}

/** What people add to the API. */
interface ExtensionFacts {
  'kind-added': { kind: string };
  'kind-removed': { kind: string };
  'custom-stored': { kind: string; name: string };
  'api-availability': { group: string; isAvailable: boolean };
}

type Single = StorageFacts & PreemptionFacts & ExtensionFacts;

/** Each is a caption and a beat. `more`: to how many others the same has happened at that time. */
export type MilestoneFacts = { [Say in keyof Single]: Single[Say] & { more?: number } };
