import type { Reader, States } from '../reader.ts';

/** The terminal's answer is the API server's own, so it checks the picture. */
function tried(reader: Reader, cell: RegExp, answer: 'yes' | 'no'): Reader {
  const { text: output } = reader.press(cell).wait(1_000).cluster.terminal('1');
  if (!new RegExp(`\\n${answer}\\r?\\n`).test(output)) throw new Error(`kubectl did not answer ${answer}: ${output}`);
  return reader;
}

function sent(reader: Reader, request: string, answer: RegExp): Reader {
  const { text: output } = reader.press(`request/${request}`).wait(1_000).cluster.terminal('1');
  if (!answer.test(output)) throw new Error(`kubectl did not answer ${answer}: ${output}`);
  return reader;
}

export const STATES: States = {
  'nothing is sent yet': (reader) => reader.example().until(/checks every request/),
  'the check comes before the verdict': (reader) =>
    reader
      .example()
      .playing()
      .press('request/list-pods')
      .wait(1_200)
      .until(/Does a Role allow it.*allows this/, { withinMs: 0 }),
  'a bound Role allows a request': (reader) =>
    sent(reader.example(), 'list-pods', /Running/).until(/2 pods listed.*Allowed.*allows this/),
  'a Role that is not bound grants nothing': (reader) =>
    sent(reader.example(), 'delete-pods', /Forbidden/).until(/Forbidden.*does not cover this.*was not given/),
  'it is bound, and a pod is deleted': (reader) =>
    sent(reader.example().press(/bind\/restarter/), 'delete-pods', /deleted/).until(
      /deleted, replaced.*Allowed.*restarter.*allows this/,
    ),
  'a binding is deleted': (reader) =>
    sent(reader.example().press(/bind\/reader/), 'list-pods', /Forbidden/).until(/Forbidden/),
  'another namespace': (reader) =>
    sent(reader.example('two'), 'elsewhere', /Forbidden/).until(/Forbidden.*only in its own namespace/),
  'a ClusterRole through a RoleBinding': (reader) =>
    sent(reader.example('local'), 'elsewhere', /Forbidden/).until(/given in dev ClusterRole reader/),
  'a ClusterRole through a ClusterRoleBinding': (reader) =>
    sent(reader.example('global'), 'elsewhere', /Running/).until(/Allowed.*in all namespaces/),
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
