import { distinct } from '../../model/lists.ts';
import { type Build, isDeclined } from './build.ts';
import { foundCalls } from './found-calls.ts';
import * as needs from './needs.ts';
import { gateways, ingressController, metrics } from './needs-add-ons.ts';
import { configuration } from './needs-configuration.ts';
import { missingKeys } from './needs-keys.ts';
import { undeclaredPorts } from './needs-ports.ts';
import { claims, storageClasses, volumes } from './needs-storage.ts';
import { scripts } from './scripts.ts';
import { isWorkload } from './skim.ts';
import type { Survey } from './survey.ts';

export const assumptionsOf = (app: needs.App, { repository, choice }: Build): needs.Assumption[] =>
  [
    needs.definitions(app),
    configuration(app, 'Secret'),
    configuration(app, 'ConfigMap'),
    ...[missingKeys, needs.accounts, needs.priorities, storageClasses, claims, volumes].map((find) => find(app)),
    ...[ingressController, gateways, metrics, needs.nodeLabels, needs.images, scripts].map((find) => find(app)),
    undeclaredPorts(app, isDeclined(choice, 'images') ? [] : needs.images(app).objects),
    foundCalls(app, repository),
  ].filter(({ names, stale = [] }) => names.length + stale.length > 0);

/** Files elsewhere in the repository that have what the app lacks, and no workloads. */
export function filesWithMissing(app: needs.App, { headings }: Survey, { used }: Build, usual: string): string[] {
  const spare = [...headings]
    .filter(([path, some]) => !used.has(path) && !some.some(isWorkload))
    .sort(([a], [b]) => a.split('/').length - b.split('/').length);
  const lacked = ['Secret', 'ConfigMap', 'ServiceAccount'].flatMap((kind) => needs.missing(app, kind));
  const groups = distinct(needs.undefinedObjects(app).map(({ apiVersion }) => apiVersion.split('/')[0]));
  const firstWith = new Map<string, string>();
  for (const [path, some] of spare)
    for (const { kind, name, namespace } of some) {
      const isWanted =
        kind === 'CustomResourceDefinition'
          ? groups.includes(name.replace(/^[^.]*\./, ''))
          : lacked.some((one) => one.kind === kind && one.name === name && one.namespace === (namespace || usual));
      if (isWanted && !firstWith.has(`${kind}/${name}`)) firstWith.set(`${kind}/${name}`, path);
    }
  return distinct([...firstWith.values()]);
}
