import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Test } from './ginkgo.ts';
import { readResults } from './results.ts';

const USAGE = `Usage: npm run conformance -- PATH/TO/e2e.test [options]

Runs Kubernetes' conformance tests against fresh servers, in a network namespace that has only loopback.
The servers have the version that "e2e.test --version" reports.

  --focus REGEX   only the tests whose name matches
  --skip REGEX    leave out the tests whose name matches
  --group A,B     only these groups, such as network,apps
  --failed DIR    only the tests that did not pass in the results in this folder
  --others        choose among the end-to-end tests that are not conformance tests
  --sample N      N of the chosen tests, at random; --seed N picks another sample
  --list          print the names of the chosen tests, and run nothing
  --out DIR       where results.json and the log of each failure go; without it test-results/conformance
  --clients N     how many tests run at once on the shared server; without it 36
  --serial N      how many [Serial] tests run at once, each on a server of its own; without it 4
  --timeout N     interrupt a test after N seconds; without it 1200
  --kubectl FILE  the kubectl that the tests run; without it the one on the PATH`;

export type Options = ReturnType<typeof readOptions>;

/** Throws an error that says what is wrong with the arguments. */
export function readOptions(args: string[]) {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      focus: text,
      skip: text,
      group: text,
      failed: text,
      sample: text,
      seed: text,
      others: flag,
      list: flag,
      out: text,
      clients: text,
      serial: text,
      timeout: text,
      kubectl: text,
      help: flag,
    },
  });
  if (values.help) {
    console.log(USAGE);
    process.exit(0);
  }
  const [binary] = positionals;
  if (binary === undefined || positionals.length > 1) throw new Error(USAGE);
  const count = (name: 'sample' | 'seed' | 'clients' | 'serial' | 'timeout', usual: number): number => {
    const value = values[name];
    if (value !== undefined && !/^[1-9]\d*$/.test(value))
      throw new Error(`--${name} has to be a whole number above 0, not ${value}.`);
    return Number(value ?? usual);
  };
  return {
    binary: existing(binary),
    kubectl: values.kubectl === undefined ? 'kubectl' : existing(values.kubectl),
    out: values.out === undefined ? resolve('test-results/conformance') : typed(values.out),
    failed: values.failed === undefined ? undefined : existing(values.failed),
    focus: new RegExp(values.focus ?? ''),
    skip: values.skip === undefined ? undefined : new RegExp(values.skip),
    groups: values.group?.split(','),
    others: values.others === true,
    list: values.list === true,
    sample: count('sample', Number.POSITIVE_INFINITY),
    seed: count('seed', 1),
    clients: count('clients', 36),
    serial: count('serial', 4),
    timeoutMs: count('timeout', 1200) * 1000,
  };
}

/** The tests that the options choose. Slow ones come first, so that none of them starts when the rest is done. */
export function selectTests(all: readonly Test[], options: Options): Test[] {
  const { focus, skip, groups, failed, others, sample, seed } = options;
  const known = new Set(all.map(({ group }) => group));
  const unknown = groups?.find((group) => !known.has(group));
  if (unknown !== undefined) throw new Error(`There is no group ${unknown}, only ${[...known].sort().join(', ')}.`);
  const failures = failed === undefined ? undefined : readResults(failed).filter(({ state }) => state !== 'passed');
  const isCandidate = (name: string): boolean =>
    failures?.some((failure) => failure.name === name) ?? name.includes('[Conformance]') !== others;
  return all
    .filter(
      ({ name, group }) =>
        isCandidate(name) && focus.test(name) && !skip?.test(name) && (groups?.includes(group) ?? true),
    )
    .map((test) => ({ test, lot: createHash('sha256').update(`${seed} ${test.name}`).digest().readUInt32BE() }))
    .sort((a, b) => a.lot - b.lot)
    .slice(0, sample)
    .map(({ test }) => test)
    .sort((a, b) => Number(b.name.includes('[Slow]')) - Number(a.name.includes('[Slow]')));
}

/** npm runs scripts in the package's folder, but a path is meant from where it was typed. */
function typed(path: string): string {
  return resolve(process.env.INIT_CWD ?? '.', path);
}

function existing(path: string): string {
  if (!existsSync(typed(path))) throw new Error(`${path} does not exist.`);
  return typed(path);
}
