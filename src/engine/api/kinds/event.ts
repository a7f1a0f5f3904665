import type { Event } from '../../../model/api/generated/types.ts';
import { checkPathSegment, checkQualifiedName, checkSubdomain } from '../../../model/api/names.ts';
import { utf8Length } from '../base64.ts';
import { complain, type Errors, invalid, required } from '../validation/field.ts';
import { age } from './age.ts';
import type { Cell } from './columns.ts';
import { selectable } from './fields.ts';
import { kind } from './kind.ts';

export const event = kind<Event>('v1', 'Event', {
  shortNames: ['ev'],
  checkName: checkPathSegment,
  isCreatedByPut: true,
  isUncollected: true,
  isTransient: true,
  leavesMetadata: true,
  checks: { create: validate },
  columns: {
    names: 'Last Seen,Type,Reason,Object,Subobject*,Source*,Message,First Seen*,Count*,Name*',
    cells,
  },
  fields: {
    ...selectable(
      'involvedObject.kind',
      'involvedObject.namespace',
      'involvedObject.name',
      'involvedObject.uid',
      'involvedObject.apiVersion',
      'involvedObject.resourceVersion',
      'involvedObject.fieldPath',
      'reason',
      'reportingComponent',
      'type',
    ),
    source: ({ source, reportingComponent }) => source?.component || reportingComponent,
  },
});

const MAX_WORD = 128;
const MAX_MESSAGE = 1024;

/**
 * An event with a time of its own is a new one, and has to say more.
 * Source: pkg/apis/core/validation/events.go (legacyValidateEvent)
 */
function validate(errors: Errors, event: Event): void {
  const { namespace = '' } = event.metadata;
  const isNew = Boolean(event.eventTime);
  const involved = event.involvedObject.namespace ?? '';
  const isOutside =
    involved === ''
      ? namespace !== 'default' && !(isNew && namespace === 'kube-system')
      : !isNew && involved !== namespace;
  if (isOutside) invalid(errors, 'involvedObject.namespace', involved, 'does not match event.namespace');
  if (isNew) {
    const { reportingComponent = '' } = event;
    if (reportingComponent === '') required(errors, 'reportingComponent');
    complain(errors, 'reportingComponent', reportingComponent, checkQualifiedName(reportingComponent));
    for (const field of ['reportingInstance', 'action', 'reason'] as const) {
      if (!event[field]) required(errors, field);
      atMost(errors, field, event[field], MAX_WORD);
    }
    atMost(errors, 'message', event.message, MAX_MESSAGE);
  }
  complain(errors, 'namespace', namespace, checkSubdomain(namespace));
}

function atMost(errors: Errors, field: string, text: string | undefined, limit: number): void {
  if (utf8Length(text ?? '') > limit) invalid(errors, field, '', `can have at most ${limit} characters`);
}

function cells(event: Event, now: number): Cell[] {
  const first = age(event.firstTimestamp ?? event.eventTime, now);
  const last = event.series?.lastObservedTime ?? event.lastTimestamp;
  const { kind = '', name, fieldPath = '' } = event.involvedObject;
  return [
    last === undefined || last === null ? first : age(last, now),
    event.type ?? '',
    event.reason ?? '',
    name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase(),
    fieldPath,
    [event.source?.component || event.reportingComponent, event.source?.host || event.reportingInstance]
      .filter(Boolean)
      .join(', '),
    (event.message ?? '').trim(),
    first,
    event.series?.count ?? (event.count || 1),
    event.metadata.name,
  ];
}
