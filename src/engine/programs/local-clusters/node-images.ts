/** The images on the nodes, as kind and minikube read and change them through Docker. */
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { ChangeImages, RuntimeImage } from '../../os/cri/images.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { MachineQueries } from '../../os/node/machine-requests.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run } from '../laptop/program.ts';
import type { Arrival } from '../node-tools/index.ts';

export interface NodeImages {
  readonly name: string;
  /** Absent while its runtime does not run. */
  readonly images?: readonly RuntimeImage[];
  readonly contents?: ContainerdState['contents'];
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    /** Lists what the nodes have, and then tells some of them of a change. */
    readonly nodeImages: {
      readonly asked: { readonly on?: readonly string[]; readonly withContentsOf?: string } & Pick<
        ChangeImages,
        'add' | 'remove'
      >;
      readonly result: readonly NodeImages[];
    };
  }
}

type Asked = MachineQueries['nodeImages']['asked'];

export function answerNodeImages(
  { on = [], add, remove, withContentsOf }: Asked,
  { site: { kernel } }: Arrival,
): NodeImages[] {
  return [...kernel.machines.values()].flatMap(({ name, config }) => {
    const { role, isRemoved } = config as MachineConfig;
    if (isRemoved || (role !== 'control-plane' && role !== 'worker')) return [];
    const runtime = kernel.state<ContainerdState>(`containerd@${name}`);
    if (runtime === undefined) return { name };
    const change: ChangeImages = { type: 'changeImages', ...(add && { add }), ...(remove && { remove }) };
    if (on.includes(name))
      kernel.post(`machine@${name}`, `containerd@${name}`, change, kernel.now, kernel.current, false);
    const { images, contents } = runtime;
    return { name, images: [...new Set(images.values())], ...(name === withContentsOf && contents && { contents }) };
  });
}

export function* nodeImages(io: Io, change: Asked = {}): Run<readonly NodeImages[]> {
  return (yield* askMachine(io.world.wallNow, { kind: 'nodeImages', ...change })) ?? [];
}
