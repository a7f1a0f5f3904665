import type { Job } from '../../../../model/api/generated/types.ts';

export const UID_LABEL = 'batch.kubernetes.io/controller-uid';

/** The labels that the server gives to a Job's template. */
export function generatedLabels({ metadata: { name = '', uid = '' } }: Job): Record<string, string> {
  return { 'controller-uid': uid, 'job-name': name, [UID_LABEL]: uid, 'batch.kubernetes.io/job-name': name };
}
