import type { PodTemplate } from '../../../model/api/generated/types.ts';
import { deepEqual, mapField } from '../share.ts';
import { labelsText } from './columns.ts';
import { kind } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { validatePodTemplate } from './pod/validation.ts';
import { templateWarnings } from './pod/warnings.ts';
import { containerCells } from './workload.ts';

export const podTemplate = kind<PodTemplate>('v1', 'PodTemplate', {
  isSeldom: true,
  isShownWhenDeleted: true,
  defaults: (given) => mapField(given, 'template', defaultPodTemplate),
  hasGeneration: true,
  isNewGeneration: ({ template }, old) => !deepEqual(template, old.template),
  templateOf: ({ template }) => template,
  checks: { create: (errors, { template = {} }) => validatePodTemplate(errors, 'template', template) },
  warnings: ({ metadata, template }, old) =>
    old?.metadata.generation === metadata.generation ? [] : templateWarnings('template', template),
  columns: {
    names: 'Name,Containers,Images,Pod Labels',
    cells: ({ metadata, template }) => [
      metadata.name,
      ...containerCells(template),
      labelsText(template?.metadata?.labels),
    ],
  },
});
