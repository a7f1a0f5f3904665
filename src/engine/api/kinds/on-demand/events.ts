import type { Event, EventsEvent } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { type Errors, invalid, required } from '../../validation/field.ts';
import { event } from '../event.ts';
import { selectable } from '../fields.ts';
import type { Behaviour } from '../kind.ts';
import { immutable } from './checks.ts';

/** The fields that have another name in the core group. Source: pkg/apis/events/v1/conversion.go */
const IN_CORE: Readonly<Record<string, string>> = {
  regarding: 'involvedObject',
  note: 'message',
  reportingController: 'reportingComponent',
  deprecatedSource: 'source',
  deprecatedCount: 'count',
  deprecatedFirstTimestamp: 'firstTimestamp',
  deprecatedLastTimestamp: 'lastTimestamp',
};
const FROM_CORE = Object.fromEntries(Object.entries(IN_CORE).map(([own, core]) => [core, own]));

function renamed(object: object, names: typeof IN_CORE, apiVersion: string): unknown {
  const fields = Object.entries(object).filter(([, value]) => value !== '');
  return { ...Object.fromEntries(fields.map(([name, value]) => [names[name] ?? name, value])), apiVersion };
}

const UNSET = { firstTimestamp: null, lastTimestamp: null, reportingComponent: '', reportingInstance: '' };
const toStored = (served: EventsEvent): Event => ({ ...UNSET, ...(renamed(served, IN_CORE, 'v1') as object) }) as never;
const toServed = (stored: KubernetesObject): EventsEvent =>
  renamed(stored, FROM_CORE, 'events.k8s.io/v1') as EventsEvent;

/** `events.k8s.io/v1`: the same objects as in the core group, under stricter rules. */
export const eventsV1: Behaviour<EventsEvent> = {
  conversion: { toServed, toStored, storedField: (field) => field.replace(/^\w+/, (name) => IN_CORE[name] ?? name) },
  fields: selectable(
    ...'kind namespace name uid apiVersion resourceVersion fieldPath'.split(' ').map((name) => `regarding.${name}`),
    ...['reason', 'reportingController', 'type'],
  ),
  checks: {
    create: (errors, served) => validateNew(errors, toStored(served)),
    update: (errors, served, old) => validateChange(errors, toStored(served), toStored(old)),
  },
  columns: { names: event.columns.names, cells: (served, now) => event.columns.cells(toStored(served), now) },
};

/** Source: pkg/apis/core/validation/events.go */
function validateNew(errors: Errors, given: Event): void {
  validateShared(errors, given);
  if (!given.eventTime) required(errors, 'eventTime');
  if (given.type !== 'Normal' && given.type !== 'Warning')
    invalid(errors, 'type', '', `has invalid value: ${given.type ?? ''}`);
  const { firstTimestamp, lastTimestamp, count, source } = given;
  const deprecated = { firstTimestamp, lastTimestamp, count, source: source?.component || source?.host };
  for (const [field, value] of Object.entries(deprecated)) if (value) invalid(errors, field, '', 'needs to be unset');
}

const FIXED =
  'involvedObject reason message source firstTimestamp lastTimestamp count type eventTime action related reportingComponent reportingInstance';

function validateChange(errors: Errors, given: Event, old: Event): void {
  validateShared(errors, given);
  for (const field of FIXED.split(' ') as (keyof Event)[])
    immutable(errors, ownName(field), given[field] ?? null, old[field] ?? null);
}

const ownName = (field: string): string => field.replace('reportingComponent', 'reportingController');

function validateShared(errors: Errors, given: Event): void {
  const found: Errors = [];
  event.checks.create?.(found, given);
  errors.push(...found.map((error) => ({ ...error, field: ownName(error.field) })));
  const { series } = given;
  if (series && (series.count ?? 0) < 2) invalid(errors, 'series.count', '', 'should be at least 2');
  if (series && !series.lastObservedTime) required(errors, 'series.lastObservedTime');
}
