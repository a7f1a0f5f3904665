import { expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { run } = typist();
run('k run web --image=nginx; sleep 20');

it('applies a custom profile to the debugging container, whose $$ is its own process', () => {
  run(`echo '{securityContext: {capabilities: {add: [NET_ADMIN, SYS_TIME]}}}' > custom.yaml`);
  run('k debug -it web --image=busybox --target=web --profile=general --custom=custom.yaml');
  expect(run('grep CapEff /proc/$$/status; exit')).toContain('00000000aa0435fb');
  expect(run('echo "image: x" > bad.yaml; k debug web --image=busybox --custom=bad.yaml')).toContain('not modifiable');
});

it("lists a session's shell, and says which processes are left out", () => {
  run('k debug node/kind-worker --image=busybox -- sleep 1d; sleep 9');
  run('k exec -it $(k get pods -o name -l app.kubernetes.io/managed-by=kubectl-debug) -- sh');
  expect(run('ps; exit')).toMatch(/the node's processes in a pod is not modelled.* 0:00 sh\n/s);
});

it('says that metrics and SOCKS proxies are not modelled', () => {
  expect(run('k get --raw /metrics')).toContain('not modelled');
  expect(run('https_proxy=socks5://localhost:1080 curl https://localhost')).toContain('not modelled');
  expect(run('k config set-cluster kind-kind --proxy-url=socks5://localhost:1080; k get pods')).toContain(
    'not modelled',
  );
});
