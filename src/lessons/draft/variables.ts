/** A lesson that is made of a run refers to generated names by variables, so that it works with any seed. */

import { mapTexts, stringsIn } from '../../model/api/unvalidated.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import { objectOfChoice } from '../../model/runs/run.ts';
import type { Finding, Step } from '../../model/steps/steps.ts';
import type { Stop } from '../format/lesson.ts';

/** For each generated name, how a lesson finds that object with any seed: by its prefix and its order of creation. */
export function findingsOf(choices: SavedChoices = {}): Map<string, Finding> {
  const findings = new Map<string, Finding>();
  for (const [key, suffixes] of Object.entries(choices).filter(([key]) => key.startsWith('name '))) {
    const { kind, namespace, name, node } = objectOfChoice(key);
    for (const [index, suffix] of Object.entries(suffixes))
      findings.set(name + suffix, {
        ...(kind === 'Pod' ? { pods: 'all' } : { objects: kind }),
        ...(namespace && { namespace }),
        ...(node && { node }),
        where: { 'metadata.generateName': name },
        nth: Number(index) + 1,
        take: 'metadata.name',
      });
  }
  return findings;
}

/** Replaces generated names with variables. `known` has the variables of earlier stops, and gets the new ones. */
export function withVariables(
  steps: readonly Step[],
  generated: ReadonlyMap<string, Finding>,
  known: Map<string, string>,
): Pick<Stop, 'let' | 'do'> {
  const findings: Record<string, Finding> = {};
  let written = steps;
  for (const [name, finding] of generated) {
    if (!stringsIn(written).some((text) => text.includes(name))) continue;
    const variable = known.get(name) ?? `${finding.pods === undefined ? 'object' : 'pod'}${known.size + 1}`;
    if (!known.has(name)) findings[variable] = finding;
    known.set(name, variable);
    written = mapTexts(written, (text) => text.replaceAll(name, () => `$${variable}`));
  }
  return { ...(Object.keys(findings).length > 0 && { let: findings }), do: written };
}
