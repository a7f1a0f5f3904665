import { viewOf } from '../../../model/views/components.ts';
import type { EtcdMember } from '../../../model/views/etcd.ts';
import { Icon } from '../../kit/icons.tsx';
import { Table } from '../../kit/Table.tsx';
import { useSession } from '../../session/context.ts';
import { selectComponent } from '../../session/view.ts';
import { spaced } from '../panel/numbers.ts';
import parts from '../panel/parts.module.css';
import { TEXT } from '../panel/text.ts';
import styles from './etcd.module.css';
import { ETCD as T } from './etcd-text.ts';

/** Who is in the group, what each is, and how far its log is. */
export function EtcdMembers({ members, own }: { readonly members: readonly EtcdMember[]; readonly own: string }) {
  return (
    <Table
      label={TEXT.members}
      rows={members}
      rowKey={({ name }) => name}
      columns={[
        {
          id: 'name',
          label: TEXT.member,
          mono: true,
          cell: ({ name, host }) =>
            name === own ? <b title={T.thisMember}>{name}</b> : <MemberLink name={name} host={host} />,
        },
        { id: 'role', label: TEXT.role, cell: (member) => <Role member={member} /> },
        { id: 'match', label: TEXT.match, align: 'end', mono: true, cell: matchText },
      ]}
    />
  );
}

/** Leads to the panel of another member, once it was seen running. */
function MemberLink({ name, host }: Pick<EtcdMember, 'name' | 'host'>) {
  const session = useSession();
  const address = `etcd@${host}`;
  if (session.mirror.component(address) === undefined) return name;
  return (
    <button type="button" className={parts.link} onClick={() => selectComponent(session, address)}>
      {name}
    </button>
  );
}

function matchText({ match, progress }: EtcdMember): string {
  if (match === undefined) return T.notKnown;
  return progress === undefined || progress === 'replicate' ? spaced(match) : `${spaced(match)} (${progress})`;
}

/** What the member says itself, as long as it runs. */
function Role({ member: { host, voter } }: { readonly member: EtcdMember }) {
  const { mirror } = useSession();
  const process = mirror.component(`etcd@${host}`);
  const { role = '', term } = viewOf(process, 'etcd') ?? {};
  if (process?.running !== true) {
    return (
      <span className={styles.down}>
        <Icon name="cross" size={11} /> {T.down}
      </span>
    );
  }
  return (
    <>
      <span className={styles.role}>
        {role === 'leader' && <Icon name="check" size={11} />} {T.roles[role] ?? role}
      </span>
      {!voter && role !== 'learner' && `, ${T.noVote}`}
      {term !== undefined && <small className={styles.term}> {T.inTerm(term)}</small>}
    </>
  );
}
