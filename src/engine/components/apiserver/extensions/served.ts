import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import { groupOf } from '../../../../model/api/object.ts';
import { compareVersions } from '../../../api/kinds/custom/resources.ts';
import { isServedBy, kindAt, kinds, kindsServedBy } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { part } from '../../../kernel/parts.ts';
import type { ApiServerState } from '../state.ts';

export const DEFINITIONS = kinds.customresourcedefinitions.storage;

/** The CustomResourceDefinitions that this server knows of. */
export function definitionsOf({ objects }: ApiServerState): CustomResourceDefinition[] {
  return objects.by('collection', DEFINITIONS) as CustomResourceDefinition[];
}

/** The kind behind a path: a built-in one, or one of a definition. */
export function servedAt({ objects, config }: ApiServerState, apiVersion: string, plural: string): Kind | undefined {
  const builtIn = kindAt(apiVersion, plural);
  if (builtIn && isServedBy(config.version, builtIn)) return builtIn;
  const definition = objects.get(`${DEFINITIONS}${plural}.${groupOf(apiVersion)}`) as
    | CustomResourceDefinition
    | undefined;
  return (
    definition &&
    part('custom-resources')
      .kindsOfDefinition(definition)
      .find((kind) => kind.apiVersion === apiVersion)
  );
}

/** All kinds that this server serves now, in the order of discovery. */
export function servedKinds(state: ApiServerState): Kind[] {
  const custom = definitionsOf(state).flatMap((one) => part('custom-resources').kindsOfDefinition(one));
  const byName = (a: string, b: string): number => Number(a > b) - Number(a < b);
  custom.sort(
    (a, b) => byName(a.group, b.group) || compareVersions(a.version, b.version) || byName(a.plural, b.plural),
  );
  return [...kindsServedBy(state.config.version), ...custom];
}
