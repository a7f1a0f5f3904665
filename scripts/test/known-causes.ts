// `npm run causes -- FIRST COUNT [two] [forecasts]`: puts known causes into random apps, and counts how many the diagnosis names.
import { brokenPromisesOf, names, trialOf } from '../../src/engine/testing/known-causes/trial.ts';

const [first = 1, count = 20] = process.argv.slice(2).map(Number).filter(Number.isInteger);
const causesAtOnce = process.argv.includes('two') ? 2 : 1;
const forecast = process.argv.includes('forecasts');
const totals = { cases: 0, named: 0, 'with another finding': 0, 'with a repair': 0, 'with a false prediction': 0 };

for (let seed = first; seed < first + count; seed++) {
  const trial = trialOf(seed, causesAtOnce);
  const { causes, cluster } = trial;
  const findings = cluster.diagnose({ forecast });
  const judged = causesAtOnce === 1 ? findings.slice(0, 1) : findings;
  const isNamed = causes.every((cause) => judged.some((finding) => names(finding, cause)));
  const hasOther = findings.some((finding) => !causes.some((cause) => names(finding, cause)));
  const broken = causesAtOnce === 1 && findings[0] ? brokenPromisesOf(trial, findings[0]) : [];
  totals.cases++;
  totals.named += Number(isNamed);
  totals['with another finding'] += Number(hasOther);
  totals['with a repair'] += Number(findings.some(({ repair }) => repair));
  totals['with a false prediction'] += Number(broken.length > 0);
  if (isNamed && !hasOther && broken.length === 0 && !process.argv.includes('all')) continue;
  console.log(
    `seed ${seed}${isNamed ? '' : ', missed'}: ${causes.map(({ title, words }) => `${title} (${words})`).join(' and ')}`,
  );
  for (const { harm, sentence, chain, outlook, repair } of findings)
    console.log(`  ${harm}: ${sentence} ${outlook?.sentence ?? ''} ${repair?.command ?? ''}\n    ${chain.join(' < ')}`);
  for (const promise of broken) console.log(`  not true: ${promise}`);
}
console.log(totals);
