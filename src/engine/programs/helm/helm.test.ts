// @module-tag slow

import { describe, expect, it } from 'vitest';
import { IndexFilter } from '../../../model/helm/chart-index.ts';
import { fromUtf8, utf8 } from '../../../model/text/utf8.ts';
import { typist } from '../../testing/typist.ts';
import { gzip, pack } from './archive.ts';
import { web } from './charts/own-charts.ts';
import { textOf } from './encoding.ts';

const { cluster, run } = typist();
const chartFile = (name: string, more = ''): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`;
const secrets = (name: string): string =>
  run(`kubectl get secret -l name=${name} -o jsonpath='{.items[*].metadata.labels.status}'`);

function drop(files: Record<string, string>): void {
  cluster.submitFiles('1', files);
  cluster.advance(100);
}

run('helm repo add orrery https://charts.orrery.example');

describe('a release', () => {
  it('is installed, upgraded, rolled back and uninstalled', () => {
    const image = (): string => run("kubectl get deploy b-board -o jsonpath='{..image} {.status.readyReplicas}'");
    expect(run('helm create board && helm install b ./board --set replicaCount=2 --wait')).toContain(
      'STATUS: deployed',
    );
    expect(image()).toBe('nginx:1.16.0 2');
    expect(run('sleep 2; helm test b')).toContain('Phase:          Succeeded');
    expect(run('helm install b board')).toContain('cannot reuse a name that is still in use');
    run('helm upgrade b board --reuse-values --set-string image.tag=1.27 --wait');
    expect(image()).toBe('nginx:1.27 2');
    expect(run('helm upgrade b board --set image.tag=no-such-tag --atomic --timeout 10s')).toContain(
      'has been rolled back',
    );
    expect(secrets('b')).toBe('superseded superseded failed deployed');
    expect(run('helm get values b -o json')).toBe('{"image":{"tag":"1.27"},"replicaCount":2}');
    const decode = "-o jsonpath='{.data.release}' | base64 -d | base64 -d | gunzip | jq -r .info.description";
    expect(run(`kubectl get secret sh.helm.release.v1.b.v4 ${decode}`)).toBe('Rollback to 2');
    expect(run('helm uninstall b; kubectl get deploy,secret -o name')).toBe('release "b" uninstalled');
  });

  it('has subcharts, runs its hook first, and keeps a generated password', () => {
    expect(run('helm install s orrery/shop --set migration.command=false')).toContain(
      'failed pre-install: resource Job/default/s-migration not ready',
    );
    expect(run('kubectl get deploy -o name')).toBe('');
    expect(run('helm upgrade s orrery/shop --set global.shopName=Ours --wait')).toContain(
      'Ours is at service/s-storefront.',
    );
    const password = (): string => run("kubectl get secret s-cache -o jsonpath='{.data.password}' | base64 -d");
    const first = password();
    expect(first).toMatch(/^\w{16}$/);
    run('helm upgrade s orrery/shop');
    expect(password()).toBe(first);
    run('helm upgrade s orrery/shop --set cache.enabled=false');
    expect(run('kubectl get sts,job -o name')).toBe('');
  });

  it('fails when Ctrl-C ends its wait, and goes on in a copy of the cluster', () => {
    cluster.submitTyped('1', 'helm install slow orrery/cache --set image.tag=no-such-tag --wait\n');
    cluster.advance(5000);
    for (const one of [cluster.fork(), cluster]) {
      one.submitTyped('1', '\x03');
      one.advance(2000);
      expect(one.terminal('1').text).toContain('INSTALLATION FAILED: context canceled');
    }
    expect(secrets('slow')).toBe('failed');
  });

  it('brings its definitions, unless the chart is broken', () => {
    const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: lamps.a.io}, spec: {group: a.io, scope: Namespaced, names: {kind: Lamp, plural: lamps}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`;
    const lamp = 'apiVersion: a.io/v1\nkind: Lamp\nmetadata: {name: {{ required "name it" .Values.name }} }';
    drop({ 'lamp/Chart.yaml': chartFile('lamp'), 'lamp/crds/a.yaml': definition, 'lamp/templates/a.yaml': lamp });
    expect(run('helm install l lamp')).toContain('execution error at (lamp/templates/a.yaml:3:20): name it');
    expect(run('kubectl get crd -o name') + secrets('l')).toBe('');
    expect(run('helm install l lamp --set name=x >/dev/null; kubectl get lamps -o name')).toBe('lamp.a.io/x');
  });
});

describe('values', () => {
  drop({
    'v/Chart.yaml': chartFile(
      'v',
      'dependencies:\n- {name: sub, version: 1.x, repository: file://../sub, import-values: [data]}',
    ),
    'v/values.yaml': 'gone: 1\nglobal: {g: 1}',
    'v/templates/a.yaml':
      '# {{ toJson (omit .Values "global" "sub") }} {{ .Values.sub.global }} {{ include "lent" . }}',
    'sub/Chart.yaml': chartFile('sub', 'type: library'),
    'sub/values.yaml': 'exports: {data: {imported: 1}}',
    'sub/templates/_a.tpl': '{{ define "lent" }}lent{{ end }}',
  });

  it('come from subcharts and from every kind of --set', () => {
    expect(run('helm template v')).toContain('missing in charts/ directory: sub');
    run('helm dependency update v && helm dependency build v');
    expect(
      run(
        `helm template v --set 'gone=null,a[1].b={1,x},c\\.d=01' --set-json 'j={"k":[1,2]}' --set-literal 'l=a,b' | tail -1`,
      ),
    ).toBe('# {"a":[null,{"b":[1,"x"]}],"c.d":"01","imported":1,"j":{"k":[1,2]},"l":"a,b"} map[g:1] lent');
  });

  it('are checked against the schema', () => {
    expect(run('helm install w orrery/web --set replicaCount=two')).toContain(
      "web:\n- at '/replicaCount': got string, want integer",
    );
  });
});

describe('archives', () => {
  it('keep every byte in a text', () => {
    const bytes = [
      ...Array.from({ length: 5000 }, (_, i) => (i * i * 31 + (i >> 3)) & 255),
      0xef,
      0x9e,
      0x80,
      0xed,
      0xa0,
      0x80,
      0xc0,
      0x80,
    ];
    expect([...utf8(fromUtf8(bytes))]).toEqual(bytes);
  });

  it('are pulled, unpacked and packed', () => {
    run('helm pull orrery/web --version 1.x && tar xzf web-1.1.0.tgz && helm package web --version 3.0.0');
    expect(run('helm show chart web-3.0.0.tgz')).toMatch(/appVersion: "1.28".*version: 3.0.0/s);
  });

  it.each([
    [() => textOf(gzip(new Uint8Array(40_000_000))), 'larger than the maximum size'],
    [() => pack('a', new Map([['../../x', '']])), 'illegally references parent directory'],
    [() => pack('a', web('1.0.0', '1')).slice(0, 300), 'unexpected EOF'],
    [() => 'hello', 'does not appear to be a gzipped archive'],
  ])('that are bad are refused: %#', (archive, error) => {
    drop({ 'bad.tgz': archive() });
    expect(run('helm install bad bad.tgz')).toContain(error);
    expect(secrets('bad')).toBe('');
  });
});

describe('a repository outside the model', () => {
  const versions = Array.from({ length: 9 }, (_, i) => `1.${9 - i}.0`);
  const entry = (version: string): string =>
    `  - annotations:\n      a: |\n        - version: 0\n    description: A page\n      on two lines\n    urls:\n    - web-${version}.tgz\n    version: ${version}\n`;
  const index = `apiVersion: v1\nentries:\n  web:\n${versions.map(entry).join('')}generated: x\n`;

  /** Answers each download as the page would, and returns the addresses. */
  function served(line: string): string[] {
    const asked: string[] = [];
    cluster.submitTyped('1', `${line}\n`);
    for (cluster.advance(500); cluster.terminal('1').download; cluster.advance(500)) {
      const url = cluster.terminal('1').download as string;
      const filter = new IndexFilter(/chart=(.*)/.exec(url)?.[1]);
      for (const one of index.split('\n')) filter.add(one);
      cluster.submitDownload('1', 200, url.endsWith('.tgz') ? pack('web', web('1.2.0', '1')) : filter.result());
      asked.push(url.replace('https://charts.invalid/', ''));
    }
    return asked;
  }

  it('keeps the newest versions of a large index, and asks again for an older one', () => {
    expect(served('helm repo add far https://charts.invalid/')).toEqual(['index.yaml#charts']);
    expect(run('helm search repo far/ -o json')).toBe(
      '[{"app_version":"","description":"A page on two lines","name":"far/web","version":"1.9.0"}]',
    );
    expect(served('helm pull far/web --version 1.2.0')).toEqual(['index.yaml#chart=web', 'web-1.2.0.tgz']);
    expect(run('helm show chart web-1.2.0.tgz')).toContain('version: 1.2.0');
  });

  it.each(['install x far/web', 'install x oci://registry.invalid/web', 'repo add no https://closed.invalid'])(
    'says what to do when it cannot be read: %s',
    (command) => expect(run(`helm ${command}`)).toContain('on your own computer, and drop the .tgz file'),
  );
});

it('an unknown flag is an error, and Tab knows the commands', () => {
  expect(run('helm install x orrery/web --bogus')).toBe('Error: unknown flag: --bogus');
  expect(cluster.completions('1', 'helm repo u')).toEqual(['update']);
});
