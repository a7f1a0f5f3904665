import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { kindsServedBy } from '../../api/kinds/index.ts';
import { agreement } from '../../testing/agreement.ts';
import { API_CHANGES } from '../../testing/api-changes.ts';
import { aggregatedDiscovery, apiGroup, apiGroupList, apiResourceList, openApiIndex } from './discovery.ts';

interface Entry {
  name: string;
}

const oldest = JSON.parse(
  readFileSync(new URL('../../testdata/golden/discovery-v1.35.json', import.meta.url), 'utf8'),
) as Record<string, Entry[]>;

describe.each([
  ['1.35', oldest],
  ['1.36', { ...oldest, ...API_CHANGES.discovery }],
])('discovery of %s', (version, recorded) => {
  const kinds = kindsServedBy(version);
  const groupVersions = [...new Set(kinds.map((resource) => resource.apiVersion))];
  const agrees = agreement('discovery, group versions', groupVersions.length);

  it.each(groupVersions)('lists the resources of %s as recorded', (groupVersion) => {
    const list = apiResourceList(groupVersion, kinds) as { resources: Entry[] };
    const served = new Set(list.resources.map((entry) => entry.name));
    expect(list.resources).toEqual(recorded[groupVersion]?.filter((entry) => served.has(entry.name)));
    for (const { plural, apiVersion } of kinds) if (apiVersion === groupVersion) expect(served).toContain(plural);
    agrees();
  });

  it('says nothing of a version that is not served', () => {
    expect(apiResourceList('batch/v2alpha1', kinds)).toBeUndefined();
    expect(apiGroup('example.com', kinds)).toBeUndefined();
  });

  it('names every group but the core one', () => {
    const { groups } = apiGroupList(kinds) as { groups: Entry[] };
    expect(groups.map((group) => group.name).sort()).toEqual(
      [...new Set(kinds.map((resource) => resource.group))].filter(Boolean).sort(),
    );
    expect(apiGroup('apps', kinds)).toMatchObject({ name: 'apps', preferredVersion: { groupVersion: 'apps/v1' } });
  });

  it('says the same in aggregated form', () => {
    type Aggregated = { items: { versions: { resources: { resource: string; subresources?: object[] }[] }[] }[] };
    const resources = (['/api', '/apis'] as const).flatMap((root) =>
      (aggregatedDiscovery(root, kinds) as Aggregated).items.flatMap((item) =>
        item.versions.flatMap((v) => v.resources),
      ),
    );
    expect(resources).toHaveLength(kinds.length);
    const pods = resources.find((entry) => entry.resource === 'pods');
    expect(pods?.subresources).toContainEqual({
      subresource: 'eviction',
      responseKind: { group: 'policy', version: 'v1', kind: 'Eviction' },
      verbs: ['create'],
    });
  });

  it('has an OpenAPI document for every group version', () => {
    const { paths } = openApiIndex(kinds) as { paths: object };
    expect(Object.keys(paths)).toHaveLength(groupVersions.length);
    expect(paths).toHaveProperty(['apis/apps/v1']);
  });
});
