import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { bytes, cpuMillis } from '../../../../model/api/quantity.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { deepEqual } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { current } from '../server.ts';
import type { Plugins } from './index.ts';
import type { Plugin } from './plugin.ts';

interface Objection {
  readonly message: string;
  readonly reason?: string;
}

/** The plugins that compare a resized pod with its node. Source: plugin/pkg/admission/{nodedeclaredfeatures,podresize} */
export const RESIZE_PLUGINS: Plugins = Object.entries({
  NodeDeclaredFeatureValidator: againstNode(missingFeatures),
  PodResizeValidator: againstNode((node, pod) => wrongSystem(node) ?? missingCapacity(node, pod)),
});

function againstNode(check: (node: Node, pod: Pod, old: Pod) => Objection | undefined): Plugin {
  return (handling, _verb, object, old) => {
    const { spec, metadata } = object as Pod;
    if (!spec.nodeName || metadata.generation === old?.metadata.generation) return { object };
    const node = current(handling, kinds.nodes.storage + spec.nodeName) as Node | undefined;
    const objection = node ? check(node, object as Pod, old as Pod) : { message: `node "${spec.nodeName}" not found` };
    if (objection === undefined) return { object };
    const { message, reason } = objection;
    return { status: forbidden(kinds.pods, metadata.name, message, reason ? [{ reason }] : undefined) };
  };
}

function missingFeatures({ metadata, status }: Node, { spec }: Pod, old: Pod): Objection | undefined {
  const needs = {
    InPlacePodLevelResourcesVerticalScaling: !deepEqual(spec.resources, old.spec.resources),
    InPlacePodVerticalScalingInitContainers: spec.initContainers?.some(
      ({ restartPolicy, resources }, index) =>
        restartPolicy !== 'Always' && !deepEqual(resources, old.spec.initContainers?.[index]?.resources),
    ),
  };
  const missing = Object.entries(needs).flatMap(([name, isNeeded]) =>
    isNeeded && !status?.declaredFeatures?.includes(name) ? name : [],
  );
  if (missing.length === 0) return undefined;
  return {
    message: `pod update requires features ${missing.join(', ')} which are not available on node "${metadata.name}"`,
  };
}

function wrongSystem({ metadata }: Node): Objection | undefined {
  const system = metadata.labels?.['kubernetes.io/os'] ?? 'linux';
  const message = `pod resize is only supported on linux nodes, node "${metadata.name}" is "${system}"`;
  return system === 'linux' ? undefined : { message, reason: 'UnsupportedPlatform' };
}

function missingCapacity({ status }: Node, pod: Pod): Objection | undefined {
  const shortage = (name: string, amount: typeof bytes, ofContainers: number): string[] => {
    const ofPod = pod.spec.resources?.requests?.[name];
    const requested = ofPod === undefined ? ofContainers : amount(ofPod) + amount(pod.spec.overhead?.[name]);
    const allocatable = amount(status?.allocatable?.[name]);
    return requested > allocatable ? [`${name}, requested: ${requested}, allocatable: ${allocatable}`] : [];
  };
  const requests = requestsOf(pod);
  const found = [...shortage('cpu', cpuMillis, requests.cpuMillis), ...shortage('memory', bytes, requests.memoryBytes)];
  if (found.length === 0) return undefined;
  return { message: `node didn't have enough allocatable resources: ${found.join('; ')}`, reason: 'NodeCapacity' };
}
