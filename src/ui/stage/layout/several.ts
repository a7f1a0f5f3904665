import type { Rect } from '../geometry.ts';
import type { Structure } from '../structure.ts';
import { planeCard } from './card.ts';
import { equal } from './columns.ts';
import type { Measures } from './measures.ts';
import { elastic, fixed, type Placed } from './stack.ts';
import type { Part } from './types.ts';
import { clientRect, rowRect, type Upper } from './upper.ts';

/** Heights inside of a machine's card: an API server, etcd's band, and what is between and below them. */
interface Inside {
  readonly server: number;
  readonly band: number;
  readonly between: number;
  readonly foot: number;
}

const TIGHT: Readonly<Record<Measures['type'], Inside>> = {
  large: { server: 36, band: 52, between: 14, foot: 14 },
  small: { server: 26, band: 38, between: 8, foot: 10 },
};
const ROOMY: Inside = { server: 52, band: 80, between: 36, foot: 16 };

/** Narrower than this, scheduler and controller manager stand in two lines. */
const ONE_LINE: Readonly<Record<Measures['type'], number>> = { large: 314, small: 276 };
/** The column of etcd's head needs a view of this width. */
const WITH_HEAD = 760;

/** Several machines as columns, and etcd as a band through them that counts the members. */
export function severalPlanes(structure: Structure, width: number, measures: Measures): Upper {
  const { top, client, rise, bar, gutters, margin, gap, type, firstColumn } = measures;
  const { apiservers, etcd, loadBalancer } = structure;
  const names = machinesOf(structure);
  const first = width < WITH_HEAD ? 0 : firstColumn + gap;
  const columns = equal(margin + first, width - 2 * margin - first, names.length, gap);
  const lines = columns[0]!.width < ONE_LINE[type] ? 2 : 1;
  const hasServers = apiservers.length > 1;
  const tight = heightOf(TIGHT[type], lines, hasServers, measures);
  const roomy = type === 'large' ? heightOf(ROOMY, lines, hasServers, measures) : tight + 24;
  const insideFor = (height: number): Inside => (type === 'large' && height >= roomy ? ROOMY : TIGHT[type]);
  const whole = { x: margin, width: width - 2 * margin };
  return {
    rows: [
      fixed('top', top),
      fixed('client', client),
      fixed('under client', rise),
      fixed('bar', bar),
      elastic('under bar', { ...gutters.closed, least: 16 }),
      elastic('machines', { least: tight, wanted: tight, most: roomy }),
    ],
    hasMachines: true,
    machines: (rows) =>
      names.map((name, i) => planeCard(name, rowRect(rows.get('machines')!, columns[i]!), measures, roleOf(name))),
    place: (rows) => {
      const machines = rows.get('machines')!;
      const inside = insideFor(machines.height);
      const band = bandOf(machines, inside);
      const above = { y: band.y - inside.between - inside.server, height: inside.server };
      const hub = rowRect(rows.get('bar')!, whole);
      const inMachine = (host: string, placed: Placed): Rect => {
        const column = columns[names.indexOf(host)]!;
        return rowRect(placed, { x: column.x + gap, width: column.width - 2 * gap });
      };
      return {
        cards: {
          kubectl: clientRect(rows, measures),
          quorum: rowRect(band, whole),
          ...(structure.hasCloud &&
            first > 0 && {
              cloud: rowRect({ y: machines.y, height: measures.part.least }, { x: margin, width: firstColumn }),
            }),
        },
        members: etcd.map((host) => ({ id: `etcd@${host}`, rect: inMachine(host, band) })),
        apiservers: apiservers.map(
          (host): Part => ({ id: `apiserver@${host}`, rect: hasServers ? inMachine(host, above) : hub }),
        ),
        controllers: [],
        loadBalancer: loadBalancer === undefined ? undefined : { id: loadBalancer, rect: hub },
      };
    },
  };

  function roleOf(name: string): 'control-plane' | 'etcd' {
    return structure.etcdMachines.includes(name) ? 'etcd' : 'control-plane';
  }
}

/** Every machine that has a part of the control plane, those that are nodes first. */
const machinesOf = ({ controlPlanes, apiservers, etcd, etcdMachines }: Structure): readonly string[] => [
  ...new Set([...controlPlanes, ...apiservers, ...etcd, ...etcdMachines]),
];

function heightOf(
  { server, band, between, foot }: Inside,
  lines: number,
  hasServers: boolean,
  measures: Measures,
): number {
  const head = measures.type === 'large' ? 42 : 34;
  const line = measures.type === 'large' ? 20 : 18;
  return head + lines * line + 8 + (hasServers ? server + between : 0) + band + foot;
}

function bandOf({ y, height }: Placed, { band, foot }: Inside): Placed {
  return { y: y + height - foot - band, height: band };
}
