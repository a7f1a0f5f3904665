import { beforeEach, expect, it } from 'vitest';
import type { Frame, MessageView } from '../../model/cluster.ts';
import type { FramePosition } from '../../model/protocol/playback.ts';
import { EMPTY_FRAME, requestNumbered } from '../testing/fixture.ts';
import { createTestSession } from '../testing/session.ts';
import { select, selectMessage } from './view.ts';

const playback = { playing: false, speed: 'story', rate: 0 } as const;
const main = { id: 1, name: 'main', forkedAt: 0, end: 50, acts: 0 };
const session = createTestSession();
let epoch = 0;
let run = 0;

function show(
  now: number,
  happened: readonly MessageView[],
  place: Partial<FramePosition>,
  more: Partial<Frame> = {},
): void {
  const frame: Frame = { ...EMPTY_FRAME, now, full: true, happened, ...more };
  session.source.emit({
    type: 'frame',
    frame,
    epoch: ++epoch,
    playback,
    place: { run, branch: 1, newest: now, fresh: true, ...place },
  });
}

beforeEach(() => {
  run++;
  show(30, [requestNumbered(1, 'one'), requestNumbered(2, 'two'), requestNumbered(3, 'three')], {});
});

it('leaves nothing of one run to the next', () => {
  selectMessage(session, 2);
  session.view.setState({ traced: 2 });
  session.past.setState({ loading: 0.4 });
  run++;
  show(0, [], {});
  expect(session.view.getState()).toMatchObject({ selection: null, traced: null });
  expect(session.past.getState().loading).toBeUndefined();
});

it('does not take a message of another branch for the one that was selected', () => {
  session.source.emit({
    type: 'history',
    history: {
      branches: [main, { ...main, id: 2, parent: 1, forkedAt: 25 }],
      current: 1,
      keptFrom: 0,
      bytes: 0,
      limit: 1,
    },
  });
  selectMessage(session, 2);
  session.view.setState({ traced: 3 });
  show(40, [requestNumbered(3, 'another')], { branch: 2 });
  expect(session.view.getState()).toMatchObject({ selection: { type: 'message', id: 2 }, traced: null });
  selectMessage(session, 3);
  show(50, [], { branch: 1 });
  expect(session.view.getState().selection).toBeNull();
});

it('keeps what is selected while the same branch is wound back and forth', () => {
  select(session, { type: 'object', key: 'Node//kind-worker' });
  session.view.setState({ traced: 3 });
  show(10, [], { fresh: false, newest: 30 });
  expect(session.view.getState()).toMatchObject({ selection: { key: 'Node//kind-worker' }, traced: 3 });
});

it('shows the faults of another branch, also those with the same ids', () => {
  const fault = (kind: string) => ({ id: 'fault-1', fault: { kind }, since: 20 });
  show(30, [], {}, { faults: [fault('partition')] });
  show(30, [], { branch: 2 }, { faults: [fault('node-power-off')] });
  expect(session.mirror.faults.map(({ fault }) => fault.kind)).toEqual(['node-power-off']);
});
