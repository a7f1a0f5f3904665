import { expect, it } from 'vitest';
import type { MessageView } from '../../model/cluster.ts';
import type { Beat, Hop } from '../../model/protocol/story.ts';
import { Motion } from './pace.ts';

const flight = (sentAt: number, dueAt: number): MessageView => ({
  id: sentAt,
  from: 'scheduler@a',
  to: 'apiserver@a',
  sentAt,
  dueAt,
  cause: 0,
  periodic: false,
  traffic: 'request',
  label: '',
});

const beat = (to: number, ...messages: readonly MessageView[]): Beat => ({
  fact: { say: 'nothing-changed' },
  from: 0,
  to,
  actors: [],
  parts: [],
  objects: [],
  messages,
});

/** Real time between two virtual moments. */
function realMs(motion: Motion, from: number, to: number): number {
  let ms = 0;
  let began = 0;
  for (let now = 0; now < to; ms++) {
    if (now < from) began = ms;
    now = motion.after(1);
  }
  return ms - began;
}

it('gives each flight time to be followed, however short it is', () => {
  const hops = [flight(0, 2), flight(2, 4), flight(4, 6)];
  for (const { sentAt, dueAt } of hops)
    expect(realMs(new Motion(beat(6, ...hops), 0), sentAt, dueAt)).toBeGreaterThan(300);
});

it('takes one to three seconds, with sixty flights as with one', () => {
  const many = Array.from({ length: 60 }, (_, i) => flight(i * 2, i * 2 + 2));
  for (const told of [beat(120, ...many), beat(2, flight(0, 2)), beat(30, flight(0, 2), flight(28, 30))]) {
    const ms = realMs(new Motion(told, 0), 0, told.to);
    expect(ms).toBeGreaterThan(850);
    expect(ms).toBeLessThan(3_000);
  }
});

it('shortens what is waited for, and says so', () => {
  const motion = new Motion(beat(300_004, flight(0, 2), flight(300_002, 300_004)), 0);
  expect(realMs(motion, 2, 300_002)).toBeLessThan(800);
  expect(motion.takeSkip()).toEqual({ from: 2, to: 300_002 });
  expect(motion.takeSkip()).toBeUndefined();
});

it('comes to its end at once when it is asked to, and stays there', () => {
  const motion = new Motion(beat(50, flight(0, 50)), 0);
  expect(motion.after(100)).toBeLessThan(50);
  motion.finish();
  expect([motion.after(0), motion.after(16), motion.rate]).toEqual([50, 50, 0]);
});

it('does not go back to what has passed', () => {
  const motion = new Motion(beat(10, flight(0, 10)), 40);
  expect([motion.to, motion.after(16)]).toEqual([40, 40]);
});

const hop = (from: number, to: number, isAnswer?: true): Hop => ({ messages: [flight(0, 1)], from, to, isAnswer });

it('gives each hop the same time, after the actor has lit up and before the answer', () => {
  const told = { ...beat(40), hops: [hop(0, 0.25), hop(0.25, 12), hop(39.75, 40, true)] };
  const between = (from: number, to: number): number => realMs(new Motion(told, 0, told.to, true), from, to);
  expect(new Motion(told, 0, told.to, true).after(200)).toBe(0);
  expect(between(0.001, 0.25)).toBeGreaterThan(700);
  expect(Math.abs(between(0.25, 12) - between(0.001, 0.25))).toBeLessThan(10);
  expect(between(12, 39.75)).toBeGreaterThan(200);
});
