/** The members of etcd as they see themselves, and the sides into which a cut divides them. */
import type { ActiveFault } from '../../../../model/state/faults.ts';
import { type ComponentView, viewOf } from '../../../../model/views/components.ts';
import type { EtcdView } from '../../../../model/views/etcd.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';

export interface Member {
  readonly address: string;
  readonly host: string;
  /** Absent while it is stopped. */
  readonly view: EtcdView | undefined;
}

export interface Side {
  readonly members: readonly Member[];
  /** Its voters that run. */
  readonly votes: number;
  readonly leader: Member | undefined;
  readonly is: 'saves' | 'elects' | 'stuck';
}

export interface Group {
  /** From left to right. */
  readonly members: readonly Member[];
  readonly voters: number;
  readonly needed: number;
  /** The newest entry that any member knows to be committed. */
  readonly newest: number;
  readonly sides: readonly Side[];
  /** The partitions that run between members. The first is drawn. */
  readonly cuts: readonly ActiveFault[];
}

const isNamed = (names: ActiveFault['fault']['target'], { address, host }: Member): boolean =>
  [names ?? []].flat().some((name) => name === address || name === host);

export function groupOf({ state }: Sheet): Group | undefined {
  const replicas = replicasOf(state, 'etcd');
  const known = viewOf(foremost(replicas), 'etcd');
  const belongs = ({ host }: ComponentView): boolean =>
    !known?.members.length || known.members.some((one) => one.host === host);
  const all = replicas
    .filter(belongs)
    .map((one) => ({ address: one.address, host: one.host, view: viewOf(one, 'etcd') }));
  if (all.length === 0) return undefined;
  const cuts = state.faults.filter(({ fault: { kind, target, to }, since }) => {
    const others = all.filter((one) => !isNamed(target, one));
    const divides = others.length > 0 && others.length < all.length;
    return kind === 'partition' && since <= state.now && divides && others.every((one) => !to || isNamed(to, one));
  });
  const isWithFirst = (one: Member): boolean =>
    isNamed(cuts[0]?.fault.target, one) === isNamed(cuts[0]?.fault.target, all[0] as Member);
  const parts = [all.filter(isWithFirst), all.filter((one) => !isWithFirst(one))].filter(({ length }) => length > 0);
  const { voters = all.length, needed = Math.floor(all.length / 2) + 1 } = known?.quorum ?? {};
  const sides = parts.map((members): Side => {
    const votes = members.filter(({ view }) => view && view.role !== 'learner' && view.role !== 'joining').length;
    const leader = members
      .filter(({ view }) => view?.role === 'leader')
      .sort((one, other) => (other.view?.term ?? 0) - (one.view?.term ?? 0))[0];
    return { members, votes, leader, is: votes < needed ? 'stuck' : leader ? 'saves' : 'elects' };
  });
  const newest = Math.max(...all.map(({ view }) => view?.commit ?? 0));
  return { members: parts.flat(), voters, needed, newest, sides, cuts };
}
