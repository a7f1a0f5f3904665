import type { Node } from '../../../model/api/generated/types.ts';
import { klog } from '../../api/client/log-lines.ts';
import type { Delta } from '../../api/client/state.ts';
import { type Effect, log } from '../../kernel/types.ts';

/** The log line with which kube-proxy exits, if its Node is gone or has a new address. Source: pkg/proxy/node.go */
export function reasonToExit({ informer, type, object, old }: Delta): Effect | undefined {
  if (informer !== 'nodes') return undefined;
  const node = object.metadata.name;
  if (type === 'delete') return klog('Info', 'node.go:185', 'Node is being deleted', { node });
  const before = old && addressOf(old as Node);
  const now = addressOf(object as Node);
  // At its start it waits for the first address.
  if (before === undefined || before === now) return undefined;
  const addresses = `newNodeIPs=${now ? `["${now}"]` : 'null'} oldNodeIPs=["${before}"]`;
  return log(`{klog} node.go:176] "NodeIPs changed for the node" node="${node}" ${addresses}`);
}

function addressOf({ status }: Node): string | undefined {
  const first = (wanted: string): string | undefined => status?.addresses?.find(({ type }) => type === wanted)?.address;
  return first('InternalIP') ?? first('ExternalIP');
}
