// `kube-orrery check` from the source, with 100 seeds: `npm run lessons -- [--seeds 100] [--tell] [files]`.
// Without files it checks all lessons that come with Orrery. `--from N` begins with the Nth seed.
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { EXAMPLES } from '../../src/examples/index.ts';
import { loadAllViews } from '../../src/headless/scene.ts';
import { run } from '../../src/server/commands/check.ts';
import { reportOf } from '../../src/server/commands/files.ts';
import { findingsInFairness, findingsOf } from '../../src/server/commands/lesson-findings.ts';
import { lessonPaths } from '../texts/lesson-files.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    tell: { type: 'boolean', default: false },
  },
});

function wholeNumber(name: 'seeds' | 'from'): number {
  const value = Number(values[name]);
  if (Number.isInteger(value) && value >= 1) return value;
  console.error(`--${name} has to be a whole number from 1 on, not ${values[name]}`);
  process.exit(2);
}

/** Lessons with the same seed share the cluster that they begin with, so this order is the cheaper one. */
async function checkSeedBySeed(paths: readonly string[], from: number, seeds: number): Promise<number> {
  const views = await loadAllViews();
  let status = 0;
  for (let nth = from; nth < from + seeds; nth++) {
    const reports = paths.flatMap((path) => {
      const text = readFileSync(path, 'utf8');
      const checking = { seeds: 1, skipped: nth - 1, examples: EXAMPLES, views: nth === 1 ? views : undefined };
      // Our own lessons have no warnings either.
      const findings = findingsOf(text, checking).filter(({ level }) => level !== 'note');
      if (nth === 1 && findings.length === 0)
        findings.push(...findingsInFairness(text, EXAMPLES, path.endsWith('-lab.yaml')));
      return findings.map((finding) => reportOf(path, finding));
    });
    for (const report of reports) console.error(report);
    console.log(`seed ${nth}: ${reports.length} mistakes in ${paths.length} lessons`);
    if (reports.length > 0) status = 1;
  }
  return status;
}

const seeds = wholeNumber('seeds');
const files = positionals.length > 0 ? positionals : lessonPaths();
process.exitCode =
  (positionals.length > 0 && values.from === '1') || values.tell
    ? await run({ files, seeds, tell: values.tell })
    : await checkSeedBySeed(files, wholeNumber('from'), seeds);
console.log(JSON.stringify({ lessons: files.length, seeds, cpuSeconds: Math.round(process.cpuUsage().user / 1e6) }));
