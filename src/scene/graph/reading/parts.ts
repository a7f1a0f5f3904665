/** What the graph of an app consists of, before it has sizes and places. */
import type { InferredCall } from '../../../model/apps/calls.ts';
import type { AppRole } from '../../../model/apps/known-images.ts';
import type { WorkloadCount } from '../../../model/objects/workload-count.ts';

export interface Part {
  /** An object has its key. */
  readonly id: string;
  readonly type:
    | 'users'
    | 'entrance'
    | 'workload'
    | 'outside'
    | 'api'
    | 'absent'
    | 'custom'
    | 'bundle'
    | 'group'
    | 'junction';
  readonly name: string;
  /** Without the beginning that all workloads of its namespace have. */
  readonly shortName?: string;
  /** The line below the name. */
  readonly kind?: string;
  readonly namespace?: string;
  readonly role?: AppRole | 'job';
  /** Of its containers, the main one first. */
  readonly images?: readonly string[];
  /** The ports of the Service that has the workload's name. */
  readonly ports?: string;
  /** How users reach its Service, such as `LoadBalancer :80`. */
  readonly published?: string;
  /** The keys of the workloads or routes that share this card. */
  readonly merged?: readonly string[];
  /** It uses a ConfigMap, a Secret or a shared volume, which the table names. */
  readonly signs?: readonly Sign[];
  readonly rows: Row[];
  /** A ServiceMonitor or a PodMonitor selects it. */
  readonly isScraped?: boolean;
  /** The calls to the databases that only it uses, which are drawn on its card. */
  readonly stores?: readonly Arrow[];
  /** How many workloads it stands for, if they are several. */
  readonly count?: number;
  /** It is a shelf, and these stand on it. */
  readonly members?: readonly Part[];
}

export const membersOf = (part: Part): readonly Part[] => part.members ?? [part];

export interface Row {
  readonly sign: Sign | 'text' | 'address';
  readonly name: string;
  readonly note?: string;
  /** It names many workloads, and may be wider. */
  readonly isList?: boolean;
  /** It names an object, which other workloads may use too. */
  readonly isObject?: boolean;
}

export interface Shared {
  readonly rows: readonly Row[];
  /** Who uses them, in words. */
  readonly users: string;
  /** They belong to one or two workloads, whose names head the row. */
  readonly isOwn?: boolean;
}

export type Sign = 'service' | 'config' | 'secret' | 'volume' | 'outside' | 'calls';

export interface Arrow {
  readonly from: Part;
  readonly to: Part;
  readonly type: 'entrance' | 'call' | 'guess' | 'bundle' | 'relation';
  /** What it stands for. Arrows that are drawn as one keep all their links. */
  readonly links: readonly Link[];
  /** Why an entrance is only likely. */
  readonly doubt?: string;
  /** The ConfigMap or the Secret in which several workloads get the address. */
  readonly shared?: string;
}

/** One call, route or relation, between the ids of two parts. */
export interface Link {
  readonly from: string;
  readonly to: string;
  /** The key of the Service through which it goes. */
  readonly service?: string;
  /** The evidence for a call that goes through no Service. */
  readonly source?: InferredCall['source'];
}

export interface Title extends WorkloadCount {
  readonly name: string;
}

export interface Graph {
  readonly title?: Title;
  readonly parts: readonly Part[];
  readonly arrows: readonly Arrow[];
  readonly shared?: readonly Shared[];
  /** By namespace, what the names of all its workloads begin with. */
  readonly prefixes?: ReadonlyMap<string, string>;
  /** The names of the servers to which no call was found. */
  readonly uncalled?: readonly string[];
  /** Sentences for the legend. */
  readonly notes?: readonly string[];
  /** Some guesses come from NetworkPolicies. */
  readonly followsPolicies?: boolean;
  /** Every part and every arrow, before any were merged. */
  readonly mermaid?: string;
}

/** Whether the objects with these keys may share a card. */
export type MayMerge = (keys: readonly string[]) => boolean;
