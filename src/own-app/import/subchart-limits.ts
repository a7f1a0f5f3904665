/** The limits that unpacked subcharts, at any depth, put on the replicas of their workloads. */

import { listAt } from '../../model/api/unvalidated.ts';
import { type ReplicaLimit, replicaLimitsOf } from '../shared/replica-limits.ts';
import { folderOf, resolved } from '../shared/repository-files.ts';
import { fieldsOf } from './survey.ts';

export function subchartLimits(
  files: ReadonlyMap<string, string>,
  top: string,
  manifest: string,
  namespace: string,
): ReplicaLimit[] {
  const documents = manifest.split(/^---$/m);
  const read = (folder: string, file: string): unknown => fieldsOf(files.get(resolved(folder, file)));
  /** Helm's `# Source:` calls a subchart by its name or alias, and not by its folder. */
  const below = (parent: string, above: string): ReplicaLimit[] =>
    [...files].flatMap(([index, text]) => {
      const folder = folderOf(index);
      if (!index.endsWith('/Chart.yaml') || folderOf(folder) !== resolved(parent, 'charts')) return [];
      const { name } = fieldsOf(text);
      const aliases = ['Chart.yaml', 'requirements.yaml']
        .flatMap((file) => listAt(read(parent, file), 'dependencies'))
        .flatMap((one) => (one.name === name && one.alias) || []);
      return [...new Set([name, ...aliases])].flatMap((called) => {
        const source = `${above}charts/${called}`;
        const own = documents.filter((one) => one.includes(`/${source}/`)).join('---');
        if (!own) return [];
        const templates = [...files]
          .filter(([path]) => path.startsWith(`${folder}/templates/`))
          .map(([path, text]) => ({ name: source + path.slice(folder.length), text }));
        const schema = read(folder, 'values.schema.json');
        return [...replicaLimitsOf({ templates, schema }, own, namespace), ...below(folder, `${source}/`)];
      });
    });
  return below(top, '');
}
