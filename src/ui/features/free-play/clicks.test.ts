/** One click is one act, however soon the next one follows, and the command that it shows is the recorded one. */
import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import type { OutcomePoll } from '../../../engine/inputs/acts/act-target.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import type { Act, Outcome } from '../../../model/protocol/act.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import type { Session } from '../../session/session.ts';
import { addThing } from '../../testing/adding.ts';
import { createTestSession } from '../../testing/session.ts';
import { connect, USERS } from '../selection/connect.ts';
import { lastActStore } from '../selection/last-act.ts';
import { choicesFor } from '../selection/table.ts';

const WEB = 'Deployment/default/web';

/** A page whose cluster stands still until `settle` is called, as it does between the steps of a story. */
function openPage() {
  const cluster = createCluster({ seed: 1 });
  const mirror = new Mirror();
  cluster.observe((frame) => mirror.apply(frame));
  const waiting: (() => void)[] = [];
  const input = (act: Act): Promise<Outcome> => {
    const poll = perform(cluster, act) as OutcomePoll;
    return new Promise((resolve) => waiting.push(() => resolve(poll(cluster) ?? {})));
  };
  const session: Session = { ...createTestSession({ input }), mirror };
  async function settle(): Promise<void> {
    cluster.advance(1_000);
    cluster.publish();
    for (const answer of waiting.splice(0)) answer();
    await new Promise(setImmediate);
  }
  const recorded = (): string[] => mirror.marks.flatMap(({ fact }) => (fact.say === 'command' ? fact.command : []));
  return { cluster, session, settle, recorded };
}

it('things that are added before the cluster has answered get names of their own', async () => {
  const { session, settle, recorded } = openPage();
  for (const thing of ['web', 'db', 'db'] as const) addThing(session, thing);
  await settle();
  expect(recorded()).toEqual(['web', 'db', 'db-2'].map((name) => `kubectl apply -f ${name}.yaml`));
  expect(session.mirror.refused ?? []).toEqual([]);
});

it('sending users twice before the cluster has answered creates one Service', async () => {
  const { session, settle, recorded } = openPage();
  addThing(session, 'web');
  await settle();
  connect(session, USERS, WEB);
  connect(session, USERS, WEB);
  await settle();
  expect(recorded()).toEqual(['kubectl apply -f web.yaml', 'kubectl expose deployment/web --port=80 --type=NodePort']);
});

it.each(['default', 'team'])(
  'every button of a workload in %s shows the command that is recorded',
  async (namespace) => {
    const { cluster, session, settle, recorded } = openPage();
    cluster.run(`kubectl create namespace team; kubectl create deployment web --image=nginx:1.27 -n ${namespace}`);
    await settle();
    const choices = choicesFor(session, { type: 'object', key: `Deployment/${namespace}/web` }).filter(
      ({ line }) => line,
    );
    expect(choices.map(({ id }) => id)).toEqual(expect.arrayContaining(['expose', 'autoscale', 'scale -1', 'delete']));
    // Clicks on plus and minus add up, so the second would not show what it offered before the first.
    const clicked = choices.filter(({ id }) => id !== 'scale 1');
    const deletionLast = clicked.toSorted((one, other) => Number(one.id === 'delete') - Number(other.id === 'delete'));
    for (const { line, run } of deletionLast) {
      const before = recorded().length;
      run();
      await settle();
      expect(recorded().slice(before).join(' && ')).toBe(line);
      expect(lastActStore(session).getState().last?.line).toBe(line);
    }
  },
);
