import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { goJson } from '../../api/go-json.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { deepEqual, without } from '../../api/share.ts';
import { parseYaml } from '../../api/yaml.ts';
import { type Run, random, readFile, runCommand, writeFile } from '../laptop/program.ts';
import { type Failure, wrong } from './failure.ts';
import { readObjects } from './files.ts';
import { type Found, objectsFound, pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { nameOf } from './print/printer.ts';
import { patchBetween } from './set.ts';
import { writeQuery } from './writing.ts';

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

/** What came of one attempt: messages for the top of the file when it has to be opened again. */
interface Attempt {
  readonly reasons: readonly string[];
  readonly code?: number;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go */
export function* edit(kubectl: Kubectl): Run {
  const { list, failure } = yield* objectsFound(kubectl);
  if (failure !== undefined) throw failure;
  if (list.length === 0) throw wrong('edit cancelled, no objects found');
  const isJson = kubectl.flags.text('output') === 'json';
  const original = isJson ? `${goJson(shownOf(list), 4)}\n` : goYaml(shownOf(list));
  let text = isJson ? original : HEADER + original;
  for (let before: string | undefined; ; ) {
    const { edited, file } = yield* openEditor(kubectl, text);
    if (before !== undefined && withoutRemarks(before) === withoutRemarks(edited))
      throw kept(kubectl, file, 'Edit cancelled, no valid changes were saved.');
    if (withoutRemarks(edited) === withoutRemarks(original)) {
      kubectl.err('Edit cancelled, no changes made.\n');
      return 0;
    }
    if (withoutRemarks(edited).trim() === '') {
      kubectl.err('Edit cancelled, saved file was empty.\n');
      return 0;
    }
    const { reasons, code } = yield* save(kubectl, list, edited, file);
    if (code !== undefined) return code;
    before = edited;
    text = HEADER + reasons.map(remark).join('') + withoutRemarks(edited);
  }
}

/** One round in the editor; undefined when the file was left empty. */
export function* editedCopy(kubectl: Kubectl, object: KubernetesObject): Run<KubernetesObject | undefined> {
  const { edited, file } = yield* openEditor(kubectl, HEADER + goYaml(object));
  const [copy] = readObjects(edited, file);
  if (copy === undefined) kubectl.err('Edit cancelled, saved file was empty.\n');
  return copy && { ...copy, metadata: { ...copy.metadata } };
}

function shownOf(list: readonly Found[]): unknown {
  const objects = list.map(({ object }) => ({ ...object, metadata: without(object.metadata, 'managedFields') }));
  return objects.length === 1 ? objects[0] : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} };
}

const remark = (reason: string): string => `${reason.replace(/^/gm, '# ')}\n#\n`;
const withoutRemarks = (text: string): string => text.replace(/^[ \t]*#.*\n?/gm, '');

function kept(kubectl: Kubectl, file: string, message: string): Failure {
  kubectl.err(`A copy of your changes has been stored to ${JSON.stringify(file)}\n`);
  return wrong(message);
}

/** Lets somebody, or the program that a variable names, change a text. */
function* openEditor({ invocation }: Kubectl, text: string): Run<{ edited: string; file: string }> {
  const file = `/tmp/kubectl-edit-${Math.floor((yield* random()) * 2 ** 32)}.yaml`;
  yield* writeFile(file, text);
  const program = invocation.env.KUBE_EDITOR || invocation.env.EDITOR || 'vi';
  const { code, out } = yield* runCommand(`${program} ${file}`);
  if (code === 127) throw wrong(`unable to launch the editor ${JSON.stringify(program)}`);
  if (code !== 0) throw wrong(`there was a problem with the editor ${JSON.stringify(program)}`);
  invocation.out(out);
  return { edited: (yield* readFile(file)) ?? '', file };
}

function* save(kubectl: Kubectl, list: readonly Found[], text: string, file: string): Run<Attempt> {
  const { documents, error } = parseYaml(text);
  if (error !== undefined) return { reasons: [`The edited file had a syntax error: ${error.message}`] };
  const [whole] = documents.map(({ value }) => value as KubernetesObject & { items?: readonly KubernetesObject[] });
  const report = (object: KubernetesObject, done: string): void => kubectl.out(`${nameOf(object)} ${done}\n`);
  const reasons: string[] = [];
  let code = 0;
  for (const object of whole?.items ?? [whole as KubernetesObject]) {
    const found = list.find((one) => one.object.metadata.uid === object.metadata?.uid);
    if (found === undefined) throw kept(kubectl, file, `no original object found for ${object.metadata?.name}`);
    const { managedFields } = found.object.metadata;
    const after = { ...object, metadata: { ...object.metadata, managedFields } };
    if (deepEqual(after, found.object)) {
      report(found.object, 'skipped');
      continue;
    }
    const { apiVersion, kind, metadata } = found.object;
    if (object.apiVersion !== apiVersion || object.kind !== kind || object.metadata.name !== metadata.name)
      throw kept(kubectl, file, 'At least one of apiVersion, kind and name was changed');
    const contentType = `application/${kindOf(object) ? 'strategic-' : ''}merge-patch+json`;
    const body = patchBetween(found, after) ?? {};
    if (kubectl.flags.isOn('output-patch')) kubectl.out(`Patch: ${JSON.stringify(body)}\n`);
    const subresource = kubectl.flags.text('subresource');
    const path = pathOf(found) + (subresource && `/${subresource}`);
    const query = writeQuery(kubectl, 'none');
    const answer = yield* kubectl.ask({ method: 'PATCH', path, contentType, query, body });
    if (answer.status < 400) {
      report(answer.body as KubernetesObject, 'edited');
      continue;
    }
    const { reason, message = '', details } = statusOf(answer);
    const { plural, group } = found.resource;
    const name = `${plural}${group && `.${group}`} ${JSON.stringify(found.name)}`;
    if (reason === 'Invalid') {
      kubectl.err(`error: ${name} is invalid\n`);
      const causes = (details?.causes ?? []).map((cause) => `\n* ${cause.field ?? ''}: ${cause.message}`);
      reasons.push(`${name} was not valid${causes.length > 0 ? ':' : ''}${causes.join('')}`);
    } else if (reason === 'NotFound') {
      kubectl.err(`error: ${name} could not be found on the server\n`);
      kubectl.err(`The edits you made on deleted resources have been saved to ${JSON.stringify(file)}\n`);
      code = 1;
    } else {
      kubectl.err(`error: ${name} could not be patched: ${message}\n`);
      kubectl.err(`You can run \`kubectl replace -f ${file}\` to try this update again.\n`);
      code = 1;
    }
  }
  return reasons.length === 0 || code !== 0 ? { reasons, code } : { reasons };
}
