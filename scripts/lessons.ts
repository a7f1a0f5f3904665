// Plays lessons on many seeds: `npm run lessons -- [--seeds 100] [--tell] [files]`; without files, all that come with Orrery.
import { parseArgs } from 'node:util';
import type { Trial } from '../src/model/lessons/calls.ts';
import { flawsOf, type Listener } from '../src/worker/lessons/proof.ts';
import { lessonAt, lessonPaths } from './lesson-files.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '100' }, tell: { type: 'boolean', default: false } },
});
const seeds = Number(values.seeds);
if (!Number.isInteger(seeds) || seeds < 1) {
  console.error(`--seeds has to be a whole number from 1 on, not ${values.seeds}`);
  process.exit(2);
}

const tell: Listener = ({ name, control }, stopRun, value) => {
  const readings =
    control?.readings?.map(({ label }, i) => `, ${label}: ${(stopRun as Trial).readings[i]?.at(-1)?.value}`) ?? [];
  console.log(
    `${name}${value === undefined ? '' : ` [${value}]`}: ${((stopRun.end - stopRun.since) / 1000).toFixed(1)} s${readings.join('')}`,
  );
  for (const { text, isCommand } of stopRun.printed) console.log(`  ${isCommand ? '$ ' : ''}${text}`);
};

let flaws = 0;
const lessons = (positionals.length > 0 ? positionals : lessonPaths()).flatMap((path) => {
  try {
    return { path, lesson: lessonAt(path) };
  } catch (error) {
    flaws++;
    console.error((error as Error).message);
    return [];
  }
});
for (let turn = 0; turn < seeds; turn++) {
  for (const { path, lesson } of lessons) {
    const seed = (lesson.cluster?.seed ?? 1) + turn;
    for (const flaw of flawsOf(lesson, seed, values.tell && turn === 0 ? tell : undefined)) {
      flaws++;
      console.error(`${path}, seed ${seed}: ${flaw}`);
    }
  }
}
console.log(
  JSON.stringify({ lessons: lessons.length, seeds, flaws, cpuSeconds: Math.round(process.cpuUsage().user / 1e6) }),
);
process.exitCode = flaws === 0 ? 0 : 1;
