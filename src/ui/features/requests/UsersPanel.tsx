import { type ReactNode, useState } from 'react';
import type { Tally, UsersView } from '../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { unansweredOf, unservedOf } from '../../../model/traffic/tallies.ts';
import { ANY_NODE } from '../../../model/views/users.ts';
import { durationText } from '../../../words/duration.ts';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import { useSession } from '../../session/context.ts';
import { followOne } from '../../session/followed-request.ts';
import { say } from '../../session/said.ts';
import { useKeysOfKind } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { letUsersIn, senderFor, sendUsersAway, useUsers } from '../../session/users.ts';
import { select } from '../../session/view.ts';
import { Facts, Head, Lead, ObjectLink, Section } from '../panel/parts.tsx';
import { CallsSection } from './CallsSection.tsx';
import { Choice, ClientFields, clientOf } from './ClientFields.tsx';
import { PANEL } from './panel-text.ts';
import styles from './requests.module.css';
import { someAddress } from './some-address.ts';
import { TEXT } from './text.ts';
import { UsersChart } from './UsersChart.tsx';

/** Requests a second; 0 is a single one. */
const RATES = [0, 1, 10, 100, 1_000] as const;

/** In the place of a Service's key. */
const AN_ADDRESS = 'address';

/** Who uses the apps: lets them in, counts what they get, and follows one request. */
export function UsersPanel() {
  const users = mainUsers(useUsers());
  return (
    <>
      <Head kicker={TEXT.kicker} title={TEXT.title}>
        <Lead>{TEXT.lead}</Lead>
      </Head>
      {users !== undefined && users.total.sent > 0 && (
        <Section title={PANEL.chart}>
          <UsersChart name={users.name} />
        </Section>
      )}
      <Asking key={users?.spec.to} users={users} />
      {users !== undefined && users.total.sent > 0 && <Counts users={users} />}
      {users !== undefined && !users.isScript && <CallsSection users={users} />}
    </>
  );
}

function Asking({ users }: { readonly users: UsersView | undefined }) {
  const session = useSession();
  const services = useKeysOfKind('Service').filter((key) => !isSystemKey(key));
  const asked = users?.service === undefined && !users?.isScript ? users?.spec : undefined;
  const [chosen, setService] = useState(asked ? AN_ADDRESS : users?.service);
  const service = chosen === AN_ADDRESS || services.includes(chosen ?? '') ? chosen : services[0];
  const [address = someAddress(session.mirror), setAddress] = useState(
    asked && { to: asked.to, host: asked.host ?? '' },
  );
  const isAddress = service === AN_ADDRESS;
  const [rate, setRate] = useState(users?.spec.perSecond ?? 10);
  const pods = useKeysOfKind('Pod').filter((key) => !isSystemKey(key));
  const nodes = session.mirror.keysOfKind('Node').map((key) => splitKey(key).name);
  const [from, setFrom] = useState(users?.spec.from);
  const [client, setClient] = useState(clientOf(users?.spec));
  if (service === undefined) return <Section title={TEXT.ask}>{TEXT.noService}</Section>;
  return (
    <Section title={TEXT.ask}>
      <div className={styles.asking}>
        <label className={styles.field}>
          {TEXT.to}
          <select className={form.input} value={service} onChange={(event) => setService(event.target.value)}>
            {optionsOf(services, (key) => key.replace(/^Service\/(default\/)?/, ''))}
            <option value={AN_ADDRESS}>{TEXT.anAddress}</option>
          </select>
        </label>
        <Choice
          label={TEXT.perSecond}
          value={rate}
          values={RATES}
          name={(one) => String(one || TEXT.oneOnly)}
          onChange={setRate}
        />
      </div>
      {isAddress &&
        (['to', 'host'] as const).map((field) => (
          <div key={field} className={styles.asking}>
            <label className={styles.field}>
              {field === 'to' ? TEXT.address : TEXT.host}
              <input
                className={form.input}
                spellCheck={false}
                value={address[field]}
                onChange={(event) => setAddress({ ...address, [field]: event.target.value.trim() })}
              />
            </label>
          </div>
        ))}
      <div className={styles.asking}>
        <label className={styles.field}>
          {TEXT.sender}
          <select
            className={form.input}
            value={from ?? senderFor(session.mirror, service)}
            onChange={(event) => setFrom(event.target.value)}
          >
            {optionsOf(['outside', ANY_NODE, ...nodes, ...pods], senderName)}
          </select>
        </label>
      </div>
      <ClientFields client={client} onChange={setClient} />
      <div className={styles.asking}>
        <Button
          look="primary"
          small
          onClick={() =>
            letUsersIn(session, isAddress ? address.to : service, {
              ...(isAddress && address.host !== '' && { host: address.host }),
              ...(rate === 0 ? { times: 1 } : { perSecond: rate }),
              ...(from && { from }),
              ...client,
              ...(users?.spec.followsCalls !== undefined && { followsCalls: users.spec.followsCalls }),
              ...(users?.spec.callSwitches && { callSwitches: users.spec.callSwitches }),
            })
          }
        >
          {TEXT.begin}
        </Button>
        {users?.isAsking === true && !users.isScript && (
          <Button small onClick={() => sendUsersAway(session)}>
            {TEXT.end}
          </Button>
        )}
      </div>
    </Section>
  );
}

async function follow(session: Session, users: string, isBad: boolean): Promise<void> {
  // The stage needs the room.
  if (await followOne(session, { users, isBad })) select(session, null);
  else say(session, TEXT.longGone);
}

/** Without those that are still on their way. */
const endedOf = (tally: Tally): number => tally.answered + unservedOf(tally);

function Counts({ users: { name, total, retries, latency, endpoints, nodes = {} } }: { readonly users: UsersView }) {
  const session = useSession();
  const others = TEXT.others(total.lost + (total.stalled ?? 0), total.refused, total.failed);
  return (
    <Section title={TEXT.total}>
      <div className={styles.asking}>
        <Button small disabled={total.answered === 0} onClick={() => void follow(session, name, false)}>
          {TEXT.followGood}
        </Button>
        <Button small disabled={others === ''} onClick={() => void follow(session, name, true)}>
          {TEXT.followBad}
        </Button>
      </div>
      <Facts
        rows={[
          [TEXT.requests, TEXT.answered(total.answered, endedOf(total))],
          others !== '' && ['', others],
          retries !== undefined && [PANEL.retries, retries],
          latency && [TEXT.latency, TEXT.latencyText(latency.p50, latency.p99)],
          latency && [TEXT.slowest, durationText(latency.max)],
        ]}
      />
      <Shares
        title={TEXT.byPod}
        rows={endpoints.map((one) => ({
          key: one.address,
          tally: one,
          who: one.pod === undefined ? `${one.address} (${TEXT.gone})` : <ObjectLink of={one.pod} />,
        }))}
      />
      <Shares
        title={TEXT.byNode}
        rows={Object.entries(nodes)
          .sort(([a], [b]) => a.localeCompare(b))
          .map(([key, tally]) => ({ key, tally, who: <ObjectLink of={`Node//${key}`} /> }))}
      />
    </Section>
  );
}

interface Share {
  readonly key: string;
  readonly who: ReactNode;
  readonly tally: Tally;
}

function Shares({ title, rows }: { readonly title: string; readonly rows: readonly Share[] }): ReactNode {
  const shown = rows.filter(({ tally }) => endedOf(tally) > 0);
  if (shown.length === 0) return null;
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{title}</th>
          <th scope="col">{TEXT.share}</th>
        </tr>
      </thead>
      <tbody>
        {shown.map(({ key, who, tally }) => (
          <tr key={key}>
            <td>{who}</td>
            <td data-bad={unansweredOf(tally) > 0 ? '' : undefined}>
              {tally.answered} / {endedOf(tally)}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function senderName(place: string): string {
  if (place === 'outside') return TEXT.outside;
  return place === ANY_NODE ? TEXT.anyNode : TEXT.place(place);
}
