import type { Example } from '../../../kit/scene.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const NAME = { name: 'resize-photos' };

const jobSpec = (script: string, spec: object = {}, restartPolicy = 'Never'): object => ({
  ...spec,
  template: {
    spec: {
      restartPolicy,
      terminationGracePeriodSeconds: 2,
      containers: [
        {
          ...NAME,
          image: 'busybox:1.37',
          command: ['sh', '-c', script],
          volumeMounts: [{ name: 'work', mountPath: '/work' }],
        },
      ],
      volumes: [{ name: 'work', emptyDir: {} }],
    },
  },
});

const job = (spec: object) => apply({ apiVersion: 'batch/v1', kind: 'Job', metadata: NAME, spec });

const cronJob = (seconds: number, spec: object) =>
  apply({
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: NAME,
    spec: { schedule: '* * * * *', jobTemplate: { spec: jobSpec(`sleep ${seconds}`) }, ...spec },
  });

/** It fails twice. The pod's volume outlives the container, and counts the attempts. */
const THIRD_TIME = 'echo >> /work/attempts; sleep 8; [ "$(wc -l < /work/attempts)" -ge 3 ]';

const example = (name: keyof typeof TEXT.examples, ...steps: Example['steps']): Example => ({
  name,
  title: TEXT.examples[name],
  steps,
  cluster: { workers: 1 },
});

export const EXAMPLES: readonly Example[] = [
  example(
    'tasks',
    job(jobSpec('sleep 20', { suspend: true, completions: 4, completionMode: 'Indexed', backoffLimit: 2 })),
    { waitMs: 2_000 },
  ),
  example('cron', cronJob(42, { concurrencyPolicy: 'Forbid' }), { waitMs: 115_000 }),
  example('skipped', cronJob(80, { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 10 }), { waitMs: 195_000 }),
  example('limit', job(jobSpec('sleep 8; exit 1', { backoffLimit: 3 })), { waitMs: 65_000 }),
  example('inPlace', job(jobSpec(THIRD_TIME, {}, 'OnFailure')), { waitMs: 20_000 }),
];
