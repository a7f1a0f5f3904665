/** A repository may tell Skaffold, Helmfile, Argo CD or Flux to install a chart from a registry, such as its database. */
import type { Repository } from '../../model/import/protocol.ts';
import type { Target } from './declared.ts';
import type { DeclaredCandidate } from './groups.ts';
import { isServer, standInChart } from './stand-in-charts.ts';

const FOLDER = 'assumed-charts';

/** Those for which a pod can stand in, and the files of these charts. */
export function standInsFor(remote: readonly Target[]): { parts: DeclaredCandidate[]; files: Repository['files'] } {
  const known = remote.filter(({ chart = '' }) => isServer(chart));
  const files = known.flatMap(({ chart, path }) =>
    Object.entries(standInChart({ name: chart, repository: path, version: '1' }, '').files).map(([name, text]) => [
      `${FOLDER}/${chart}/${name}`,
      text,
    ]),
  );
  const parts = known.map(
    (target): DeclaredCandidate => ({
      candidate: { kind: 'chart', path: `${FOLDER}/${target.chart}`, files: [], workloads: 1, workloadNames: [] },
      targets: [target],
    }),
  );
  return { parts, files: Object.fromEntries(files) };
}
