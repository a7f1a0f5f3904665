import type { Event } from '../../../model/api/generated/types.ts';
import { joined } from '../share.ts';
import { toRFC3339, toRFC3339Micro } from '../time.ts';

/** What an event is about. */
export interface Involved {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly fieldPath?: string;
}

/** What an Event is made from. The backlog of a busy cluster keeps only this, until somebody reads the Event. */
export interface Occurrence {
  readonly about: Involved;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
  readonly source: { readonly component: string; readonly host?: string };
  readonly wallNow: number;
  /** How many Events the recorder has made before. */
  readonly made: number;
  /** Only an Event of the events.k8s.io API has these. */
  readonly action: string | undefined;
  readonly related: Involved | undefined;
}

/** Events of cluster-scoped objects live in the default namespace. */
export const namespaceOfEvent = (about: Involved): string => about.namespace ?? 'default';

/** Upstream appends the time in nanoseconds, in hex; the count of Events stands for the digits below a microsecond. */
export function eventName({ about, wallNow, made }: Occurrence): string {
  const micros = (0x18000000000000 + Math.round(wallNow * 1000)).toString(16);
  return joined(about.name, '.', micros, (made & 0xfff).toString(16).padStart(3, '0'));
}

const NO_SOURCE = {};

/** The Event of an occurrence. A repeated one has the name and the first time of the earlier one. */
export function eventOf(
  occurrence: Occurrence,
  name = eventName(occurrence),
  count = 1,
  firstTimestamp = toRFC3339(occurrence.wallNow),
): Event {
  const { about, type, reason, message, source, wallNow, action, related } = occurrence;
  const details =
    action === undefined
      ? { source, firstTimestamp, lastTimestamp: toRFC3339(wallNow), count, type, eventTime: null }
      : {
          source: NO_SOURCE,
          firstTimestamp: null,
          lastTimestamp: null,
          type,
          eventTime: toRFC3339Micro(wallNow),
          action,
        };
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace: namespaceOfEvent(about) },
    involvedObject: about,
    ...(related && { related }),
    reason,
    message,
    ...details,
    reportingComponent: source.component,
    reportingInstance: source.host ?? '',
  } as unknown as Event;
}
