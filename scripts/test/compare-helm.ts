// Compares `helm template` with the real Helm, for every chart (a folder or a .tgz) in a folder:
//   node scripts/run/run-ts.mjs scripts/test/compare-helm.ts FOLDER [--ci] [NAME...]
// The real program is $HELM, or `helm` on the PATH. A chart needs its subcharts in charts/. FOLDER/NAME.yaml, if there
// is one, gives it values; with --ci each of its ci/*.yaml is compared too. The real Helm runs twice, and a value that
// differs between those runs is random: of such a value only the presence is compared.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseYaml } from '../../src/engine/api/yaml.ts';
import { createCluster } from '../../src/engine/index.ts';
import { fromUtf8 } from '../../src/model/text/utf8.ts';

const [folder, ...names] = process.argv.slice(2).filter((word) => word !== '--ci');
if (folder === undefined) throw new Error('usage: compare-helm.ts FOLDER [--ci] [NAME...]');
const ARGUMENTS = ['template', 'demo', '--namespace=apps', '--kube-version=1.35.6', '--include-crds'];

interface Outcome {
  readonly out: string;
  readonly err: string;
  readonly isOk: boolean;
}

function real(chart: string, values: string | undefined): Outcome {
  const args = [...ARGUMENTS, chart, ...(values ? ['-f', values] : [])];
  const { stdout, stderr, status, error } = spawnSync(process.env.HELM ?? 'helm', args, {
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  if (error) throw error;
  return { out: stdout, err: stderr, isOk: status === 0 };
}

function filesIn(path: string, as: string): [string, string][] {
  if (!statSync(path).isDirectory()) return [[as, fromUtf8(readFileSync(path))]];
  return readdirSync(path).flatMap((name) => filesIn(join(path, name), `${as}/${name}`));
}

function modelled(chart: string, values: string | undefined): Outcome & { ms: number } {
  const cluster = createCluster({ seed: 1, workers: 1 });
  cluster.submitFiles(
    '1',
    Object.fromEntries([...filesIn(chart, 'chart'), ...(values ? filesIn(values, 'values') : [])]),
  );
  cluster.advance(1000);
  const before = process.cpuUsage();
  const { status } = cluster.run(`helm ${ARGUMENTS.join(' ')} chart ${values ? '-f values' : ''} >out 2>err`);
  const { user, system } = process.cpuUsage(before);
  return {
    out: cluster.laptopFile('out') ?? '',
    err: cluster.laptopFile('err') ?? '',
    isOk: status === 0,
    ms: (user + system) / 1000,
  };
}

const objectsOf = ({ out }: Outcome): unknown[] =>
  out.split(/^---(?=\n# Source: )/m).flatMap((text) => {
    const { documents, error } = parseYaml(text);
    return error ? [text] : documents.map(({ value }) => value);
  });

/** The first place at which ours differs from what both real runs agree on. */
function difference(ours: unknown, theirs: unknown, again: unknown, at = ''): string | undefined {
  if (typeof ours === 'object' && typeof theirs === 'object' && ours && theirs) {
    const inner = (value: unknown, key: string): unknown => (value as Record<string, unknown> | undefined)?.[key];
    for (const key of Object.keys({ ...ours, ...theirs })) {
      const found = difference(inner(ours, key), inner(theirs, key), inner(again, key), `${at}/${key}`);
      if (found) return found;
    }
    return undefined;
  }
  if (ours === theirs || (theirs !== again && typeof ours === typeof theirs)) return undefined;
  const a = String(JSON.stringify(ours));
  const b = String(JSON.stringify(theirs));
  const from = Math.max(0, [...a].findIndex((character, i) => character !== b[i]) - 40);
  return `${at}: ${a.slice(from, from + 200)} instead of ${b.slice(from, from + 200)}`;
}

const counts = { same: 0, identical: 0, different: 0, refused: 0 };
for (const name of names.length > 0 ? names : readdirSync(folder).sort()) {
  const chart = resolve(folder, name);
  if (!name.endsWith('.tgz') && !existsSync(join(chart, 'Chart.yaml'))) continue;
  const ci = process.argv.includes('--ci') && existsSync(join(chart, 'ci')) ? readdirSync(join(chart, 'ci')) : [];
  const cases = [
    existsSync(`${chart}.yaml`) ? `${chart}.yaml` : undefined,
    ...ci.filter((file) => file.endsWith('.yaml')).map((file) => join(chart, 'ci', file)),
  ];
  for (const [i, values] of cases.entries()) {
    const title = i === 0 ? name : `${name} ${values?.slice(chart.length + 1)}`;
    const theirs = real(chart, values);
    const ours = modelled(chart, values);
    if (!theirs.isOk && !ours.isOk) {
      counts.refused++;
      console.log(`refused    ${title}, by both: ${theirs.err.trim().split('\n')[0]}`);
      continue;
    }
    const isIdentical = ours.out === theirs.out;
    const why =
      !ours.isOk || !theirs.isOk
        ? ours.err || `only Helm refuses it: ${theirs.err}`
        : isIdentical
          ? undefined
          : difference(objectsOf(ours), objectsOf(theirs), objectsOf(real(chart, values)));
    counts[why ? 'different' : 'same']++;
    if (isIdentical) counts.identical++;
    console.log(
      why
        ? `DIFFERENT  ${title}: ${why}`
        : `${isIdentical ? 'identical' : 'same     '}  ${title}: ${objectsOf(ours).length} objects, ${ours.ms.toFixed(0)} CPU ms`,
    );
  }
}
console.log(
  `${counts.same} of ${counts.same + counts.different} give the same objects, ${counts.identical} of them byte for byte; both refuse ${counts.refused} more.`,
);
process.exitCode = counts.different > 0 ? 1 : 0;
