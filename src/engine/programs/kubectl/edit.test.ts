import { describe, expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../index.ts';

const TERMINAL = '1';

/** Leaves the open editor with its text changed; without a change nothing is saved. */
function leave(cluster: SimulatedCluster, change?: (text: string) => string): string {
  const { from, editor } = cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER);
  cluster.submitEdited(TERMINAL, change?.(editor?.text ?? ''));
  cluster.advance(1000);
  return cluster.terminal(TERMINAL, from).text;
}

function withDeployment(): SimulatedCluster {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl create deployment web --image=nginx');
  cluster.run('kubectl edit deployment web');
  return cluster;
}

describe('kubectl edit', () => {
  it('opens an editor with the object, and patches what was changed', () => {
    const cluster = withDeployment();
    expect(cluster.terminal(TERMINAL)).toMatchObject({ waitsFor: 'editor' });
    expect(leave(cluster, (text) => text.replace('replicas: 1', 'replicas: 3'))).toBe('deployment.apps/web edited\n$ ');
    expect(cluster.run("kubectl get deployment web -o jsonpath='{.spec.replicas}'").text).toMatch(/\n3\$ $/);
  });

  it('does nothing when nothing was saved', () => {
    expect(leave(withDeployment())).toBe('Edit cancelled, no changes made.\n$ ');
  });

  it('opens the file again with what is wrong, and keeps it when somebody gives up', () => {
    const cluster = withDeployment();
    const said = leave(cluster, (text) => text.replace('replicas: 1', 'replicas: -1'));
    expect(said).toBe('error: deployments.apps "web" is invalid\n');
    expect(cluster.terminal(TERMINAL).editor?.text).toContain(
      '# deployments.apps "web" was not valid:\n# * spec.replicas: Invalid value: -1: must be greater than or equal to 0\n#\n',
    );
    expect(leave(cluster)).toMatch(
      /^A copy of your changes has been stored to "\/tmp\/kubectl-edit-\d+\.yaml"\nerror: Edit cancelled, no valid changes were saved\.\n\$ $/,
    );
  });
});

it('vi writes a file of the laptop', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('vi notes.txt');
  expect(leave(cluster, () => 'buy milk\n')).toBe('$ ');
  expect(cluster.run('cat notes.txt').text).toBe('cat notes.txt\nbuy milk\n$ ');
});
