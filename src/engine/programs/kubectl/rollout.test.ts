import { expect, it } from 'vitest';
import { createCluster } from '../../index.ts';

it('goes back from an image that nobody can pull, and takes its pod away', () => {
  const cluster = createCluster({ seed: 1 });
  const run = (command: string): string => cluster.run(command).text.slice(command.length + 1);
  run('kubectl create deployment web --image=nginx --replicas=2 && kubectl rollout status deployment/web');
  run('kubectl set image deployment/web nginx=nginx:nope && sleep 10');
  expect(run('kubectl rollout history deployment/web')).toBe(
    'deployment.apps/web \nREVISION  CHANGE-CAUSE\n1         <none>\n2         <none>\n\n$ ',
  );
  expect(run('kubectl rollout undo deployment/web')).toBe('deployment.apps/web rolled back\n$ ');
  run('sleep 5');
  expect(run("kubectl get pods -o jsonpath='{.items[*].status.phase}'")).toBe('Running Running$ ');
});
