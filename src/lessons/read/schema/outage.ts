/** An outage that the reader causes, and then tries to prevent. */
import { steps } from '../../../runs/schema/actions.ts';
import { conditions } from '../../../runs/schema/conditions.ts';
import { fields, list, type Schema, sentence, text, whole } from '../../../runs/schema/forms.ts';

const SOURCE = fields(
  'The public post-mortem that it is modelled on.',
  {
    title: text('Its title.'),
    by: text('Who has published it, and in which year.'),
    url: { ...text('Its address.'), pattern: '^https?://\\S+$', examples: ['https://example.com/post-mortem'] },
  },
  ...['title', 'by', 'url'],
);

const LINK = fields(
  'A link of the chain.',
  {
    text: sentence('What has happened.', 140),
    when: conditions('It is shown once this has held for two seconds. It counts from the trigger.'),
  },
  ...['text', 'when'],
);

const FIX = fields(
  'Something that the reader can try before the trigger.',
  {
    label: sentence('Its name in the list.', 80),
    do: steps('Its actions, one after the other.'),
    works: { type: 'boolean', description: 'Whether it prevents the last link of the chain, while "also" holds.' },
    text: sentence('Why it works, or why it does not.'),
    shows: conditions('What holds at the end of its run, if "text" is true.'),
  },
  ...['label', 'do', 'works', 'text'],
);

export const OUTAGE: Schema = fields(
  'The actions in "do" set off an outage. The reader watches its causes, rewinds, and tries a fix.',
  {
    source: SOURCE,
    simplified: sentence('How the model differs from what happened.', 600),
    seconds: whole('How long a run lasts after the trigger.', 10, 580),
    users: text('The name of the users whose requests are charted, if not all.'),
    chain: list('The causes in their order. The last link is the harm.', LINK, 2, 6),
    also: conditions('What has to hold at the end of a run for a fix to count.'),
    unmet: sentence('Shown if the harm is prevented, but "also" does not hold.'),
    fixes: list('At least one of them works.', FIX, 1, 5),
  },
  ...['source', 'simplified', 'seconds', 'chain', 'fixes'],
);
