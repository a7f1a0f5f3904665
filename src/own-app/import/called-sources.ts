/** A repository often keeps its databases apart from the manifests of the app that calls them. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { labelOf, newBuild } from './build.ts';
import { renderWithAny } from './chart.ts';
import { skim, textOf } from './skim.ts';
import { type Candidate, isAside } from './survey.ts';

/** The host of a URL, or the value of a setting whose name ends in `host`. */
const HOST = /(?::\/\/(?:[^\s/@]*@)?|host(?:name)?["']?\s*(?:value)?\s*[:=]\s*["']?)([a-z][a-z0-9-]*)(?![\w.-])/gi;

/** Each has to be rendered, and more are a collection of apps. */
const MOST_CHARTS = 8;

/** The other sources that alone define a Service which the chosen ones address and lack. */
export function calledSources(
  cluster: SimulatedCluster,
  repository: Repository,
  chosen: readonly Candidate[],
  all: readonly Candidate[],
): Candidate[] {
  const { files, code = {} } = repository;
  // A chart names what it needs among its dependencies.
  if (chosen.some(({ kind }) => kind === 'chart')) return [];
  const ownWorkloads = new Set(chosen.flatMap(({ workloadNames }) => workloadNames));
  const others = all.filter(
    (one) =>
      one.workloads > 0 && !one.isBase && !isAside(one) && !one.workloadNames.some((name) => ownWorkloads.has(name)),
  );
  if (others.length === 0 || others.filter(({ kind }) => kind === 'chart').length > MOST_CHARTS) return [];
  const textsOf = (source: Candidate): string[] => source.files.map((path) => textOf(files[path] ?? ''));
  const servicesOf = (source: Candidate): string[] =>
    (source.kind === 'chart' ? headingsOfChart(cluster, repository, source) : textsOf(source).flatMap(skim)).flatMap(
      ({ kind, name }) => (kind === 'Service' ? name : []),
    );
  const own = new Set(chosen.flatMap(servicesOf));
  const texts = [...chosen.flatMap(textsOf), ...Object.values(code)];
  const hosts = new Set(texts.flatMap((text) => [...text.matchAll(HOST)].map(([, host]) => host)));
  if ([...hosts].every((host = '') => own.has(host) || host === 'localhost')) return [];
  const offers = others
    .map((source) => ({ source, services: servicesOf(source) }))
    .filter(({ services }) => !services.some((name) => own.has(name)));
  const isOnlyOffer = (name: string): boolean => offers.filter(({ services }) => services.includes(name)).length === 1;
  return offers
    .filter(({ services }) => services.some((name) => hosts.has(name) && isOnlyOffer(name)))
    .map(({ source }) => source);
}

function headingsOfChart(
  cluster: SimulatedCluster,
  repository: Repository,
  { path, workloadNames }: Candidate,
): { kind: string; name: string }[] {
  const release = {
    path,
    name: labelOf(workloadNames[0] ?? ''),
    namespace: 'default',
    set: [],
    values: [],
    declared: [],
  };
  const { objects } = renderWithAny(newBuild(cluster, repository, {}), release);
  return objects.map(({ kind, metadata }) => ({ kind, name: metadata.name }));
}
