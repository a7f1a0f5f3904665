import type { Pod } from '../../../model/api/generated/types.ts';
import { eventName, type Occurrence } from '../../api/client/event-objects.ts';
import { creatingEvent, involvedOf, pathOfEvents } from '../../api/client/events.ts';
import type { Call } from '../../api/client/messages.ts';
import { patching } from '../../api/client/writes.ts';
import { toRFC3339Micro } from '../../api/time.ts';
import { defineTable, type Table } from '../../kernel/table.ts';

/** An Event that was sent and may be repeated. */
interface Series {
  readonly name: string;
  readonly count: number;
  readonly lastAt: number;
  /** When the API server was last told. */
  readonly toldAt: number;
}

export interface EventRecorder {
  readonly source: Occurrence['source'];
  readonly series: Table<Series>;
  made: number;
}

export interface PodEvent {
  readonly pod: Pod;
  readonly related?: Pod;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly action: string;
  readonly note: string;
}

const newSeriesTable = defineTable<Series>('scheduler/events');

/** A series that was not continued for so long is over: the next event is a new one. */
const SERIES_IDLE_MS = 360_000;
const SERIES_MAX = 4096;
/** A series that goes on is told so often, so that its Event does not expire. */
const REFRESH_MS = 1_800_000;
const NOTE_MAX = 1024;

export function newEventRecorder(controller: string, host: string): EventRecorder {
  const source = Object.freeze({ component: controller, host: `${controller}-${host}` });
  return { source, series: newSeriesTable(), made: 0 };
}

/**
 * The write that tells of an event, if one is due: the first of its kind is created, the second makes it a series, later
 * ones are only counted, and told every half an hour. The note is not compared: a series keeps the note of its first event.
 * Source: staging/src/k8s.io/client-go/tools/events/event_broadcaster.go
 */
export function eventCall(
  recorder: EventRecorder,
  event: PodEvent,
  now: number,
  isDeferred?: (occurrence: Occurrence) => boolean,
): Call | undefined {
  const { pod, type, reason, action } = event;
  const { namespace = 'default', name, uid = '', resourceVersion } = pod.metadata;
  const about = { kind: 'Pod', namespace, name, uid, apiVersion: 'v1', resourceVersion };
  const message = truncated(event.note);
  const related = event.related && involvedOf(event.related);
  const { source, made } = recorder;
  const occurrence = { about, type, reason, message, source, wallNow: now, made, action, related };
  // A pod is bound only once, so nothing has to be remembered if the backlog takes that event.
  const isBinding = reason === 'Scheduled';
  if (isBinding && isDeferred?.(occurrence)) {
    recorder.made++;
    return undefined;
  }
  const key = `${namespace}/${name}/${uid}/${type}/${reason}/${action}`;
  const known = recorder.series.delete(key);
  if (known !== undefined && now - known.lastAt < SERIES_IDLE_MS) {
    const count = known.count + 1;
    const isTold = known.count === 1 || now - known.toldAt >= REFRESH_MS;
    recorder.series.set(key, { ...known, count, lastAt: now, toldAt: isTold ? now : known.toldAt });
    if (!isTold) return undefined;
    return patching(`${pathOfEvents(about)}/${known.name}`, {
      series: { count, lastObservedTime: toRFC3339Micro(now) },
    });
  }
  recorder.made++;
  recorder.series.set(key, { name: eventName(occurrence), count: 1, lastAt: now, toldAt: now });
  if (recorder.series.size > SERIES_MAX) recorder.series.delete(recorder.series.firstKey()!);
  return !isBinding && isDeferred?.(occurrence) ? undefined : creatingEvent(occurrence);
}

function truncated(note: string): string {
  return note.length <= NOTE_MAX ? note : `${note.slice(0, NOTE_MAX - 4)} ...`;
}
