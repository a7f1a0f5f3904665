import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { ComponentView, MachineView } from '../../../model/cluster.ts';
import type { Act } from '../../../model/protocol/act.ts';
import type { Speed } from '../../../model/protocol/playback.ts';
import type { Selection } from '../../../model/state/selection.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import type { InputResult } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { EMPTY_FRAME } from '../../testing/fixture.ts';
import { createTestSession } from '../../testing/session.ts';
import { choicesFor } from '../selection/table.ts';
import { ACTIONS, runAction } from './actions.ts';
import { switchPower } from './power.ts';
import { nameOf, watchTyping } from './shortcuts.ts';

const inputs: Act[] = [];
const speeds: Speed[] = [];
let session: Session;
let outcome: InputResult = {};

beforeEach(() => {
  inputs.length = 0;
  outcome = {};
  speeds.length = 0;
  session = createTestSession({
    input: async (input) => {
      inputs.push(input);
      return outcome;
    },
    speed: (speed) => speeds.push(speed),
  });
});

const choose = (selection: Selection, id: string): void =>
  choicesFor(session, selection)
    .find((choice) => choice.id === id)
    ?.run();

describe('acts', () => {
  it('have ids and keys of their own', () => {
    const ids = ACTIONS.map((action) => action.id);
    const keys = ACTIONS.flatMap((action) => action.keys ?? []);
    expect(new Set(ids).size).toBe(ids.length);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('cut the power of a machine that has some, and offer to switch it on again', () => {
    const node = { type: 'object', key: 'Node//kind-worker' } as const;
    show(session.mirror, { powered: true });
    choose(node, 'power-off');
    expect(inputs).toEqual([{ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }]);
    show(session.mirror, { powered: false });
    expect(choicesFor(session, node, ['restore', 'break']).map((action) => action.id)).toEqual([
      'power-on',
      'break-more',
    ]);
  });

  it('cut the wires that are meant by a process without any', () => {
    const component = (name: string) =>
      ({
        address: `${name}@kind-worker`,
        component: name,
        host: 'kind-worker',
        running: true,
        startedAt: 0,
        view: {},
      }) as ComponentView;
    session.mirror.apply({ ...EMPTY_FRAME, full: true, components: [component('cni'), component('machine')] });
    choose({ type: 'component', address: 'cni@kind-worker' }, 'cut-off');
    choose({ type: 'component', address: 'machine@kind-worker' }, 'cut-off');
    expect(inputs).toMatchObject([
      { fault: { kind: 'partition', target: ['kindnet@kind-worker'] } },
      { fault: { kind: 'partition', target: ['kind-worker'] } },
    ]);
  });

  it('say why they were refused', async () => {
    outcome = { error: { message: 'kind-worker has no power' } };
    show(session.mirror, { powered: true });
    switchPower(session, 'kind-worker', false);
    await vi.waitFor(() => expect(session.view.getState().refusal?.message).toBe('kind-worker has no power'));
    outcome = {};
    switchPower(session, 'kind-worker', false);
    expect(session.view.getState().refusal).toBeNull();
  });

  it('do nothing when they cannot', () => {
    runAction(session, 'delete', { type: 'object', key: 'Pod/default/nobody' });
    expect(inputs).toEqual([]);
  });

  it('go from the story to the speeds beside it', () => {
    runAction(session, 'faster');
    runAction(session, 'slower');
    expect(speeds).toEqual([0.1, 0.01]);
  });
});

describe('shortcuts', () => {
  it('are spelled as actions spell them', () => {
    const press = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };
    expect(nameOf({ ...press, key: '?', shiftKey: true })).toBe('?');
    expect(nameOf({ ...press, key: '>', shiftKey: true })).toBe('Shift+>');
    expect(nameOf({ ...press, key: 'k', metaKey: true })).toBe('Ctrl+k');
  });

  it.each([
    ['kubectl get deploy', 400, ''],
    ['deploy', 120, 'd'],
    ['vvv', 120, 'vvv'],
    ['p d', 600, 'p d'],
    ['kd', 2_000, 'd'],
  ])('of the keys "%s", %i ms apart, are only "%s"', (keys, apartMs, fired) => {
    const isTyping = watchTyping();
    const isShortcut = (key: string): boolean => ACTIONS.some((action) => action.keys?.includes(key));
    const passed = [...keys].filter((key, i) => !isTyping(key, i * apartMs, isShortcut(key)) && isShortcut(key));
    expect(passed.join('')).toBe(fired);
  });
});

function show(mirror: Mirror, { powered }: { powered: boolean }): void {
  const machine: MachineView = {
    name: 'kind-worker',
    role: 'worker',
    powered,
    boots: 1,
    internalIP: '172.18.0.3',
    running: [],
    cpuMillis: 8000,
    memoryBytes: 2 ** 34,
  };
  const cut = { id: '1', since: 0, fault: { kind: 'node-power-off', target: machine.name } };
  mirror.apply({ ...EMPTY_FRAME, full: true, machines: [machine], faults: powered ? [] : [cut] });
}
