import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../engine/cluster.ts';
import { loadAllParts } from '../../../engine/parts.ts';
import { type Definitions, fieldAt, fieldOffersAt } from './fields.ts';
import { selectorLines } from './selector-lines.ts';

loadAllParts();
const cluster = createCluster({ workers: 0 });
cluster.apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: teapots.shop.test }
spec:
  group: shop.test
  scope: Namespaced
  names: { plural: teapots, kind: Teapot }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, properties: {
        spec: { type: object, properties: { tea: { type: string, enum: [green, black], description: What is in it. } } } } } } }
`);
cluster.advanceTo(cluster.now + 5_000);
const { definitions } = cluster.request({ method: 'GET', path: '/openapi/v2' }).body as { definitions: Definitions };

/** `|` stands for the cursor. */
const at = (text: string) => [definitions, text.replace('|', ''), text.indexOf('|')] as const;
const offers = (text: string): string[] => fieldOffersAt(...at(text)).map(({ label }) => label);
const POD = 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: a\n';

describe('completion', () => {
  it('leads through an empty editor', () => {
    expect(offers('|')).toEqual(['apiVersion', 'kind', 'metadata']);
    expect(offers('apiVersion: apps/v1\nkind: |')).toEqual(expect.arrayContaining(['Deployment', 'StatefulSet']));
    expect(offers('apiVersion: |\nkind: Deployment')).toEqual(['apps/v1']);
    expect(offers('apiVersion: v1\nkind: ConfigMap\nda|')).toContain('data');
  });

  it('offers what the entry of a list lacks, and opens lists and mappings', () => {
    expect(offers(`${POD}      |`)).toContain('image');
    expect(offers(`${POD}      |`)).not.toContain('name');
    expect(offers(`${POD}    - |`)).toContain('name');
    const texts = fieldOffersAt(...at(`${POD}      |`)).map(({ text }) => text);
    expect(texts).toEqual(expect.arrayContaining(['env:\n  - ', 'resources:\n  ', 'image: ']));
    expect(offers(`${POD}      readinessProbe: { httpGet: { p|`)).toContain('path');
  });

  it('knows values, the document at the cursor, and custom resources', () => {
    expect(offers(`${POD}---\nkind: Service\nspec:\n  type: |`)).toContain('NodePort');
    expect(offers('kind: Teapot\nspec:\n  tea: |')).toEqual(['green', 'black']);
    expect(offers(`${POD}      # a comment|`)).toEqual([]);
    expect(offers('kind: Pod\nconstructor:\n  |')).toEqual([]);
  });
});

it('explains a field, and says where one belongs that is indented wrongly', () => {
  expect(fieldAt(...at(`${POD}      im|age: nginx`))?.schema?.description).toBe('The image to run.');
  expect(fieldAt(...at('kind: Teapot\nspec:\n  tea: |green'))?.schema?.description).toBe('What is in it.');
  expect(fieldAt(...at(`${POD}  env:|`))).toEqual({ path: ['spec', 'env'], belongsIn: 'containers' });
  expect(fieldAt(...at('kind: Pod\nmetadata:\n  labels:\n    a.io/b: |c'))?.schema?.description).toMatch(/selectors/);
});

it('finds the lines that select pods', () => {
  const text =
    'kind: Pod\n---\nkind: Service\nmetadata:\n  namespace: shop\nspec:\n  selector:\n    app: web\n    a.io/b: "1"\n  type: NodePort';
  expect(selectorLines(text)).toEqual([
    { line: 7, namespace: 'shop', labels: { app: 'web', 'a.io/b': '1' }, isWhole: true },
    { line: 8, namespace: 'shop', labels: { app: 'web' }, isWhole: false },
    { line: 9, namespace: 'shop', labels: { 'a.io/b': '1' }, isWhole: false },
  ]);
  expect(selectorLines('kind: Deployment\nspec:\n  selector:\n    matchLabels: { app: web }')).toMatchObject([
    { line: 4, labels: { app: 'web' } },
  ]);
  expect(selectorLines('kind: NetworkPolicy\nspec:\n  namespaceSelector:\n    matchLabels: { a: b }')).toEqual([]);
});
