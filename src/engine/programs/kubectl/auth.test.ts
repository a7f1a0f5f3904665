import { expect, it } from 'vitest';
import { createCluster } from '../../index.ts';

const cluster = createCluster({ seed: 1 });
const run = (command: string): string =>
  cluster
    .run(command)
    .text.replace(/^\$ /, '')
    .slice(command.length + 1, -2);

it('asks the server what somebody may do', () => {
  expect(run('kubectl auth can-i list pods')).toBe('yes\n');
  expect(run('kubectl auth can-i list pods --as=system:serviceaccount:default:bot')).toBe('no\n');
  expect(run('kubectl auth can-i get /healthz --as=dev')).toBe('yes\n');
  expect(run('kubectl auth whoami -o jsonpath={.status.userInfo.username}')).toBe('kubernetes-admin');
});

it('speaks for others, with the groups that are named', () => {
  run('kubectl create clusterrolebinding readers --clusterrole=view --group=ops');
  expect(run('kubectl get pods --as=zoe')).toBe(
    'Error from server (Forbidden): pods is forbidden: User "zoe" cannot list resource "pods" in API group "" in the namespace "default"\n',
  );
  expect(run('kubectl get pods --as=zoe --as-group=ops')).toBe('No resources found in default namespace.\n');
});

it('lets a service account in with its token', () => {
  run('kubectl create serviceaccount bot');
  run('kubectl create rolebinding bot --clusterrole=view --serviceaccount=default:bot');
  run('TOKEN=$(kubectl create token bot)');
  expect(run('kubectl get pods --token=$TOKEN')).toBe('No resources found in default namespace.\n');
  expect(run('kubectl get pods --token=$TOKEN --as=zoe')).toBe(
    'Error from server (Forbidden): users "zoe" is forbidden: User "system:serviceaccount:default:bot" cannot impersonate resource "users" in API group "" at the cluster scope\n',
  );
});
