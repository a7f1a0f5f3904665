import type { Lease } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Frame } from '../../model/cluster.ts';
import { keyOfEvent, storedEvent } from '../components/apiserver/deferred-events.ts';
import { stamped } from '../components/apiserver/watch-cache.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { ClusterReader } from './cluster-reader.ts';
import { keyOf } from './frames.ts';

type Objects = Map<string, KubernetesObject | null>;

/** How often the backlog is searched for expired Events while it gets no new ones. */
const EXPIRY_CHECK_MS = 1000;

/**
 * Adds to the frames of one observer what the shortcuts have kept out of etcd: skipped renewals of Leases, and deferred
 * Events. It only reads, so an observer does not change the run.
 */
export class UnstoredObjects {
  private readonly renewals = new Map<string, string | undefined>();
  private events = new Map<string, KubernetesObject>();
  private backlogVersion = '';
  private readonly kernel: Kernel;
  private readonly reader: ClusterReader;

  constructor(kernel: Kernel, reader: ClusterReader) {
    this.kernel = kernel;
    this.reader = reader;
  }

  addTo(frame: Frame): Frame {
    if (this.kernel.heartbeats === undefined) return frame;
    if (frame.full) {
      this.renewals.clear();
      this.events.clear();
      this.backlogVersion = '';
    }
    const objects: Objects = new Map(frame.objects);
    this.addLeases(objects);
    this.addEvents(objects, frame);
    return { ...frame, objects: [...objects] };
  }

  private addLeases(objects: Objects): void {
    for (const lease of this.reader.list('Lease') as Lease[]) {
      const key = keyOf(lease);
      if (objects.has(key) || this.renewals.get(key) !== lease.spec?.renewTime) objects.set(key, lease);
      this.renewals.set(key, lease.spec?.renewTime);
    }
  }

  private addEvents(objects: Objects, { now, etcdRevision }: Frame): void {
    const { backlog } = this.kernel;
    if (backlog === undefined) return;
    const { lastAt, inARow, writes } = backlog.dump();
    const version = `${lastAt} ${inARow} ${writes.size} ${Math.floor(now / EXPIRY_CHECK_MS)}`;
    if (version === this.backlogVersion) return;
    this.backlogVersion = version;
    const before = this.events;
    const deferred = backlog.subjects().flatMap((subject) => backlog.of(subject).map(storedEvent));
    this.events = new Map(deferred.map((event) => [keyOf(event), event]));
    for (const [key, event] of this.events) if (!before.delete(key)) objects.set(key, stamped(event, etcdRevision + 1));
    // The rest has expired, or has been written.
    for (const [key, event] of before) if (!this.reader.store()?.keys.has(keyOfEvent(event))) objects.set(key, null);
  }
}
