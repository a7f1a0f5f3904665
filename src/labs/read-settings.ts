/** Reads a lab's settings, with the checks and the messages of a lesson. */

import { CLUSTER } from '../runs/schema/actions.ts';
import { conditions } from '../runs/schema/conditions.ts';
import { either, fields, list, map, type Schema, sentence, text, whole } from '../runs/schema/forms.ts';
import { type Mistake, readAgainst } from '../runs/schema/read.ts';
import type { LabSettings } from './settings.ts';

const commands = (description: string): Schema => list(description, text('A command, or several lines of them.'));

const PATH: Schema = {
  type: 'string',
  // It stays below the settings' folder, and names a file.
  pattern: '^(?!/|.*//|(.*/)?\\.\\.?(/|$)).*[^/]$',
  examples: ['the path of a file, such as manifests/web.yaml', 'a folder with a list of its files'],
};

const TASK = fields(
  'Something that the reader does.',
  {
    text: sentence('What to do.'),
    until: conditions('The task is done once this holds.'),
    solution: commands('Commands that do the task. The check plays them after the page, and readers never see them.'),
  },
  'text',
  'until',
);

const PAGE = fields('A page.', {
  directory: text('The terminal changes to this folder of the home directory when the reader comes to the page.'),
  catchUp: commands('What a reader who begins here has missed since the page that is listed before it.'),
  tasks: list('They stand above the terminal, and tick themselves off.', TASK, 1, 12),
});

export const LAB_SCHEMA: Schema = fields(
  'The settings of a lab.',
  {
    lab: whole('The version of this format, which is 1.', 1, 1),
    cluster: CLUSTER,
    files: list(
      'Files of the site that are copied into the home directory.',
      either('A file, or a folder.', PATH, map('A folder.', list('Its files.', PATH))),
    ),
    besidePages: { type: 'boolean', description: 'True: each page begins in the folder of the files beside it.' },
    setup: commands('They are typed when a reader begins, at any page.'),
    pages: map('Pages by their paths, in the order of the workshop.', PAGE),
  },
  'lab',
);

export type ReadSettings = { readonly value: LabSettings } | { readonly mistakes: readonly Mistake[] };

export const readSettings = (source: string): ReadSettings =>
  readAgainst<LabSettings>(source, LAB_SCHEMA, 'the settings');
