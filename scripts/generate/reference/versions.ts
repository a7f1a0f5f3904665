/** The page about the versions of Kubernetes, from the table of features and its comments. */
import { readFileSync } from 'node:fs';
import { FEATURES } from '../../../src/model/versions/features.ts';
import { type KubernetesVersion, RELEASES, VERSIONS } from '../../../src/model/versions/releases.ts';
import { code, page, table } from './markdown.ts';

export function versionsPage(): string {
  const releases = VERSIONS.map((version) => {
    const { kubernetes, newest, etcd, coreDNS } = RELEASES[version];
    return [code(version), kubernetes, newest, etcd, coreDNS];
  });
  return page(
    'Differences between versions',
    'What changes from one modelled version of Kubernetes to the next. [Kubernetes versions](../engineers/versions.md) explains how to choose one, and lists what is missing.',
    table(['version', 'a new cluster runs', 'newest package', 'etcd', 'CoreDNS'], releases),
    ...VERSIONS.slice(1).flatMap((version) => [`## New in ${version}`, table(['where', 'what'], changesIn(version))]),
  );
}

function changesIn(version: KubernetesVersion): string[][] {
  const source = readFileSync('src/model/versions/features.ts', 'utf8');
  return Object.entries(FEATURES)
    .filter(([, since]) => since === version)
    .map(([feature]) => {
      const entry = new RegExp(`/\\*\\* (.+) \\*/\\n +${feature}:`).exec(source);
      if (entry === null) throw new Error(`The feature ${feature} needs a comment of one line.`);
      const headings = source.slice(0, entry.index).match(/(?<=^ +\/\/ ).+/gm);
      return [headings?.at(-1) ?? '', entry[1] as string];
    });
}
