import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { PACKAGES } from '../guest/packages.ts';
import { majorOf, SHARES, sharesOf } from './sizes.ts';

const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));

interface Locked {
  /** Only for a package that is installed under another name. */
  readonly name?: string;
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const LOCKED: Record<string, Locked> = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')).packages;

const idOf = (folder: string): string =>
  `${LOCKED[folder]?.name ?? folder.replace(/.*node_modules\//, '')}@${LOCKED[folder]?.version}`;

function resolved(from: string, name: string): string {
  const folder = join(from, 'node_modules', name).replaceAll('\\', '/');
  return existsSync(join(ROOT, folder)) || from === '.' ? folder : resolved(dirname(from), name);
}

function withDependencies(first: string): Set<string> {
  const folders = new Set([first]);
  for (const folder of folders)
    for (const name of Object.keys(LOCKED[folder]?.dependencies ?? {})) folders.add(resolved(folder, name));
  return folders;
}

function bytesIn(folder: string): number {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => name !== 'node_modules');
  const sizes = entries.map((one) =>
    one.isDirectory() ? bytesIn(join(folder, one.name)) : statSync(join(folder, one.name)).size,
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

function measuredShares(): [number, string][] {
  const needed = new Map<string, { folder: string; by: Set<string> }>();
  for (const { name, version } of PACKAGES) {
    const own = Object.keys(LOCKED).find((folder) => idOf(folder) === `${name}@${version}`) as string;
    for (const folder of withDependencies(own))
      needed.set(idOf(folder), { folder, by: new Set(needed.get(idOf(folder))?.by).add(majorOf(name, version)) });
  }
  const shares = new Map<string, number>();
  for (const { folder, by } of needed.values()) {
    const neededBy = [...by].join(' ');
    shares.set(neededBy, (shares.get(neededBy) ?? 0) + bytesIn(join(ROOT, folder)));
  }
  return [...shares].map(([neededBy, bytes]) => [Math.round(bytes / 1024), neededBy]);
}

it('has the sizes of the files in node_modules', () => {
  const measured = measuredShares();
  expect(SHARES, `The table should be ${JSON.stringify(measured)}`).toEqual(measured);
});

it('counts a dependency once, and nothing for a package that Orrery lacks', () => {
  const express = { express: '5.3.0' };
  expect(sharesOf(express)).not.toEqual([]);
  expect(sharesOf({ ...express, 'body-parser': '2.4.0', redis: '4.0.0' })).toEqual(sharesOf(express));
});
