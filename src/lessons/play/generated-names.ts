import { choicesUpTo, createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { objectOfChoice } from '../../model/runs/run.ts';
import type { Finding, Names } from '../../model/steps/steps.ts';
import { OldNames, wordsIn } from '../../runs/released/old-names.ts';

/** Every name that the cluster has generated, oldest first. */
function generatedNames(cluster: SimulatedCluster) {
  return choicesUpTo(cluster.kernel.choices.last)
    .filter(({ key }) => key.startsWith('name '))
    .map(({ key, value }) => ({ ...objectOfChoice(key), suffix: value }));
}

/** The name of the `nth` object that was created with the `generateName` of a finding, whether it still exists or not. */
export function nthName(cluster: SimulatedCluster, finding: Finding): string | undefined {
  const { objects = 'Pod', namespace = 'default', where, node, nth = 1 } = finding;
  const found = generatedNames(cluster).filter(
    (one) =>
      one.kind === objects &&
      [namespace, ''].includes(one.namespace) &&
      one.name === where?.['metadata.generateName'] &&
      (node === undefined || one.node === node),
  )[nth - 1];
  return found && found.name + found.suffix;
}

/**
 * A lesson with a fixed seed may spell out a name that an earlier engine generated. This adds to `names` what such
 * objects are called now.
 */
export function withRenamed(cluster: SimulatedCluster, texts: unknown, names: Names): Names {
  const words = wordsIn(texts).filter((word) => !Object.hasOwn(names, word));
  const generated = words.length === 0 ? [] : generatedNames(cluster);
  const stale = words.filter((word) => {
    const siblings = generated.filter(({ name }) => name === word.slice(0, -5));
    return siblings.length > 0 && !siblings.some(({ suffix }) => word.endsWith(suffix));
  });
  if (stale.length === 0) return names;
  const old = new OldNames(createCluster(cluster.options), stale);
  for (const [word, now] of Object.entries(names)) if (word.includes('-')) old.found.set(word, String(now));
  old.translate(cluster, stale);
  return { ...names, ...Object.fromEntries(old.found) };
}
