// @module-tag slow

import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CRASHING, deployment, listOf, node } from '../../own-app/import/cluster/test-dumps.ts';
import { chart, deployment as manifest } from '../../own-app/import/test-repositories.ts';
import { run as drill } from './drill.ts';
import { run as render } from './render.ts';
import { folderWith, printedBy } from './test-command.ts';

const dumpOf = (...objects: readonly object[]): string =>
  folderWith({ 'dump.json': JSON.stringify(listOf(objects)) })('dump.json');

it('render draws the nodes of a dump, and names its failing pod', async () => {
  const files = [dumpOf(node(7), ...deployment({ name: 'mail', on: [7], status: CRASHING }))];
  const { code, out, err } = await printedBy(() => render({ files, view: 'machines', 'no-fonts': true }));
  expect(code).toBe(0);
  expect(out).toContain('node-7');
  expect(err).toContain('shop/mail-7d4b9c-p0 (0/1 CrashLoopBackOff)');
  const elsewhere = await printedBy(() => render({ files, view: 'machines', workers: 1, 'no-fonts': true }));
  expect(elsewhere.out).toContain('kind-worker');
  expect(elsewhere.err).toContain('created anew');
});

it('a drill fails replicas that share a node, and passes no dump without its nodes', async () => {
  const codeOf = async (...objects: readonly object[]): Promise<number> =>
    (await printedBy(() => drill({ files: [dumpOf(...objects)], only: 'drain', 'max-down': 0, 'no-remedies': true })))
      .code;
  const spread = deployment({ name: 'web', on: [0, 1] });
  expect(await codeOf(node(0), node(1), ...deployment({ name: 'web', on: [0, 0, 0] }))).toBe(1);
  expect(await codeOf(node(0), node(1), ...spread)).toBe(0);
  expect(await codeOf(...spread)).toBe(2);
});

it('a drill does not judge the policies or the roles that a dump lacks', async () => {
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'all', namespace: 'shop' },
    spec: { podSelector: {} },
  };
  const files = [dumpOf(node(0), ...deployment({ name: 'web', on: [0] }), policy)];
  const { out } = await printedBy(() => drill({ files, only: 'rollout', 'no-remedies': true }));
  expect(out).toContain('the dump has no RoleBinding');
  expect(out).not.toMatch(/No role |because the dump has no NetworkPolicy/);
});

it('a drill names the custom resources that it left out, and passes nothing without a webhook for pods', async () => {
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'one' } };
  const webhook = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'guard' },
    webhooks: [{ rules: [{ apiGroups: [''], resources: ['pods'] }] }],
  };
  const files = [dumpOf(node(0), ...deployment({ name: 'web', on: [0] }), widget, webhook)];
  const { code, out, err } = await printedBy(() => drill({ files, only: 'rollout', 'fail-if-stuck': true }));
  expect(code).toBe(2);
  expect(out).toContain('*.example.com');
  expect(err).toContain('ValidatingWebhookConfiguration guard');
});

it('the dump of an old kubectl is refused with that reason', async () => {
  const nodes = { selfLink: '/api/v1/nodes', resourceVersion: '1', Items: [{ name: 'minikube' }] };
  const at = folderWith({ 'nodes.json': JSON.stringify(nodes, undefined, 4) });
  expect((await printedBy(() => drill({ files: [at()] }))).err).toContain('old kubectl');
});

it('render writes nothing for a folder whose only workload is refused', async () => {
  const at = folderWith({ 'web.yaml': manifest('Not_Valid') });
  expect((await printedBy(() => render({ files: [at()], out: at('a.mmd') }))).code).toBe(1);
  expect(existsSync(at('a.mmd'))).toBe(false);
});

it('render names every source that it has left out', async () => {
  const at = folderWith(Object.fromEntries([...'abcdefgh'].map((name) => [`${name}/web.yaml`, manifest('web')])));
  const { out, err } = await printedBy(() => render({ files: [at()], view: 'diagram', out: at('a.mmd') }));
  expect(out + err).toMatch(/Left out: b, c, d, e, f, g,? and h\./);
});

it('an error names a values file as it was given', async () => {
  const at = folderWith({ ...chart('web', manifest('web')), 'web/values.yaml': '', 'values.yaml': 'a:\n\tb: 1' });
  const { err } = await printedBy(() => render({ files: [at('web')], values: [at('values.yaml')] }));
  expect(err).toContain(at('values.yaml'));
  expect(err).not.toContain('2-values');
});

it('a file that is too large is refused with the limit in MiB', async () => {
  const at = folderWith({ 'app.yaml': '#'.repeat(9 * 2 ** 20) });
  expect((await printedBy(() => drill({ files: [at('app.yaml')] }))).err).toContain('larger than 8 MiB');
});

it('a Mermaid label that has the word style has no colon left for Mermaid to misread', async () => {
  const volumes = 'volumes: [{name: files, hostPath: {path: "/a:<b>"}}]';
  const at = folderWith({ 'app.yaml': manifest('lifestyle', 'volumeMounts: [{name: files, mountPath: /f}]', volumes) });
  await printedBy(() => render({ files: [at('app.yaml')], view: 'diagram', out: at('a.mmd') }));
  expect(readFileSync(at('a.mmd'), 'utf8')).toContain('/a#58;#60;b#62;');
});
