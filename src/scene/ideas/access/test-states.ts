import type { Reader, States } from '../testing/reader.ts';

/** The terminal's answer is the API server's own, so it checks the picture. */
function tried(reader: Reader, cell: RegExp, answer: 'yes' | 'no'): Reader {
  const { text: output } = reader.press(cell).wait(1_000).cluster.terminal('1');
  if (!new RegExp(`\\n${answer}\\r?\\n`).test(output)) throw new Error(`kubectl did not answer ${answer}: ${output}`);
  return reader;
}

export const STATES: States = {
  'a bound Role allows a request': (reader) => tried(reader.example(), /list-pods/, 'yes').until(/Allowed.*grants it/),
  'a Role that is not bound grants nothing': (reader) =>
    tried(reader.example(), /delete-pods/, 'no').until(/Forbidden.*does not cover this.*not bound/),
  'it is bound, and two Roles add up': (reader) =>
    tried(reader.example().press(/bind\/restarter/), /delete-pods/, 'yes').until(/Allowed.*restarter.*grants it/),
  'a binding is deleted': (reader) =>
    tried(reader.example().press(/bind\/reader/), /list-pods/, 'no').until(/Forbidden/),
  'another namespace': (reader) =>
    tried(reader.example('two').press('namespace'), /list-pods/, 'no').until(/Forbidden.*only in its own namespace/),
  'a ClusterRole through a RoleBinding': (reader) =>
    tried(reader.example('local').press('namespace'), /list-pods/, 'no').until(/bound in dev ClusterRole reader/),
  'a ClusterRole through a ClusterRoleBinding': (reader) =>
    tried(reader.example('global').press('namespace'), /list-pods/, 'yes').until(/Allowed.*in all namespaces/),
  'a cell of the table is granted': (reader) =>
    tried(reader.example('two').press('table'), /secrets\/get/, 'no')
      .press('grant')
      .until(/Allowed: get-secrets grants it/),
  'who may do this': (reader) =>
    reader
      .example('two')
      .press('table')
      .press('mode/all')
      .until(/^(?!.*system:).*Who may use pods.*robot/)
      .press('built-in')
      .until(/robot.*system:/),
};
