/** Finds in the cluster the reason for what a request has run into. */
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import type { ActiveFault } from '../../../model/cluster.ts';
import { isIdle } from '../../../model/network/service-workloads.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { workloadKeyOf } from '../../../model/pods/workload-key.ts';
import type { RequestCause } from '../../../words/facts.ts';
import { isLookUp, placesOf } from '../../inputs/users/request.ts';
import type { Request } from '../../inputs/users/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { nameOf, rejectingServiceOf } from '../diagnosis/cause.ts';
import type { Loss, Write } from './happening.ts';

export interface Surroundings extends ObjectStore {
  readonly kernel: Kernel;
  readonly faults: readonly ActiveFault[];
}

/** Rules that still lead to a deleted pod after so long are out of date for another reason. */
const RULES_FOLLOW_MS = 5_000;
/** A program that does not listen after so long is not merely starting. */
const STARTING_MS = 60_000;

export class LossCauses {
  private readonly cluster: Surroundings;
  private readonly began: number;
  /** By address: the write with which its pod has last become ready, or has begun to stop. */
  private readonly pods: Map<string, Write<Pod>>;
  /** By address: the key of the deleted Service that had it. */
  private readonly formerServices: Map<string, string>;

  constructor(cluster: Surroundings, previous?: LossCauses) {
    this.cluster = cluster;
    this.began = previous?.began ?? cluster.kernel.now;
    this.pods = new Map(previous?.pods);
    this.formerServices = new Map(previous?.formerServices);
  }

  note(write: Write): void {
    const { key, change, before, after } = write;
    const object = after ?? before;
    if (object?.kind === 'Service' && !after) this.formerServices.set((object as Service).spec.clusterIP ?? '', key);
    const address = object?.kind === 'Pod' ? (object as Pod).status?.podIP : undefined;
    if (address === undefined || !isStaying(before)) return;
    if (change === 'pod-ready' || !isStaying(after)) this.pods.set(address, write as Write<Pod>);
  }

  causeOf(request: Request): RequestCause | undefined {
    const { failure, target, endpoint } = request;
    if (failure === undefined || failure.because === 'dns-busy') return undefined;
    if (failure.because === 'no-name') return { is: 'no-name', name: failure.name };
    const node = failure.because === 'no-power' ? failure.machine : undefined;
    if (node === target.from) return undefined;
    if (isLookUp(request)) return { is: 'dns', ...(node && { node }) };
    if (node !== undefined && node === target.first) return { is: 'entry', node };
    if (node !== undefined) return endpoint?.pod && endpoint.node === node ? { is: 'dead-node', node } : undefined;
    if (failure.because === 'no-route') return this.oldAddressOf(request);
    if (failure.because === 'nobody-listens' || failure.because === 'nobody-there' || failure.because === 'reset')
      return this.passingPodAt(failure.address, request);
    // Rules that nobody updates may reject requests for a Service that has endpoints.
    const { processes } = this.cluster.kernel;
    const isRejected = failure.because === 'rejected' && processes.has(`kube-proxy@${failure.machine}`);
    const service = isRejected || failure.because === 'no-backend' ? rejectingServiceOf(failure) : undefined;
    return service === undefined ? undefined : { is: 'no-endpoints', service: nameOf(service) };
  }

  lackingFor({ failure }: Request): Loss['lacking'] {
    if (failure?.because === 'no-address' && this.find(failure.name) === undefined)
      return splitKey(failure.name).kind === 'Gateway' ? 'no-gateway' : 'no-service';
    if (failure?.because !== 'rejected' && failure?.because !== 'no-backend') return undefined;
    const service = this.find<Service>(rejectingServiceOf(failure));
    return service && isIdle(this.cluster, service) ? 'no-match' : undefined;
  }

  /** The pod with that address was just stopping or starting. */
  private passingPodAt(address: string, request: Request): RequestCause | undefined {
    const { sentAt, endpoint } = request;
    const write = this.pods.get(address.split(':')[0] ?? '');
    const pod = write ? write.after : this.find<Pod>(endpoint?.pod);
    if ((write || endpoint?.pod) && !isStaying(pod)) {
      const isFrozen = this.cluster.faults.some(
        ({ fault }) => fault.kind === 'kube-proxy-stop' && placesOf(request).includes(String(fault.target)),
      );
      // Without a write, it was deleted just before the recording began.
      return !isFrozen && Math.abs(sentAt - (write?.at ?? this.began)) <= RULES_FOLLOW_MS
        ? { is: 'stopping' }
        : undefined;
    }
    const isUnprobed = pod?.spec.containers.every((one) => !one.readinessProbe && !one.startupProbe);
    return write && isUnprobed && sentAt - write.at <= STARTING_MS ? { is: 'starting' } : undefined;
  }

  /** The sender has kept the address of a Service that has been created again since. */
  private oldAddressOf({ target }: Request): RequestCause | undefined {
    const key = this.formerServices.get(target.destination);
    const service = this.find<Service>(key);
    const sender = this.find<Pod>(target.sender);
    if (!key || !service || !sender || service.spec.clusterIP === target.destination) return undefined;
    return { is: 'old-address', app: splitKey(workloadKeyOf(sender)).name, service: nameOf(key) };
  }

  private find<T extends KubernetesObject>(key: string | undefined): T | undefined {
    if (!key?.includes('/')) return undefined;
    const { kind, namespace, name } = splitKey(key);
    return this.cluster.get(kind, namespace, name) as T | undefined;
  }
}

const isStaying = (pod: KubernetesObject | undefined): boolean => pod !== undefined && !isBeingDeleted(pod);
