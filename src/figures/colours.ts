/** A figure has few workloads. They take the colours that differ most, in the order in which the author wrote them. */
import type { KubernetesObject } from '../model/api/object.ts';
import type { Figure } from '../model/figures/figure.ts';
import { SYSTEM_COLOUR } from '../scene/kit/colours.ts';
import type { Colour } from '../scene/kit/scene.ts';
import { objectsIn } from './files.ts';

const IN_TURN = ['aqua', 'lilac', 'ocean', 'lime', 'iris', 'sky'];
const OF_VERSIONS = ['var(--app-lime)', 'var(--app-iris)', 'var(--app-sky)'];
/** The two halves of a blue-green release look as they are called. */
const NAMED: Readonly<Partial<Record<string, Colour>>> = { blue: 'var(--app-ocean)', green: '#7fdca0' };

export function coloursOf({ files }: Figure): (workload: KubernetesObject, version?: number) => Colour {
  const names = new Set(
    Object.values(files)
      .flatMap(objectsIn)
      .flatMap(
        ({ kind = '', metadata }) => (/^(Deployment|StatefulSet|DaemonSet)$/.test(kind) && metadata?.name) || [],
      ),
  );
  const inTurn = (name: string): Colour => `var(--app-${IN_TURN[[...names.add(name)].indexOf(name) % IN_TURN.length]})`;
  return ({ metadata: { name, ownerReferences } }, version) => {
    if (ownerReferences?.[0]?.kind === 'Gateway') return SYSTEM_COLOUR;
    const own = NAMED[/\b(blue|green)\b/.exec(name)?.[0] ?? ''] ?? inTurn(name);
    const others = OF_VERSIONS.filter((colour) => colour !== own);
    return version === undefined ? own : (others[(version - 1) % others.length] as Colour);
  };
}
