import { starterChart } from '../programs/helm/charts/starter.ts';
import { typist } from './typist.ts';

/**
 * The CPU milliseconds of the laptop's own steps for each line, as for the recorded commands of kubectl. It is the least
 * of three clusters, because the first one warms up the compiler.
 */
function costs(cpuSeconds: () => () => number, files: Record<string, string>, lines: readonly string[]): number[] {
  const rounds = [1, 2, 3].map(() => {
    const { cluster } = typist();
    cluster.submitFiles('1', files);
    cluster.advance(1000);
    const seconds = cpuSeconds();
    const { tap } = cluster.kernel;
    let work = 0;
    let since = 0;
    cluster.kernel.tap = (message) => {
      tap?.(message);
      const now = seconds();
      if (message.to.startsWith('kubectl@')) work += now - since;
      since = now;
    };
    return lines.map((line) => {
      [work, since] = [0, seconds()];
      const { status, text } = cluster.run(line);
      if (status !== 0) throw new Error(text);
      return work * 1000;
    });
  });
  return lines.map((_line, i) => Math.min(...rounds.map((round) => round[i] as number)));
}

/** The dearest of the usual commands. */
export function helmCommand(cpuSeconds: () => () => number): number {
  const lines = [
    ...['create a', 'lint a', 'template a', 'package a', 'install a a', 'upgrade a a --set replicaCount=2'],
    ...['list', 'status a', 'history a', 'get all a', 'rollback a', 'uninstall a'],
    ...[
      'repo add o https://charts.orrery.example',
      'search repo',
      'show values o/web',
      'pull o/shop',
      'install w o/web',
    ],
  ];
  return Math.max(
    ...costs(
      cpuSeconds,
      {},
      lines.map((line) => `helm ${line}`),
    ),
  );
}

/** A chart with the starter's Deployment and Service, 25 times each. The Deployments have no pods. */
export function helmFiftyTemplates(cpuSeconds: () => () => number): Record<string, number> {
  const files: Record<string, string> = {};
  for (const [path, text] of starterChart('big')) {
    if (!/(deployment|service)\.yaml$/.test(path)) files[`big/${path}`] = text;
    else
      for (let i = 0; i < 25; i++)
        files[`big/${path.replace('.', `-${i}.`)}`] = text.replace('fullname" . }}', `$&-${i}`);
  }
  const [template = 0, install = 0] = costs(cpuSeconds, files, [
    'helm template big >out',
    'helm install b big --set replicaCount=0',
  ]);
  return { template, install };
}
