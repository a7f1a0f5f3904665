import type { KubernetesObject } from '../../../../model/api/object.ts';
import { NO_TIME, timeOf } from '../../../api/time.ts';
import type { Run } from '../../laptop/program.ts';
import { Failure } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';
import { at, numberAt } from './at.ts';
import type { DescribeWriter } from './sheet.ts';

/** Events about an object, as `describe` ends with them. */
export function* describeEvents(kubectl: Kubectl, sheet: DescribeWriter, object: KubernetesObject): Run<void> {
  const { name, namespace, uid, annotations } = object.metadata;
  // A kubelet calls its node by the name, and a static pod by the hash of its file.
  const uids = object.kind === 'Node' ? [uid, name] : [annotations?.['kubernetes.io/config.mirror'] ?? uid];
  const fieldSelector = [
    `involvedObject.name=${name}`,
    `involvedObject.namespace=${namespace ?? ''}`,
    `involvedObject.kind=${object.kind}`,
  ];
  const path = namespace === undefined ? '/api/v1/events' : `/api/v1/namespaces/${namespace}/events`;
  const wanted = namespace === undefined ? fieldSelector.filter((part) => !part.endsWith('=')) : fieldSelector;
  try {
    const events: KubernetesObject[] = [];
    for (const one of uids) {
      const query = { fieldSelector: `${wanted.join(',')},involvedObject.uid=${one}`, limit: '500' };
      events.push(...(yield* kubectl.get<{ items: readonly KubernetesObject[] }>(path, query)).items);
    }
    writeEvents(sheet, events);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
  }
}

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (DescribeEvents) */
export function writeEvents(sheet: DescribeWriter, events: readonly KubernetesObject[]): void {
  if (events.length === 0) {
    sheet.line(0, 'Events:\t<none>');
    return;
  }
  sheet.flush();
  sheet.line(0, 'Events:');
  sheet.line(1, 'Type\tReason\tAge\tFrom\tMessage');
  sheet.line(1, '----\t------\t----\t----\t-------');
  // Only `lastTimestamp` counts here, so the scheduler's events, which have none, come first.
  for (const event of inOrder(events, ['lastTimestamp'])) {
    const age = howOften(event, (time) => sheet.age(time));
    const path = at(event, 'involvedObject.fieldPath');
    const message = `${path ? `${path}: ` : ''}${(at(event, 'message') ?? '').trim()}`;
    const from = at(event, 'source.component') ?? at(event, 'reportingComponent') ?? '';
    sheet.line(1, `${at(event, 'type')}\t${at(event, 'reason')}\t${age}\t${from}\t${message}`);
  }
}

const TIMES = ['series.lastObservedTime', 'lastTimestamp', 'eventTime'];

/** The last one last, by the first of these fields that each has. */
export function inOrder(events: readonly KubernetesObject[], fields = TIMES): readonly KubernetesObject[] {
  const lastAt = (event: KubernetesObject): number =>
    timeOf(fields.map((field) => at(event, field)).find(Boolean)) ?? NO_TIME;
  return [...events].sort((a, b) => lastAt(a) - lastAt(b));
}

/** `12s`, `4s (x3 over 40s)`. */
export function howOften(event: KubernetesObject, age: (time: string | undefined) => string): string {
  const first = age(at(event, 'eventTime') ?? at(event, 'firstTimestamp'));
  const series = at(event, 'series.count');
  const count = numberAt(event, 'count');
  const often = (last: string | undefined, times: unknown): string => `${age(last)} (x${times} over ${first})`;
  if (series !== undefined) return often(at(event, 'series.lastObservedTime'), series);
  return count > 1 ? often(at(event, 'lastTimestamp'), count) : first;
}
