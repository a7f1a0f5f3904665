import { CONTROLLERS } from '../../kit/controllers.ts';
import { type Rect, rect } from '../geometry.ts';
import type { Structure } from '../structure.ts';
import { type Column, equal, share } from './columns.ts';
import type { Grid } from './grid.ts';
import type { Elastic, Measures } from './measures.ts';
import { severalPlanes } from './several.ts';
import { elastic, fixed, type Placed, type Row } from './stack.ts';
import type { Layout, MachineBox, Part, Wanted } from './types.ts';

export type Rows = ReadonlyMap<string, Placed>;

/** All above the gutter: kubectl and the control plane. */
export interface Upper {
  readonly rows: readonly Row[];
  /** Whether the machines of the control plane stand here and not among the nodes. */
  readonly hasMachines: boolean;
  machines(rows: Rows, grid: Grid): readonly MachineBox[];
  place(rows: Rows, grid: Grid): Pick<Layout, 'cards' | 'members' | 'apiservers' | 'controllers' | 'loadBalancer'>;
}

const CLIENT_WIDTH: Readonly<Record<Measures['type'], number>> = { large: 128, small: 116 };

export const rowRect = ({ y, height }: Placed, { x, width }: Column): Rect => rect(x, y, width, height);

export const clientRect = (rows: Rows, { margin, type }: Measures): Rect =>
  rowRect(rows.get('client')!, { x: margin, width: CLIENT_WIDTH[type] });

export function upperOf(structure: Structure, width: number, measures: Measures, wanted: Wanted): Upper {
  const isSeveral = structure.etcd.length > 1 || structure.apiservers.length > 1;
  return isSeveral ? severalPlanes(structure, width, measures) : onePlane(structure, width, measures, wanted);
}

/** Narrower than this, the parts of the control plane stand two by two. */
const FOUR_BESIDE = 760;

/** While something is told, only the insides of what is selected need room. */
function partHeight({ least, wanted, most }: Elastic, { sentence, insides = false }: Wanted): Elastic {
  if (insides) return { least, wanted: most, most };
  return sentence === undefined ? { least, wanted, most } : { least, wanted, most: wanted };
}

/** Below the name and what it is for. */
const UNDER_NOTE = 48;
const LINE = 20;

/** As many controllers as there is room for on the card, in the order in which a Deployment meets them. */
function controllersIn(card: Rect, { name, type }: Measures): readonly Part[] {
  const end = card.x + card.width - name;
  const lines = type === 'large' ? Math.floor((card.height - UNDER_NOTE - 4) / LINE) : 0;
  const parts: Part[] = [];
  let [x, line] = [card.x + name, 0];
  for (const { width, part } of CONTROLLERS) {
    if (x + width > end) [x, line] = [card.x + name, line + 1];
    if (line >= lines) break;
    parts.push({ id: part, rect: rect(x, card.y + UNDER_NOTE + line * LINE, width, LINE) });
    x += width + 14;
  }
  return parts;
}

/** One machine's parts in a row, and below them the API server over the whole width. */
function onePlane({ apiservers, etcd }: Structure, width: number, measures: Measures, wanted: Wanted): Upper {
  const { top, client, rise, bar, margin, gap } = measures;
  const part = partHeight(measures.part, wanted);
  const isTwoByTwo = width < FOUR_BESIDE;
  const rows = [
    fixed('top', top),
    fixed('client', client),
    fixed('under client', rise),
    elastic('parts', part),
    ...(isTwoByTwo ? [fixed('between parts', rise), elastic('more parts', part)] : []),
    fixed('under parts', rise),
    fixed('bar', bar),
  ];
  return {
    rows,
    hasMachines: false,
    machines: () => [],
    place: (placed, { first, rest }) => {
      const parts = placed.get('parts')!;
      const more = placed.get('more parts') ?? parts;
      const [a, b, c] = isTwoByTwo ? equal(margin, width - 2 * margin, 2, gap) : share(rest, 3);
      const cards = {
        kubectl: clientRect(placed, measures),
        etcd: rowRect(parts, isTwoByTwo ? a! : first),
        scheduler: rowRect(parts, isTwoByTwo ? b! : a!),
        'controller-manager': rowRect(more, isTwoByTwo ? a! : b!),
        cloud: rowRect(more, isTwoByTwo ? b! : c!),
      };
      const whole = rowRect(placed.get('bar')!, { x: margin, width: width - 2 * margin });
      return {
        cards,
        members: etcd.map((host) => ({ id: `etcd@${host}`, rect: cards.etcd })),
        apiservers: apiservers.map((host) => ({ id: `apiserver@${host}`, rect: whole })),
        controllers: controllersIn(cards['controller-manager'], measures),
        loadBalancer: undefined,
      };
    },
  };
}
