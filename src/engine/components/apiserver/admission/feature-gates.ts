import type { StatefulSet } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual, mapField, put } from '../../../api/share.ts';
import type { Plugin } from './plugin.ts';

/**
 * A StatefulSet's `maxUnavailable` is dropped silently, unless its gate is on.
 * Source: pkg/registry/apps/statefulset/strategy.go (dropStatefulSetDisabledFields)
 */
export const featureGates: Plugin = ({ state, env }, _verb, object, old) => {
  if (object.kind !== 'StatefulSet') return { object };
  const isOn =
    state.config.featureGates?.MaxUnavailableStatefulSet ?? hasFeature(env.version, 'MaxUnavailableStatefulSet');
  // Adding the default to a spec from before an upgrade would count as a new generation.
  if (deepEqual((object as StatefulSet).spec, (old as StatefulSet | undefined)?.spec)) return { object };
  return {
    object: mapField(object as StatefulSet, 'spec', (spec) =>
      mapField(spec, 'updateStrategy', (strategy) =>
        mapField(strategy, 'rollingUpdate', (rolling) =>
          put(rolling, 'maxUnavailable', isOn ? (rolling.maxUnavailable ?? 1) : undefined),
        ),
      ),
    ),
  };
};
