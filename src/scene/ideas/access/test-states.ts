import type { Reader, States } from '../testing/reader.ts';

/** The terminal's answer is the API server's own, so it checks the picture. */
function tried(reader: Reader, cell: RegExp, answer: 'yes' | 'no'): Reader {
  const { text: output } = reader.press(cell).wait(1_000).cluster.terminal('1');
  if (!new RegExp(`\\n${answer}\\r?\\n`).test(output)) throw new Error(`kubectl did not answer ${answer}: ${output}`);
  return reader;
}

export const STATES: States = {
  'an account that may only read': (reader) => reader.example().until(/Role reader.*may do what is ticked/),
  'a request is forbidden': (reader) =>
    tried(reader.example(), /pods\/delete/, 'no').until(/Forbidden: nothing grants it in this namespace/),
  'it is granted, and two Roles add up': (reader) =>
    reader
      .example()
      .press(/pods\/delete/)
      .press('grant')
      .until(/Allowed: delete-pods grants it/),
  'another namespace': (reader) =>
    tried(reader.example('two').press('namespace'), /pods\/get/, 'no').until(/Forbidden.*only in its own namespace/),
  'a ClusterRole through a RoleBinding': (reader) =>
    tried(reader.example('local').press('namespace'), /pods\/list/, 'no').until(/ClusterRole reader via RoleBinding/),
  'a ClusterRole through a ClusterRoleBinding': (reader) =>
    tried(reader.example('global').press('namespace'), /pods\/list/, 'yes').until(/in all namespaces.*Allowed: reader/),
  'who may do this': (reader) =>
    reader
      .example('two')
      .press('mode/all')
      .until(/^(?!.*system:).*Who may use pods.*support/),
  'the built-in accounts': (reader) =>
    reader
      .example('two')
      .press('mode/all')
      .press('built-in')
      .until(/support.*system:/),
};
