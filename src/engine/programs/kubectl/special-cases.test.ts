// @module-tag slow

import { readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const [functions = '', ...blocks] = readFileSync(
  new URL('../../testdata/shell/special-cases.txt', import.meta.url),
  'utf8',
).split('\n$ ');

describe('as with real programs', () => {
  const { run } = typist();
  for (const line of functions.split('\n')) if (/^\w/.test(line)) run(line);
  const cases = blocks.map((block) => block.trimEnd().split('\n')).map(([line, ...said], n) => ({ line, said, n }));

  it.each(cases)('$line', ({ line, said, n }) => {
    const name = `case-${n}x`;
    run(
      `NS=${name}; mkdir /tmp/$NS; cd /tmp/$NS; kubectl create ns $NS; kubectl config set-context --current --namespace $NS`,
    );
    const text = stripVTControlCharacters(run(`${line}; echo "[exit $?]"`))
      .replaceAll(`/tmp/${name}`, 'DIR')
      .replaceAll(name, 'NS')
      // The record was made without a terminal, so it has no notices about jobs.
      .replace(/^\[\d+\][ +-].*\n/gm, '');
    expect(text).toBe(said.join('\n'));
  });
});

describe('in a cluster', () => {
  const { run } = typist();
  const logOf = (name: string, image: string, args: string): string =>
    run(`kubectl run ${name} --restart=Never --image=${image} -- ${args} >/dev/null; sleep 30; kubectl logs ${name}`);

  it.each([
    ['a', 'nixery.dev/shell/kubectl', 'bash -c "echo inside"', /^inside$/],
    ['b', 'nixery.dev/shell/kubectl/jq', 'kubectl version --client', /^Client Version/],
    ['c', 'acme/kubectl', 'sh -c "kubectl version --client"', /^Client Version/],
    ['d', 'bitnami/kubectl', 'bash', /unknown command "bash" for "kubectl"/],
    ['e', 'acme/kubectl', 'get pods', /is not modelled/],
  ])('pod %s: %s with the arguments %s', (name, image, args, log) => {
    expect(logOf(name, image, args)).toMatch(log);
  });

  it('answers a pod without a valid token only at the public paths', () => {
    const curl = 'curl -sk -o /dev/null -w "%{http_code} " https://kubernetes.default';
    const script = `for p in / /apis /livez /livez/ping; do ${curl}$p; done; ${curl}/version -H "Authorization: Bearer x"`;
    expect(logOf('f', 'curlimages/curl', `sh -c '${script}; echo'`)).toBe('403 403 200 403 401');
  });

  it('lets a default role for paths be bound', () => {
    run('kubectl create clusterrolebinding m --clusterrole=system:monitoring --user=jo; sleep 1');
    expect(run('kubectl get --raw /livez/ping --as=jo; echo')).toBe('ok');
  });

  it('gets a working kubeconfig from kubeadm', () => {
    run('docker exec kind-control-plane kubeadm kubeconfig user --org a,b --client-name jo > jo.conf');
    expect(run('kubectl --kubeconfig jo.conf auth whoami')).toMatch(
      /Username +jo\nGroups +\[a b system:authenticated\]/,
    );
    expect(run('docker exec kind-control-plane kubeadm init phase kubeconfig nope')).toContain(
      'unknown command "nope"',
    );
  });
});
