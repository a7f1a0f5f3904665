import { goYaml } from '../../model/api/go-yaml.ts';
import { type Change, commandOf, manifestOf } from '../../model/drill/changes.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { groupsOf } from './groups.ts';
import { TEXT } from './words.ts';

type Tree = Readonly<Record<string, unknown>>;

/** Containers are merged by name, and other lists are joined. */
function mergedTrees(one: unknown, other: unknown): unknown {
  if (Array.isArray(one) && Array.isArray(other))
    return groupsOf([...one, ...other] as Tree[], (item) => String(item.name ?? JSON.stringify(item))).map((group) =>
      group.reduce((a, b) => mergedTrees(a, b) as Tree),
    );
  if (!one || !other || typeof one !== 'object') return other;
  const entries = Object.entries(other).map(([key, value]) => [key, mergedTrees((one as Tree)[key], value)]);
  return { ...one, ...Object.fromEntries(entries) };
}

const oneForEachObject = (changes: readonly Change[]): Change[] =>
  groupsOf(changes, ({ ref }) => JSON.stringify(ref)).map((group) => ({
    ...(group.find(({ assumesStateless }) => assumesStateless) ?? group[0]),
    spec: group.map(({ spec }) => spec).reduce((a, b) => mergedTrees(a, b) as object),
  }));

/** A patch is copied without the report around it, so it names its own assumption. */
const cautionOf = ({ workload, assumesStateless }: Change): string =>
  assumesStateless ? `# ${TEXT.findings.assumedStateless({ names: splitKey(workload).name, count: 1 })}\n` : '';

/** Strategic merge patches as Kustomize takes them, and new objects. */
export const patchOf = (changes: readonly Change[]): string =>
  oneForEachObject(changes)
    .map(
      (change) =>
        `${cautionOf(change)}${change.isNew ? '# A new resource, not a patch\n' : ''}${goYaml(manifestOf(change), { sortKeys: false })}`,
    )
    .join('---\n');

export const commandsOf = (changes: readonly Change[]): string =>
  oneForEachObject(changes)
    .map((change) => cautionOf(change) + commandOf(change))
    .join('\n');
