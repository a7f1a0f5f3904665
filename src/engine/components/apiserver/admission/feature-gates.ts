import type { StatefulSet } from '../../../../model/api/generated/types.ts';
import { mapField, put } from '../../../api/share.ts';
import type { Plugin } from './plugin.ts';

/**
 * In v1.35.6 a StatefulSet's `maxUnavailable` is dropped without a word, unless its gate is on.
 * Source: pkg/registry/apps/statefulset/strategy.go (dropStatefulSetDisabledFields)
 */
export const featureGates: Plugin = ({ state }, _verb, object) => {
  if (object.kind !== 'StatefulSet') return { object };
  const isOn = state.config.featureGates?.MaxUnavailableStatefulSet === true;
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
