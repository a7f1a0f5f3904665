/** What it costs to open a large repository: from its folder on the disk to the plan that the dialog shows. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createCluster } from '../../src/engine/index.ts';
import { planImport } from '../../src/own-app/import/plan.ts';
import { importOf } from '../../src/server/commands/repository.ts';

function manifestOf(i: number): string {
  const name = `app-${i >> 2}`;
  const labels = `{app: app-${i >> 2}}`;
  const env = Array.from({ length: 20 }, (_, n) => `        - {name: SETTING_${n}, value: "${n}"}\n`).join('');
  return [
    `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  selector: {matchLabels: ${labels}}\n  template:\n    metadata: {labels: ${labels}}\n    spec:\n      containers:\n      - name: main\n        image: nginx:1.27\n        envFrom: [{secretRef: {name: ${name}}}]\n        env:\n${env}`,
    `apiVersion: v1\nkind: Service\nmetadata:\n  name: ${name}\nspec: {selector: ${labels}, ports: [{port: 80}]}\n`,
    `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata: {text: ${'words '.repeat(200)}}\n`,
    `apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata:\n  name: ${name}\n`,
  ][i % 4] as string;
}

/** The worst case: every file is a manifest, and all of them are chosen. */
export function openRepository(cpuSeconds: () => number, count: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    for (let i = 0; i < count; i++) {
      const path = join(folder, `services/app-${i >> 2}/k8s/${i % 4}.yaml`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, manifestOf(i));
    }
    const cluster = createCluster({ seed: 1 });
    const before = cpuSeconds();
    const { repository, choice } = importOf({ files: [folder] });
    const { objects } = planImport(cluster, repository, choice);
    if (objects !== count) throw new Error(`The plan has ${objects} of ${count} objects.`);
    return cpuSeconds() - before;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
