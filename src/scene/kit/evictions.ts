/** What the controller manager says about nodes that are not ready: how fast it taints them, and when it evicts their pods. */
import type { Node } from '../../model/api/generated/types.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { viewOf } from '../../model/views/components.ts';
import type { ControllerDetails } from '../../model/views/controller-manager.ts';
import { foremost, replicasOf } from './status.ts';

type Nodes = readonly { readonly name: string }[];

export class Evictions {
  readonly #state: ClusterState;
  readonly #zones: ControllerDetails['zones'];
  readonly #dueAt: ReadonlyMap<string, number>;

  constructor(state: ClusterState) {
    const { controllers = [] } = viewOf(foremost(replicasOf(state, 'controller-manager')), 'controller-manager') ?? {};
    this.#state = state;
    this.#zones = controllers.find(({ zones }) => zones)?.zones;
    this.#dueAt = new Map(Object.entries(controllers.find(({ evictions }) => evictions)?.evictions ?? {}));
  }

  /** The zone's state, and how many of its nodes may be tainted in a second. */
  rateIn({ nodes }: { readonly nodes: Nodes }): { readonly state: string; readonly qps: number } | undefined {
    const labels = this.#state.object<Node>(`Node//${nodes[0]?.name}`)?.metadata.labels ?? {};
    const [region = '', zone = ''] = ['region', 'zone'].map((name) => labels[`topology.kubernetes.io/${name}`]);
    return this.#zones?.[`${region}:${zone}`];
  }

  /** When the next pod is evicted from one of these nodes. */
  nextAt(nodes: Nodes): number | undefined {
    if (this.#dueAt.size === 0) return undefined;
    const at = nodes.reduce((first, { name }) => Math.min(first, this.#dueAt.get(name) ?? first), Infinity);
    return at === Infinity ? undefined : at;
  }

  /** The time until then, as `4:50`. */
  countdown(nodes: Nodes): string | undefined {
    const at = this.nextAt(nodes);
    if (at === undefined) return undefined;
    const seconds = Math.max(0, Math.ceil((at - this.#state.now) / 1_000));
    return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  }
}
