/** What a drill finds out about NetworkPolicies and permissions. Workloads and Services are named by their keys. */
import type { Entrance } from '../apps/app-map.ts';
import type { Block } from '../apps/blocked-calls.ts';
import type { Rights, Verb } from '../pictures/access.ts';

/** Permissions that reach far: wildcards, Secrets, or anything in the whole cluster. */
export interface WideGrant {
  readonly what: 'everything' | 'secrets' | 'groups' | 'resources';
  /** Of the API groups or the resources. */
  readonly names: readonly string[];
  /** Each holds for at least one of the names. */
  readonly verbs: readonly Verb[];
  /** Without it, in the whole cluster. */
  readonly namespace?: string;
  readonly roles: readonly string[];
}

export interface WideAccount {
  readonly account: string;
  readonly workloads: readonly string[];
  readonly grants: readonly WideGrant[];
}

/** What the NetworkPolicies that a chart can turn on would do to the app. */
export interface PolicyTrial {
  /** How many calls were checked. */
  readonly calls: number;
  readonly blocked: readonly { readonly from: string; readonly to: string }[];
  /** The Services that would admit nobody, and the entrances that would admit no users. */
  readonly closed: readonly string[];
}

/** Who may talk to whom, and who may do what. */
export interface Exposure {
  /** In the copy of a real cluster: the kinds that its dump lacks, although the cluster may have them. */
  readonly notInDump?: readonly string[];
  /** The Services that can be reached from outside the cluster. `kind` is that of a route, such as Ingress. */
  readonly published: readonly (Pick<Entrance, 'service' | 'how'> & { readonly kind?: string })[];
  /** The Services that have `externalIPs`. */
  readonly externalIps: readonly string[];
  /** The workloads behind a NodePort, a LoadBalancer or an external IP. */
  readonly publishedWorkloads: readonly string[];
  /** The workloads with a database whose published ports all belong to other containers. */
  readonly withPrivateDatabase?: readonly string[];
  /** Those behind a route. */
  readonly routedWorkloads: readonly string[];
  /** The workloads that listen on the addresses of their nodes, by a hostPort or with hostNetwork, and their declared ports. */
  readonly hostPorts: readonly { readonly workload: string; readonly ports: readonly number[] }[];
  /** The published Services from which a policy keeps the model's ingress controller, or all outside addresses. */
  readonly closedEntrances: readonly { readonly service: string; readonly policy: string }[];
  /** The workloads to whose incoming traffic no NetworkPolicy applies. */
  readonly unprotected: readonly string[];
  /** Those whose policies admit every pod on some ports. */
  readonly admitting: readonly { readonly workload: string; readonly ports: readonly number[] }[];
  /** With `isLookup` it is no configured call, but a workload that cannot reach the cluster's DNS. */
  readonly blocked: readonly ({ readonly from: string; readonly to: string; readonly isLookup?: true } & Block)[];
  /** Absent if the chart has no such policies for the unprotected workloads, or if they could not be tried. */
  readonly chartPolicies?: PolicyTrial;
  /** For each workload that a policy guards, those of the app that may connect to it. */
  readonly allowed: readonly { readonly workload: string; readonly callers: readonly string[] }[];
  /** The workloads to whose outgoing traffic no NetworkPolicy applies. */
  readonly unconfined: readonly string[];
  /** The others whose policies still let them reach the internet on port 443. */
  readonly reachingInternet: readonly string[];
  /** Those that may reach the internet only on some ports. */
  readonly internetPorts: readonly { readonly workload: string; readonly ports: readonly number[] }[];
  /** The callers from outside the app that a policy names, and the guarded workloads that each may connect to. */
  readonly outsiders: readonly { readonly name: string; readonly workloads: readonly string[] }[];
  /** NetworkPolicies do not apply to these workloads. */
  readonly onHostNetwork: readonly string[];
  /** The NetworkPolicies that select no pod. They may be meant for pods that the app or an operator creates. */
  readonly idlePolicies: readonly string[];
  /** The kinds of the policies of network plugins and service meshes, which the model does not evaluate. */
  readonly otherPolicies: readonly string[];
  readonly accounts: readonly WideAccount[];
  /** Every account that a workload uses, and the others to which the app grants a role. The most powerful first. */
  readonly serviceAccounts: readonly Account[];
  /** The roles that the group `system:authenticated` has beyond Kubernetes' defaults. */
  readonly rolesOfEveryone: readonly string[];
  /** The workloads that are privileged, or that share the processes or the container runtime of their node. */
  readonly privileged: readonly string[];
  /** The settings that make them so, such as `hostPID: true`. */
  readonly privileges: Readonly<Record<string, readonly string[]>>;
}

export interface Account extends Rights {
  readonly account: string;
  readonly workloads: readonly string[];
}
