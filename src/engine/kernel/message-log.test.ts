import { describe, expect, it } from 'vitest';
import { MAX_CAUSES, MAX_HEARTBEATS, MAX_HISTORY } from './limits.ts';
import { MessageLog } from './message-log.ts';
import type { Body, Message } from './types.ts';

const message = (id: number, cause: number, periodic = false, body: Body = { type: 'news' }): Message => ({
  id,
  from: 'a@x',
  to: 'b@y',
  sentAt: id,
  dueAt: id,
  cause,
  periodic,
  body,
});
const tick = (id: number, cause: number): Message => ({
  ...message(id, cause, true, { type: 'timer', key: 'look' } as Body),
  to: 'a@x',
});

describe('the log of messages', () => {
  it('keeps news whole while it is new, then small, then not at all', () => {
    const log = new MessageLog();
    log.lighten = () => ({ type: 'small' });
    const last = MAX_CAUSES + 50_000;
    for (let id = 1; id <= last; id++) log.remember(message(id, id - 1));
    expect(log.get(last)?.body.type).toBe('news');
    expect(log.get(last - MAX_HISTORY + 1024)?.body.type).toBe('news');
    expect(log.get(last - MAX_HISTORY - 2048)?.body.type).toBe('small');
    expect(log.get(last - MAX_CAUSES + 3000)?.cause).toBe(last - MAX_CAUSES + 2999);
    expect(log.get(1)).toBeUndefined();
    expect(log.get(last + 1)).toBeUndefined();
    expect([...log.from(last - 2)].map(({ id }) => id)).toEqual([last - 2, last - 1, last]);
  });

  it('that an undo has left behind lets go of what the newer one has let go of', () => {
    const old = new MessageLog();
    for (let id = 1; id <= 5000; id++) old.remember(message(id, id - 1));
    const log = MessageLog.of(old.keep(5001));
    old.forgetAsMuchAs(log);
    expect(old.get(1)).toBeDefined();
    for (let id = 5001; id <= MAX_CAUSES + 2000; id++) log.remember(message(id, id - 1));
    old.forgetAsMuchAs(log);
    expect([old.get(1), old.get(5000)?.id]).toEqual([undefined, 5000]);
    for (let id = MAX_CAUSES + 2001; id <= MAX_CAUSES + 8000; id++) log.remember(message(id, id - 1));
    old.forgetAsMuchAs(log);
    expect(old.bytes).toBe(0);
  });

  it('makes old news small early when memory is short, also in a log that was left behind, and keeps their causes', () => {
    const old = new MessageLog();
    old.lighten = () => ({ type: 'small' });
    for (let id = 1; id <= 5000; id++) old.remember(message(id, id - 1));
    const log = MessageLog.of(old.keep(4500));
    for (let id = 4500; id <= 60_000; id++) log.remember(message(id, id - 1));
    const whole = log.bytes;
    log.packEarly(24 * 2 ** 20, [old]);
    expect([old.get(5000), log.get(30_000), log.get(45_000)].map((one) => one?.body.type)).toEqual([
      'small',
      'small',
      'news',
    ]);
    expect(log.get(2)?.cause).toBe(1);
    expect(log.bytes).toBeLessThan(whole / 2);
  });

  it('does not make small what is still on its way', () => {
    const log = new MessageLog();
    log.lighten = () => ({ type: 'small' });
    log.remember({ ...message(1, 0), dueAt: 1e9 });
    for (let id = 2; id <= 2 * MAX_HISTORY; id++) log.remember(message(id, 0));
    expect(log.get(1)?.body.type).toBe('news');
    expect(log.get(2)).toEqual({ ...message(2, 0), body: { type: 'small' } });
  });

  it('keeps the heartbeats that led to news, back to a timer that repeats itself', () => {
    const log = new MessageLog();
    let id = 0;
    for (let n = 0; n < 100; n++) log.remember(tick(++id, Math.max(0, id - 1)));
    const looked = id;
    log.remember(message(++id, looked, true));
    log.remember(message(++id, id - 1));
    for (let n = 0; n < 2 * MAX_HEARTBEATS; n++) log.remember(tick(++id, id - 1));
    expect(log.get(looked + 1)?.cause).toBe(looked);
    expect(log.get(looked)?.body.type).toBe('timer');
    expect(log.get(looked - 1)?.body.type).toBe('timer');
    expect(log.get(looked - 2)).toBeUndefined();
  });

  it('goes on from a moment whose messages have become small', () => {
    const log = new MessageLog();
    for (let id = 1; id <= MAX_HISTORY + 5000; id++) log.remember(message(id, id - 1));
    const copy = MessageLog.of(log.keep(1500));
    copy.remember(message(1500, 7));
    expect([...copy.from(1023)].map(({ id }) => id)).toEqual(Array.from({ length: 478 }, (_, i) => 1023 + i));
    expect([...copy.backwards()]).toHaveLength(1500);
    expect([copy.get(1500)?.cause, log.get(1500)?.cause, copy.get(1501)]).toEqual([7, 1499, undefined]);
  });

  it('goes on from a moment without what came after it', () => {
    const log = new MessageLog();
    for (let id = 1; id <= 3000; id++) log.remember(message(id, 0, id % 3 === 0));
    const kept = log.keep(2001);
    for (let id = 3001; id <= 6000; id++) log.remember(message(id, 0));
    const copy = MessageLog.of(kept);
    expect(copy.get(2000)?.id).toBe(2000);
    expect(copy.get(2001)).toBeUndefined();
    expect(copy.get(5000)).toBeUndefined();
    copy.remember(message(2001, 7));
    expect(copy.get(2001)?.cause).toBe(7);
    expect(log.get(2001)).toMatchObject({ periodic: true });
    expect(copy.get(1998)).toMatchObject({ periodic: true });
  });
});
