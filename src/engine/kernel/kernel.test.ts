import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Kernel } from './kernel.ts';
import { digestOf, restoreSnapshot, takeSnapshot } from './snapshot.ts';
import { defineTable, type Table } from './table.ts';
import { wholeTicks } from './time.ts';
import { type BaseBody, type Body, type ComponentDefinition, type Message, send, timer } from './types.ts';

interface Ball extends BaseBody {
  readonly type: 'ball';
  readonly n: number;
}

interface PlayerState {
  peer: string;
  caught: number;
  lost: string[];
  refused: number[];
  log: Table<{ n: number; luck: number }>;
}

const newLog = defineTable<{ n: number; luck: number }>('test/log', { parity: (row) => (row.n % 2 ? 'odd' : 'even') });

/** Two players throw a ball to and fro; each writes down a random number per catch. */
const player: ComponentDefinition<PlayerState, never, { peer: string; serves?: boolean }> = {
  component: 'player',
  create: ({ peer }, disk) => ({
    peer,
    caught: (disk as number | undefined) ?? 0,
    lost: [],
    refused: [],
    log: newLog(),
  }),
  step: (state, message, env) => {
    const body = message.body as Body;
    switch (body.type) {
      case 'start':
        return [timer('serve', 5, { periodic: true })];
      case 'timer':
        return [send(state.peer, { type: 'ball', n: 1, requestId: 1 } as Body)];
      case 'ball': {
        const { n } = body as Ball;
        state.caught++;
        state.log.set(String(n), { n, luck: env.random() });
        return [send(message.from, { type: 'ball', n: n + 1, requestId: n + 1 } as Body, { delayMs: 1 })];
      }
      case 'connectionRefused':
        state.refused.push(body.requestId as number);
        return [];
      case 'connectionLost':
        state.lost.push((body as unknown as { peer: string }).peer);
        return [];
      default:
        return [];
    }
  },
  save: (state) => state.caught,
  peers: (state) => [state.peer],
};

const machine: ComponentDefinition<object, never, object> = {
  component: 'machine',
  create: () => ({}),
  step: () => [],
};
const definitions = { player, machine } as never;

function game(seed = 1): Kernel {
  const kernel = new Kernel(definitions, seed, 0);
  for (const name of ['a', 'b']) {
    kernel.addMachine(name, {});
    kernel.powerOn(name);
  }
  kernel.spawn('player', 'a', { peer: 'player@b' }, undefined, '');
  kernel.spawn('player', 'b', { peer: 'player@a' }, undefined, '');
  return kernel;
}

const digest = (kernel: Kernel): string => digestOf(takeSnapshot(kernel, null));

describe('kernel', () => {
  it('delivers at due times, in order, never under a millisecond between hosts', () => {
    const kernel = game();
    const seen: Message[] = [];
    kernel.tap = (message) => seen.push(message);
    kernel.advanceTo(500);
    expect(kernel.now).toBe(500);
    const balls = seen.filter(({ body }) => body.type === 'ball');
    expect(balls.length).toBeGreaterThan(20);
    for (const { sentAt, dueAt } of balls) expect(dueAt - sentAt).toBeGreaterThanOrEqual(1);
    expect(seen.map(({ dueAt }) => dueAt)).toEqual(seen.map(({ dueAt }) => dueAt).sort((x, y) => x - y));
  });

  it('keeps the order of what travels the same way', () => {
    const kernel = game();
    for (let n = 0; n < 50; n++) kernel.submit('player@a', { type: 'ball', n: 100 + n } as Body);
    const arrived: number[] = [];
    kernel.tap = ({ to, body }) => {
      if (to === 'user@outside') arrived.push((body as Ball).n);
    };
    kernel.advanceTo(200);
    expect(arrived.slice(0, 50)).toEqual(Array.from({ length: 50 }, (_, n) => 101 + n));
  });

  it('gives the same run for the same seed, and another for another', () => {
    const run = (seed: number): string => {
      const kernel = game(seed);
      kernel.advanceTo(1000);
      return digest(kernel);
    };
    expect(run(7)).toBe(run(7));
    expect(run(7)).not.toBe(run(8));
  });

  it('continues a snapshot that went through JSON exactly as the original', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 0, max: 400 }), (seed, at) => {
        const original = game(seed);
        original.advanceTo(at);
        const text = JSON.stringify(takeSnapshot(original, { note: 'x' }));
        const { kernel, more } = restoreSnapshot(definitions, JSON.parse(text));
        expect(more).toEqual({ note: 'x' });
        original.advanceTo(500);
        kernel.advanceTo(500);
        expect(digest(kernel)).toBe(digest(original));
      }),
      { numRuns: 50 },
    );
  });

  it('refuses requests to a dead process on a live host, and is silent for a host without power', () => {
    const kernel = game();
    kernel.advanceTo(30);
    kernel.kill('player@b', 1);
    kernel.advanceTo(100);
    const state = kernel.state<PlayerState>('player@a') as PlayerState;
    expect(state.refused.length).toBeGreaterThan(0);
    expect(state.lost).toEqual(['player@b']);

    const dark = game();
    dark.advanceTo(30);
    dark.powerOff('b');
    dark.advanceTo(20_000);
    expect((dark.state<PlayerState>('player@a') as PlayerState).refused).toEqual([]);
    expect((dark.state<PlayerState>('player@a') as PlayerState).lost).toEqual([]);
    dark.advanceTo(60_000);
    expect((dark.state<PlayerState>('player@a') as PlayerState).lost).toEqual(['player@b']);
    expect((dark.state<PlayerState>('player@a') as PlayerState).refused).toEqual([3, 4]);
  });

  // At the second of these moments, 45 s later is a rounding error less than 45 s.
  it.each([30, 20536.006])(
    'tells once of a connection that was lost with the power at %d, before anything of the process that starts again',
    (offAt) => {
      const kernel = game();
      kernel.advanceTo(offAt);
      kernel.powerOff('b');
      kernel.advanceTo(offAt + 10_000);
      kernel.powerOn('b');
      kernel.spawn('player', 'b', { peer: 'player@a' }, undefined, '');
      const seen: string[] = [];
      kernel.tap = ({ from, to, body }) => {
        if (from === 'player@b' && to === 'player@a') seen.push(body.type);
      };
      kernel.advanceTo(offAt + 60_000);
      expect(seen.slice(0, 2)).toEqual(['connectionLost', 'ball']);
      expect((kernel.state<PlayerState>('player@a') as PlayerState).lost).toEqual(['player@b']);
    },
  );

  it('does not take news that bad wires hold up for those of a lost power', () => {
    const kernel = game();
    kernel.advanceTo(100);
    kernel.post('player@b', 'player@a', { type: 'connectionLost', peer: 'player@b' } as Body, 30_000, 0, true);
    kernel.kill('player@b', 1);
    const { lost } = kernel.state<PlayerState>('player@a') as PlayerState;
    kernel.advanceTo(1_000);
    kernel.spawn('player', 'b', { peer: 'player@a' }, undefined, '');
    kernel.advanceTo(40_000);
    expect((kernel.state<PlayerState>('player@a') as PlayerState).lost.length).toBe(lost.length + 2);
  });

  it('tells of lost connections in the same order after a snapshot', () => {
    const names = ['b', 'c', 'd', 'e', 'f'];
    const hub = { ...player, component: 'hub', peers: () => names.map((name) => `player@${name}`).reverse() };
    const withHub = { player, machine, hub } as never;
    const kernel = new Kernel(withHub, 1, 0);
    for (const name of ['a', ...names]) {
      kernel.addMachine(name, {});
      kernel.powerOn(name);
    }
    const told: string[] = [];
    kernel.spawn('hub', 'a', { peer: 'player@b' }, undefined, '');
    for (const name of names) kernel.spawn('player', name, { peer: 'hub@a' }, undefined, '');
    kernel.advanceTo(100);
    kernel.powerOff('a');
    kernel.advanceTo(1_000);
    kernel.powerOn('a');
    const twin = restoreSnapshot(withHub, JSON.parse(JSON.stringify(takeSnapshot(kernel, null)))).kernel;
    for (const one of [kernel, twin]) {
      one.spawn('hub', 'a', { peer: 'player@b' }, undefined, '');
      one.tap = ({ id, to, body }) => {
        if (body.type === 'connectionLost') told.push(`${id} ${to}`);
      };
      one.advanceTo(60_000);
    }
    expect(told.length).toBe(10);
    expect(told.slice(5)).toEqual(told.slice(0, 5));
  });

  it('keeps what a process saved on disk and forgets the rest', () => {
    const kernel = game();
    kernel.advanceTo(100);
    const { caught } = kernel.state<PlayerState>('player@b') as PlayerState;
    kernel.powerOff('b');
    kernel.powerOn('b');
    kernel.spawn('player', 'b', { peer: 'player@a' }, undefined, '');
    const fresh = kernel.state<PlayerState>('player@b') as PlayerState;
    expect(fresh.caught).toBe(caught);
    expect(fresh.log.size).toBe(0);
  });

  it('tells a parent that starts anew what became of its children meanwhile', () => {
    const seen: string[] = [];
    const parent: ComponentDefinition<object, never, object> = {
      component: 'parent',
      create: () => ({}),
      step: (_state, { body }) => {
        const { type, exitCode } = body as { type: string; exitCode?: number };
        seen.push(exitCode === undefined ? type : `${type} ${exitCode}`);
        return type === 'start' && seen.length === 1
          ? [{ effect: 'startProcess', component: 'player', config: { peer: 'player@b' }, tag: 'child' }]
          : [];
      },
    };
    const kernel = new Kernel({ player, machine, parent } as never, 1, 0);
    kernel.addMachine('a', {});
    kernel.powerOn('a');
    kernel.spawn('parent', 'a', {}, undefined, '');
    kernel.advanceTo(1);
    kernel.kill('parent@a', 0);
    kernel.kill('player@a', 137);
    kernel.advanceTo(10);
    kernel.spawn('parent', 'a', {}, undefined, '');
    kernel.advanceTo(20);
    expect(seen).toEqual(['start', 'start', 'processExited 137']);
  });

  it('sets no timer for this very moment, unless it is asked for just that', () => {
    let fired = 0;
    const impatient: ComponentDefinition<object, never, object> = {
      component: 'impatient',
      create: () => ({}),
      step: () => (fired++ < 5 ? [timer('again', 1e-12)] : []),
    };
    const kernel = new Kernel({ player, machine, impatient } as never, 1, 0);
    kernel.addMachine('a', {});
    kernel.powerOn('a');
    kernel.spawn('impatient', 'a', {}, undefined, '');
    kernel.advanceTo(1);
    expect(kernel.agenda.next()).toBeUndefined();
    expect(fired).toBe(6);
    expect(kernel.message(kernel.nextMessageId - 1)?.dueAt).toBe(wholeTicks(1e-12) * 5);
  });

  it('refuses to wait for a time that is none', () => {
    const lost: ComponentDefinition<object, never, object> = {
      component: 'lost',
      create: () => ({}),
      step: () => [timer('never', Number.NaN)],
    };
    const kernel = new Kernel({ player, machine, lost } as never, 1, 0);
    kernel.addMachine('a', {});
    kernel.powerOn('a');
    kernel.spawn('lost', 'a', {}, undefined, '');
    expect(() => kernel.advanceTo(1)).toThrow('lost@a waits for a time that is none (never)');
  });

  it('does not keep on disk what a running process has read from it', () => {
    const kernel = game();
    kernel.advanceTo(200);
    kernel.kill('player@b', 1);
    kernel.spawn('player', 'b', { peer: 'player@a' }, undefined, '');
    const copy = restoreSnapshot(definitions, JSON.parse(JSON.stringify(takeSnapshot(kernel, null)))).kernel;
    for (const one of [kernel, copy]) one.advanceTo(400);
    expect(digest(copy)).toBe(digest(kernel));
    expect(kernel.machine('b').disks).toEqual({});
  });

  it('counts what is not periodic until it is delivered or cancelled', () => {
    const kernel = game();
    kernel.advanceTo(4);
    expect(kernel.pending).toBe(0);
    expect(kernel.agenda.nextPendingAt()).toBeUndefined();
    kernel.submit('player@a', { type: 'ball', n: 1 } as Body);
    expect(kernel.pending).toBe(1);
    expect(kernel.agenda.nextPendingAt()).toBe(4);
  });
});

describe('a dial to a host without power', () => {
  interface CallerState {
    asked: number;
    heard: [at: number, what: string][];
  }
  /** Asks its server a numbered question when it is told to; the server answers. */
  const caller: ComponentDefinition<CallerState, never, object> = {
    component: 'caller',
    create: () => ({ asked: 0, heard: [] }),
    step: (state, message, env) => {
      const { type, requestId } = message.body as Body;
      if (type === 'go') {
        const n = ++state.asked;
        return [send('caller@b', { type: 'ask', requestId: n } as Body)];
      }
      if (type === 'start') return [];
      state.heard.push([Math.floor(env.now), `${type} ${requestId}`]);
      return type === 'ask' ? [send(message.from, { type: 'answer', requestId, reply: true } as Body)] : [];
    },
  };
  const callers = { caller, machine } as never;

  /** Two hosts, of which the second has no power; a question at each of these moments. */
  function dark(...askedAt: number[]): Kernel {
    const kernel = new Kernel(callers, 1, 0);
    for (const name of ['a', 'b']) kernel.addMachine(name, {});
    kernel.powerOn('a');
    kernel.spawn('caller', 'a', {}, undefined, '');
    for (const at of askedAt) {
      kernel.advanceTo(at);
      kernel.submit('caller@a', { type: 'go' });
    }
    return kernel;
  }
  const boot = (kernel: Kernel, at: number, upAt = at): void => {
    kernel.advanceTo(at);
    kernel.powerOn('b');
    kernel.advanceTo(upAt);
    kernel.spawn('caller', 'b', {}, undefined, '');
  };
  const heard = (kernel: Kernel, host: string): [number, string][] =>
    (kernel.state<CallerState>(`caller@${host}`) as CallerState).heard;

  it('is tried again after 1, 3, 7 and 15 s, and connects when the host is up', () => {
    for (const [upAt, tried] of [
      [500, 1],
      [1_500, 3],
      [5_000, 7],
      [14_000, 15],
    ] as const) {
      const kernel = dark(0);
      boot(kernel, upAt);
      kernel.advanceTo(60_000);
      expect(heard(kernel, 'b')).toEqual([[expect.any(Number), 'ask 1']]);
      expect(Math.floor((heard(kernel, 'b')[0]?.[0] as number) / 1000)).toBe(tried);
      expect(heard(kernel, 'a').map(([, what]) => what)).toEqual(['answer 1']);
      expect(kernel.pending).toBe(0);
    }
  });

  it('comes to nothing after 30 s, also when the host is back after the last try', () => {
    const kernel = dark(0);
    boot(kernel, 16_000);
    kernel.advanceTo(60_000);
    expect(heard(kernel, 'b')).toEqual([]);
    expect(heard(kernel, 'a')).toEqual([[30_000, 'connectionRefused 1']]);
  });

  it('gets no answer while the host boots, and is refused when nobody listens there', () => {
    const booting = dark(0);
    boot(booting, 500, 4_000);
    booting.advanceTo(60_000);
    expect(heard(booting, 'b')[0]?.[0]).toBeGreaterThanOrEqual(7_000);
    const closed = dark(0);
    boot(closed, 500);
    closed.kill('caller@b', 1);
    closed.advanceTo(60_000);
    expect(heard(closed, 'a')).toEqual([[expect.any(Number), 'connectionRefused 1']]);
    expect(heard(closed, 'a')[0]?.[0]).toBeLessThan(1_100);
  });

  it('takes along what else waits for a connection, in order', () => {
    const kernel = dark(0, 500, 2_800);
    boot(kernel, 3_200);
    kernel.advanceTo(60_000);
    // The second leaves again at 3.5 s, the others later: all of them go over its connection.
    const asks = heard(kernel, 'b');
    expect(asks.map(([, what]) => what)).toEqual(['ask 1', 'ask 2', 'ask 3']);
    for (const [at] of asks) expect(at - 3_500).toBeLessThan(20);
  });

  it('ends with the process that dialled', () => {
    const kernel = dark(0);
    kernel.advanceTo(500);
    kernel.kill('caller@a', 1);
    kernel.spawn('caller', 'a', {}, undefined, '');
    boot(kernel, 600);
    kernel.advanceTo(60_000);
    expect(heard(kernel, 'b')).toEqual([]);
    expect(heard(kernel, 'a')).toEqual([]);
  });

  it('keeps its cause, and goes on from a snapshot of any moment', () => {
    for (let at = 0; at < 34_000; at += 1_700) {
      const original = dark(0);
      original.advanceTo(at);
      const causes: unknown[] = [];
      original.tap = ({ body, cause }) => {
        if (body.type === 'ask') causes.push(original.message(cause)?.body.type);
      };
      const twin = restoreSnapshot(callers, JSON.parse(JSON.stringify(takeSnapshot(original, null)))).kernel;
      for (const kernel of [original, twin]) {
        boot(kernel, Math.max(at, 6_000));
        kernel.submit('caller@a', { type: 'go' });
        kernel.advanceTo(70_000);
      }
      expect(digest(twin)).toBe(digest(original));
      expect(causes).toEqual(at < 15_000 ? ['go', 'go'] : ['go']);
    }
  });
});

declare module './types.ts' {
  interface Bodies {
    kernelKernelTest: Ball;
  }
}

it('thousands of machines that start at one instant are no endless loop', () => {
  const kernel = new Kernel(definitions, 1, 0);
  for (let i = 0; i < 12_000; i++) {
    kernel.addMachine(`m${i}`, {});
    kernel.powerOn(`m${i}`);
  }
  kernel.advanceTo(1);
  expect(kernel.delivered).toBe(12_000);
});
