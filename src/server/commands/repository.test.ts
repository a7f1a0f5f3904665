// @module-tag slow

import { expect, it } from 'vitest';
import { importOf } from './repository.ts';
import { folderWith } from './test-command.ts';

it('an overlay is read with the base outside it, and nothing else', () => {
  const at = folderWith({
    'app/base/kustomization.yaml': 'resources: [web.yaml]',
    'app/base/web.yaml': 'kind: Pod',
    'app/overlays/dev/kustomization.yaml': 'resources: [../../base]',
    'app/overlays/prod/kustomization.yaml': 'resources:\n- ../../base',
  });
  const { repository, shown } = importOf({ files: [at('app/overlays/prod/kustomization.yaml')] });
  expect(repository).toMatchObject({ name: 'app', within: ['overlays/prod'] });
  expect(Object.keys(repository.files).sort()).toEqual([
    'base/kustomization.yaml',
    'base/web.yaml',
    'overlays/prod/kustomization.yaml',
  ]);
  expect(shown('base/web.yaml')).toBe(at('app/base/web.yaml'));
});
