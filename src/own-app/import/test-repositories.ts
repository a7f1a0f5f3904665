import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { ImportChoice, ImportPlan, ImportResult } from '../../model/import/protocol.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import { planImport } from './plan.ts';
import { runImport } from './run.ts';

loadAllParts();
const empty = createCluster({ seed: 1 });

export type Files = Record<string, string>;

export const planOf = (files: Files, choice: ImportChoice = {}): ImportPlan =>
  planImport(empty, { name: 'shop', files }, choice);

export function imported(
  files: Files,
  choice: ImportChoice = {},
  cluster: SimulatedCluster = empty.fork(),
): ImportPlan & ImportResult & { cluster: SimulatedCluster } {
  const plan = planImport(cluster, { name: 'shop', files }, choice);
  return { ...plan, ...runImport(stepHostOf(cluster), plan), cluster };
}

export const object = (apiVersion: string, kind: string, name: string, rest = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`;

export const deployment = (name: string, container = '', pod = '', image = 'nginx:1.27'): string =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      ${pod}
      containers:
      - name: main
        image: ${image}
        ${container}`,
  );

export const commandsOf = ({ steps }: ImportPlan): string[] => steps.flatMap(({ commands }) => commands);
export const omitted = ({ omissions }: ImportPlan): string[] =>
  omissions.map(({ why, path, line }) => `${why} ${path}${line ? `:${line}` : ''}`);

export const chart = (folder: string, template: string, more = ''): Files => ({
  [`${folder}/Chart.yaml`]: `apiVersion: v2\nname: ${folder.split('/').at(-1)}\nversion: 1.0.0\n${more}`,
  [`${folder}/templates/all.yaml`]: template,
});

export const FAILING = 'command: [sh, -c, "test -f /etc/nginx/licence"]';
