import type { Job, JobSpec } from '../../../../model/api/generated/types.ts';
import { jobStatusWord } from '../../jobs.ts';
import { fill, mapField, mapShared, put } from '../../share.ts';
import { timeOf } from '../../time.ts';
import { age } from '../age.ts';
import { countOf, created } from '../columns.ts';
import { kind, subresource } from '../kind.ts';
import { laterChecks } from '../later-checks.ts';
import { defaultPodTemplate } from '../pod/defaults.ts';
import { WIDE, wideCells, workloadWarnings } from '../workload.ts';
import { generatedLabels, UID_LABEL } from './labels.ts';

export const job = kind<Job>('batch/v1', 'Job', {
  categories: ['all'],
  subresources: [subresource('status', 'Job')],
  isSeldom: true,
  orphansByDefault: {
    warning:
      'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
  },
  defaults: fillIn,
  hasGeneration: true,
  templateOf: ({ spec }) => spec.template,
  finish: (one, old) => (old === undefined && !one.spec.manualSelector ? withSelector(one) : one),
  checks: {
    create: (errors, one) => laterChecks().validateJob(errors, one),
    update: (errors, one, old) => laterChecks().validateJobUpdate(errors, one, old),
    status: (errors, one, old) => laterChecks().validateJobStatus(errors, one, old),
  },
  warnings: workloadWarnings,
  fields: { 'status.successful': ({ status }) => status?.succeeded ?? 0 },
  columns: {
    names: `Name,Status,Completions,Duration,Age,${WIDE}`,
    cells(one, now) {
      const { completions, parallelism = 1 } = one.spec;
      const { succeeded = 0, startTime, completionTime } = one.status ?? {};
      return [
        one.metadata.name,
        jobStatusWord(one),
        `${succeeded}/${completions ?? (parallelism > 1 ? `1 of ${parallelism}` : 1)}`,
        startTime === undefined ? '' : age(startTime, timeOf(completionTime) ?? now),
        created(one, now),
        ...wideCells(one),
      ];
    },
  },
});

/** Source: pkg/apis/batch/v1/defaults.go (SetDefaults_Job) */
function fillIn(one: Job): Job {
  const spec = fill(one.spec, {
    completions: one.spec.parallelism === undefined ? 1 : undefined,
    parallelism: 1,
    backoffLimit: one.spec.backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: one.spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
    manualSelector: false,
  });
  const metadata = fill(one.metadata, { labels: spec.template.metadata?.labels });
  return put(put(one, 'metadata', metadata), 'spec', defaultJobParts(spec));
}

/** The defaults that a Job gets in a CronJob's template too. */
export function defaultJobParts(spec: JobSpec): JobSpec {
  return mapField(mapField(spec, 'template', defaultPodTemplate), 'podFailurePolicy', (policy) =>
    mapField(policy, 'rules', (rules) =>
      mapShared(rules, (rule) =>
        mapField(rule, 'onPodConditions', (patterns) =>
          mapShared(patterns, (pattern) => put(pattern, 'status', pattern.status || 'True')),
        ),
      ),
    ),
  );
}

/** Its uid tells its pods from all others. Source: pkg/registry/batch/job/strategy.go (generateSelector) */
function withSelector(one: Job): Job {
  const { metadata, spec } = one;
  const given = spec.template.metadata?.labels;
  const labels = { ...generatedLabels(one), ...given };
  const selector = {
    ...spec.selector,
    matchLabels: { [UID_LABEL]: metadata.uid ?? '', ...spec.selector?.matchLabels },
  };
  const template = { ...spec.template, metadata: { ...spec.template.metadata, labels } };
  // A Job without labels of its own shares the very map of its template.
  const isShared = countOf(metadata.labels) === 0 || metadata.labels === given;
  return { ...one, metadata: isShared ? { ...metadata, labels } : metadata, spec: { ...spec, selector, template } };
}
