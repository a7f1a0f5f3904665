/** Calls that go to a workload's pods without a Service, as in an Akka cluster or through Dapr. Only the reader knows them. */
import type { KubernetesObject } from '../api/object.ts';
import { listedIn } from './calls.ts';

/** A list of workloads, each as `NAME` or `NAME.NAMESPACE`. They are drawn, but requests do not follow them. */
export const POD_CALLS = 'kube-orrery/pod-calls';

export const namesWorkload = (entry: string, { metadata }: KubernetesObject, own: string | undefined): boolean =>
  [entry, `${entry}.${own}`].includes(`${metadata.name}.${metadata.namespace}`);

export const podCallsOf = (caller: KubernetesObject, workloads: readonly KubernetesObject[]): KubernetesObject[] =>
  listedIn(caller, POD_CALLS).flatMap((entry) =>
    workloads.filter((one) => one !== caller && namesWorkload(entry, one, caller.metadata.namespace)),
  );
