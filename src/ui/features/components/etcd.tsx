import type { RunningComponent } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { EtcdMember, EtcdView } from '../../../model/views/etcd.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { inUnit } from '../../../words/duration.ts';
import { listed } from '../../../words/lists.ts';
import { withStop } from '../../../words/writing.ts';
import { useSession } from '../../session/context.ts';
import { isLeading, shownOf } from '../../session/processes.ts';
import { useSecond } from '../../session/use-slow.ts';
import { spaced } from '../panel/numbers.ts';
import { Facts, Note, Section, Warn } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { EtcdChanges } from './EtcdChanges.tsx';
import { EtcdLog } from './EtcdLog.tsx';
import { EtcdMembers } from './EtcdMembers.tsx';
import { QuorumMeter, Survival } from './EtcdQuorum.tsx';
import { ETCD as T } from './etcd-text.ts';

/** One member of etcd: its part in the group, the group as it sees it, the end of its log, and what it stores. */
export function Etcd({ process }: { readonly process: RunningComponent<'etcd'> }) {
  const { mirror } = useSession();
  useSecond();
  const view = process.view;
  const { members, served, log, role, election } = view;
  const leading = leaderOf(mirror, view);
  const quorum = leading?.quorum ?? view.quorum;
  const isAlone = members.length <= 1;
  return (
    <>
      <Section title={T.thisMember}>
        <Facts
          rows={[
            [TEXT.role, T.roles[role] ?? role],
            [TEXT.term, spaced(view.term)],
            !isAlone && [T.leader, view.leader || T.nobody],
            !isAlone && [T.vote, view.vote || T.nobody],
            [T.fsync, inUnit(view.fsyncMs, 'ms')],
            view.waitingProposals > 0 && [T.waiting, spaced(view.waitingProposals)],
          ]}
        />
        {election !== undefined && (
          <Election election={election} members={members} isAsking={role === 'pre-candidate'} />
        )}
        {!isAlone && view.leader === '' && election === undefined && <Warn>{T.leaderless}</Warn>}
      </Section>
      <Section title={TEXT.members}>
        <EtcdMembers members={leading?.members ?? members} own={view.name} />
        <EtcdChanges members={leading?.members ?? members} own={view.name} leader={view.leader ?? ''} />
        {!isAlone && mirror.component(`apiserver@${process.host}`)?.running === true && (
          <Note icon="info">{T.askedBy(process.host)}</Note>
        )}
        {quorum !== undefined && <QuorumMeter quorum={quorum} />}
        <Note icon="info">{quorum?.voters === 1 ? T.aloneNote : T.majorityNote}</Note>
      </Section>
      <Section title={T.log}>
        <EtcdLog entries={log} />
        <Facts
          rows={[
            [T.committed, spaced(view.commit)],
            [T.applied, spaced(view.applied)],
            [T.kept, T.fromTo(spaced(view.firstIndex), spaced(view.lastIndex))],
          ]}
        />
      </Section>
      <Section title={T.survive}>
        <Survival voters={quorum?.voters ?? members.length} />
      </Section>
      <Section title={TEXT.store}>
        <Facts
          rows={[
            [TEXT.revision, spaced(view.revision)],
            [TEXT.compacted, spaced(view.compactRevision)],
            [TEXT.keys, spaced(view.keys)],
            [TEXT.watchers, spaced(view.watchers)],
            ...Object.entries(served).map(([type, count]) => [`${TEXT.served}: ${type}`, spaced(count)] as const),
          ]}
        />
        <Note>{T.indexNote}</Note>
      </Section>
    </>
  );
}

/** A member that is down: it can still be taken out of the group, or has been. */
export function EtcdDown({ address }: { readonly address: string }) {
  const { mirror } = useSession();
  useSecond();
  const host = hostOf(address);
  const leading = leaderOfAll(mirror);
  if (leading === undefined) return null;
  const { members, quorum } = leading;
  const own = members.find((member) => member.host === host);
  return (
    <Section title={TEXT.members}>
      {own === undefined && <Warn>{T.wasRemoved}</Warn>}
      <EtcdMembers members={members} own={own?.name ?? ''} />
      {own !== undefined && <EtcdChanges members={members} own={own.name} leader={leading.name} />}
      {quorum !== undefined && <QuorumMeter quorum={quorum} />}
    </Section>
  );
}

/** What the leader of the newest term says, whoever that is. */
function leaderOfAll(mirror: Mirror): EtcdView | undefined {
  const shown = shownOf(
    mirror,
    mirror.addresses().filter((address) => componentOf(address) === 'etcd'),
  );
  return isLeading(shown) ? viewOf(shown, 'etcd') : undefined;
}

/** The leader knows how far each member is: its view, if this member follows it. */
function leaderOf(mirror: Mirror, { leader, members, term }: EtcdView): EtcdView | undefined {
  const host = members.find(({ name }) => name === leader)?.host;
  const process = host === undefined ? undefined : mirror.component(`etcd@${host}`);
  const view = viewOf(process, 'etcd');
  return view?.role === 'leader' && view.term === term ? view : undefined;
}

function Election({
  election: { round, votes },
  members,
  isAsking,
}: {
  readonly election: NonNullable<EtcdView['election']>;
  readonly members: readonly EtcdMember[];
  /** A PreVote: nobody's term or vote changes by it. */
  readonly isAsking: boolean;
}) {
  const said = members.filter(({ voter }) => voter).map(({ name }) => `${name}: ${T.voted(votes[name])}`);
  return (
    <Warn>
      {T.election(round, isAsking)} {withStop(listed(said))}
    </Warn>
  );
}
