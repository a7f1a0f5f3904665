// @module-tag slow

import { afterEach, describe, expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../client/client.ts';
import type { LineListeners } from '../../client/engine-connection.ts';
import type { ToWorker } from '../../model/channel/messages.ts';
import { openEngine } from '../../worker/open.ts';
import { EMPTY_FRAME } from '../testing/fixture.ts';
import { createTestSession } from '../testing/session.ts';
import { attempt, createCluster } from './cluster.ts';
import { beginComparison, comparisonStore, endComparison } from './comparison.ts';
import { createSession } from './create-session.ts';
import { perSession } from './per-session.ts';
import { preferences } from './preferences.ts';
import type { Session } from './session.ts';
import { selectObject } from './view.ts';

// Each source gets a real engine, in this thread.
vi.mock('../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)), close: () => post({ type: 'pause' }) };
  },
}));

const opened: Session[] = [];
afterEach(() => {
  for (const session of opened.splice(0)) session.close();
});

const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 200_000, interval: 5 });

async function open(workers: number): Promise<Session> {
  const session = createSession(createWorkerSource());
  opened.push(session);
  createCluster(session, { seed: 1, workers }, { playing: false, speed: 10 });
  await until(() => session.mirror.ready);
  return session;
}

describe('two sessions in one page', () => {
  it('have their own cluster, time and selection', async () => {
    const [one, two] = await Promise.all([open(1), open(2)]);
    expect([one.mirror.countOfKind('Node'), two.mirror.countOfKind('Node')]).toEqual([2, 3]);
    const stores = [two.mirror.store, two.playback, two.view, two.story, two.past];
    const changed = vi.fn();
    await two.source.query({ ask: 'digest' });
    for (const store of stores) store.subscribe(changed);

    const key = 'ConfigMap/default/settings';
    one.source.play();
    await attempt(one, { act: 'apply', text: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }' });
    await until(() => one.mirror.object(key) !== undefined);
    selectObject(one, key);

    expect(one.view.getState().selection).toEqual({ type: 'object', key });
    expect(one.playback.getState().playing).toBe(true);
    expect(one.mirror.now).toBeGreaterThan(two.mirror.now);
    expect(two.mirror.object(key)).toBeUndefined();
    expect(changed).not.toHaveBeenCalled();
  });

  it('do not share the state of a feature', () => {
    const start = vi.fn();
    const stateOf = perSession(() => ({ count: 0 }), start);
    const one = createTestSession();
    const two = createTestSession();
    stateOf(one).count++;
    expect([stateOf(one).count, stateOf(two).count]).toEqual([1, 0]);
    expect(start).toHaveBeenCalledTimes(2);
  });

  it('both follow the preferences, until one is closed', () => {
    const one = createTestSession();
    const two = createTestSession();
    const ofOne = vi.fn();
    const ofTwo = vi.fn();
    one.story.subscribe(ofOne);
    two.story.subscribe(ofTwo);
    preferences.setState({ pace: 'quick' });
    one.close();
    preferences.setState({ pace: 'normal' });
    expect([ofOne.mock.calls.length, ofTwo.mock.calls.length]).toEqual([1, 2]);
  });
});

describe('a comparison', () => {
  it('shows the second cluster in a read-only session, and closes it at the end', async () => {
    const session = await open(1);
    const what = { with: 'etcdMembers', value: 3 } as const;
    beginComparison(session, what, 'three members');
    session.source.compare(what);
    const other = comparisonStore(session).getState().other as Session;
    await until(() => other.mirror.ready);

    const members = ({ mirror }: Session): number => mirror.addresses().filter((one) => one.startsWith('etcd@')).length;
    expect([members(session), members(other)]).toEqual([1, 3]);
    await attempt(other, { act: 'stopAsking' });
    expect(other.view.getState().refusal?.message).toBe('This cluster is read-only.');

    endComparison(session);
    expect(other.closed.aborted).toBe(true);
    expect(comparisonStore(session).getState()).toMatchObject({ what: null, other: undefined });
  });

  it('ends when another run takes the place of the first cluster', () => {
    const session = createTestSession();
    const show = (run: number): void => {
      const place = { run, branch: 1, newest: 0, fresh: true };
      const playback = { playing: false, speed: 1, rate: 0 };
      session.source.emit({ type: 'frame', frame: EMPTY_FRAME, epoch: run, playback, place });
    };
    show(1);
    beginComparison(session, { with: 'seed', value: 2 }, 'another seed');
    show(1);
    expect(comparisonStore(session).getState().what).not.toBeNull();
    show(2);
    expect(comparisonStore(session).getState().what).toBeNull();
  });
});
