import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { submit } from './create.ts';
import { groupVersion } from './discovery.ts';
import { visitAll, wrong } from './failure.ts';
import { objectsFound } from './found.ts';
import { object as made } from './generate/workloads.ts';
import type { Kubectl } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go */
export function* autoscale(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  const least = flags.number('min') ?? -1;
  const most = flags.number('max') ?? -1;
  if (most < 1) throw wrong(`--max=MAXPODS is required and must be at least 1, max: ${most}`);
  if (most < least) throw wrong(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${most}, min: ${least}`);
  const percent = flags.number('cpu-percent') ?? -1;
  if (percent > 0 && flags.has('cpu')) throw wrong('--cpu-percent and --cpu are mutually exclusive');
  const metrics = [
    ...(percent > 0 ? [metric('cpu', { type: 'Utilization', averageUtilization: percent })] : []),
    ...(flags.has('cpu') ? [metric('cpu', targetOf(flags.text('cpu'), 'm'))] : []),
    ...(flags.has('memory') ? [metric('memory', targetOf(flags.text('memory'), 'Mi'))] : []),
  ];
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const { list, entries } = yield* objectsFound(kubectl);
  yield* visitAll(entries, function* ({ resource, name }) {
    if (!resource.subresources.some(({ subresource }) => subresource === 'scale'))
      throw wrong(
        `cannot autoscale a ${resource.kind}: could not find scale subresource for ${resource.group}/${resource.version}, Resource=${resource.plural} in discovery information`,
      );
    const spec = {
      maxReplicas: most,
      ...(metrics.length > 0 && { metrics }),
      ...(least > 0 && { minReplicas: least }),
      scaleTargetRef: { apiVersion: groupVersion(resource), kind: resource.kind, name },
    };
    const status = { currentMetrics: null, desiredReplicas: 0 };
    const scaler: KubernetesObject = made('autoscaling/v2', 'HorizontalPodAutoscaler', flags.text('name') || name, {
      spec,
      status,
    });
    report(yield* submit(kubectl, scaler, dryRun), 'autoscaled');
  });
  if (list.length === 0) throw wrong('no objects passed to autoscale');
  return 0;
}

const metric = (name: string, target: object): object => ({ type: 'Resource', resource: { name, target } });

/** `70%`, `500m`, or a number in the usual unit. */
function targetOf(text: string, unit: string): object {
  const percent = /^(\d+)%$/.exec(text)?.[1];
  if (percent !== undefined) return { type: 'Utilization', averageUtilization: Number(percent) };
  return { type: 'AverageValue', averageValue: /^[\d.]+$/.test(text) ? `${text}${unit}` : text };
}
