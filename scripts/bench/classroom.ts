// A teacher and simulated students on this machine, one JSON line for each size of class:
// `npm run bench:classroom -- [--broker ws://127.0.0.1:9001] [50 500]`. Each student is the page's own client with a
// connection of its own, but has no engine; a signature is checked once for all, as they share a processor.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { addressesOf, serve } from '../../bin/serve.mjs';
import { newSecret, unseal } from '../../src/classroom/seal.ts';
import { Student } from '../../src/classroom/student.ts';
import { Teacher } from '../../src/classroom/teacher.ts';
import { openBroker } from '../../src/server/classroom/broker.ts';

const ACTS = 30;
/** As often as a moving stage speaks. */
const EVERY_MS = 250;
const INPUT = { act: 'type', terminal: '1', text: 'kubectl scale deployment web --replicas=5\n' } as const;

const opened = new Map<string, unknown>();
const sizes: number[] = [];
const { values, positionals } = parseArgs({ options: { broker: { type: 'string' } }, allowPositionals: true });
const broker = values.broker ?? (await embedded());
for (const size of positionals.length > 0 ? positionals.map(Number) : [50, 500])
  console.log(JSON.stringify(await measure(size)));
process.exit();

async function embedded(): Promise<string> {
  const server = await serve('public', { extensions: [await openBroker(() => [])] });
  return `${addressesOf(server)[0]?.replace('http', 'ws')}classroom`;
}

function open(sealed: Uint8Array, room: string): unknown {
  const key = Buffer.from(sealed).toString('latin1');
  if (!opened.has(key)) {
    opened.set(key, unseal(sealed, room));
    if (key.includes('kubectl')) sizes.push(sealed.length);
  }
  return opened.get(key);
}

async function msUntil(what: string, holds: () => boolean): Promise<number> {
  const from = performance.now();
  while (!holds()) {
    if (performance.now() - from > 30_000) throw new Error(`After 30 s at ${broker}, still not true: ${what}.`);
    await sleep(5);
  }
  return Math.round(performance.now() - from);
}

function quantile(all: readonly number[], share: number): number {
  return Math.round(all.toSorted((a, b) => a - b)[Math.floor(all.length * share)] ?? Number.NaN);
}

async function measure(size: number): Promise<object> {
  const teacher = new Teacher<string>(broker, newSecret());
  const sentAt: number[] = [];
  const delays: number[] = [];
  const tell = (from: number, count: number): void => {
    const inputs = Array(count).fill({ at: from * 1000, after: from * 100, input: INPUT });
    teacher.tell({
      acts: { branch: '1/1', options: { seed: 1 }, from, inputs },
      lead: { times: [from * 1000] },
      scene: '',
    });
  };
  const enrol = (id: number, known = 0): Student<string> =>
    new Student({
      broker,
      room: teacher.room,
      id: String(id),
      open,
      onNews({ acts }) {
        while (known < acts.inputs.length) delays.push(performance.now() - (sentAt[known++] as number));
      },
    });

  tell(0, 0);
  await msUntil('the teacher is connected', () => teacher.state === 'live');
  const students = Array.from({ length: size }, (_, id) => enrol(id));
  const joinMs = await msUntil('all have joined', () => students.every(({ state }) => state === 'live'));
  for (let i = 0; i < ACTS; i++) {
    await sleep(EVERY_MS);
    sentAt.push(performance.now());
    tell(i, 1);
  }
  await msUntil('all have every act', () => delays.length === size * ACTS);
  for (const student of students) student.vote({ question: 'q', answer: 0 });
  const votesMs = await msUntil('all answers are counted', () => teacher.seats.tally('q', 1)[0] === size);
  const late = enrol(size, ACTS);
  const lateMs = await msUntil('a late one has caught up', () => late.state === 'live');
  for (const student of [...students, late]) student.leave();
  teacher.end();
  const p50Ms = quantile(delays, 0.5);
  const p99Ms = quantile(delays, 0.99);
  const bytesPerAct = quantile(sizes, 0.5);
  return { students: size, delivered: delays.length, p50Ms, p99Ms, bytesPerAct, joinMs, votesMs, lateMs };
}
