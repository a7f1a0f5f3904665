import type { Node } from '../../../model/api/generated/types.ts';
import { attachedNameOf, diskOf } from '../../api/volumes.ts';
import { cancel, send } from '../../kernel/types.ts';
import type { DiskMount, DiskMounted } from '../../os/cri/disks.ts';
import { after, type Kubelet } from './kubelet.ts';
import type { ClaimLookup, PodWorker } from './state.ts';
import { syncSoon } from './work.ts';

// Source: pkg/kubelet/volumemanager/reconciler

const MOUNT_AGAIN_MS = 5000;

const diskIn = ({ volume }: ClaimLookup): string | undefined => volume && diskOf(volume);

/** Whether the pod's disks are mounted: each after the Node says both that it is attached and that it is in use. */
export function disksAreMounted(k: Kubelet, { uid }: PodWorker): boolean {
  const { claims, client, config } = k.state;
  const missing = claims?.by('pod', uid).filter((lookup) => diskIn(lookup) && !lookup.isMounted);
  if (!missing?.length) return true;
  const status = (client.informers.node?.objects.get(config.name) as Node | undefined)?.status;
  for (const lookup of missing) {
    const name = lookup.volume ? attachedNameOf(lookup.volume) : '';
    if (!status?.volumesInUse?.includes(name)) after(k, 'node-status', 0);
    else if (status.volumesAttached?.some((one) => one.name === name)) {
      tell(k, { type: 'mountDisk', disk: diskIn(lookup) ?? '', fsType: lookup.volume?.spec.csi?.fsType });
      after(k, `mount/${uid}`, MOUNT_AGAIN_MS);
    }
  }
  return false;
}

/** The Node has changed: a disk that a pod waits for may be there. */
export function lookForDisks(k: Kubelet): void {
  for (const lookup of [...(k.state.claims?.values() ?? [])])
    if (diskIn(lookup) && !lookup.isMounted) syncSoon(k, lookup.pod);
}

/** The pods that waited for this disk go on. */
export function diskMounted(k: Kubelet, { disk }: DiskMounted): void {
  for (const [key, lookup] of [...(k.state.claims?.entries() ?? [])]) {
    if (diskIn(lookup) !== disk || lookup.isMounted) continue;
    k.state.claims?.set(key, { ...lookup, isMounted: true });
    k.out.push(cancel(`mount/${lookup.pod}`));
    syncSoon(k, lookup.pod);
  }
}

/** A disk that its last pod has let go is unmounted, and the Node says that it may be detached. */
export function unmountIfUnused(k: Kubelet, released: ClaimLookup): void {
  const disk = diskIn(released);
  if (!disk || [...(k.state.claims?.values() ?? [])].some((lookup) => diskIn(lookup) === disk)) return;
  tell(k, { type: 'unmountDisk', disk });
  after(k, 'node-status', 0);
}

/** For the Node's status: the disks that must not be detached. */
export function disksInUse({ state: { claims } }: Kubelet): string[] {
  const names = [...(claims?.values() ?? [])].flatMap(({ volume }) =>
    volume && diskOf(volume) ? attachedNameOf(volume) : [],
  );
  return [...new Set(names)].sort();
}

function tell(k: Kubelet, body: DiskMount): void {
  k.out.push(send(`containerd@${k.env.host}`, body, { periodic: false, cause: k.cause }));
}
