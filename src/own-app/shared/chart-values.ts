/** Which values of its chart change a workload. An import finds them, and a drill names them in its advice. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { listedIn } from '../../model/apps/calls.ts';
import type { ChartValues } from '../../model/drill/survey.ts';

/** It holds a list such as `replicas=web.replicaCount,storage=db.persistence.enabled`. */
export const CHART_VALUES = 'kube-orrery/chart-values';

/** It holds the NetworkPolicies that the value for `policy` would give a workload, as a JSON array. */
export const CHART_POLICIES = 'kube-orrery/chart-policies';

export const chartValuesOf = (workload: KubernetesObject): ChartValues =>
  Object.fromEntries(listedIn(workload, CHART_VALUES).map((entry) => entry.split('=')));
