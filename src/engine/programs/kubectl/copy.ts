import type { Pod } from '../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../api/base64.ts';
import { absolute } from '../laptop/paths.ts';
import { listDirectory, next, open, type Run, readFile, type } from '../laptop/program.ts';
import { Failure, wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { containerOf, ended } from './sessions.ts';

/** Runs a script in the container, and gives what it printed; `$0` is the path. */
type Remote = (script: string, path: string, stdin?: string) => Run<string>;

const lastPart = (path: string): string => path.replace(/\/+$/, '').replace(/.*\//, '');

/** Copies by commands in the container, file by file. Source: staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go */
export function* copy(kubectl: Kubectl): Run {
  const { args } = kubectl;
  if (args.length !== 2) throw wrong('source and destination are required');
  const [from, to] = args.map((arg) => /^(?:([^/:]+)\/)?([^/:]+):(.*)$/.exec(arg));
  if (from && to) throw wrong('one of src or dest must be a local file specification');
  const [, own, name, path = ''] = from ?? to ?? [];
  if (name === undefined) throw wrong('one of src or dest must be a remote file specification');
  if (path === '') throw wrong('filepath can not be empty');
  const remote = yield* remoteAt(kubectl, `/api/v1/namespaces/${own ?? (yield* kubectl.namespace())}/pods/${name}`);
  if (from) yield* fetchFiles(kubectl, remote, path, args[1] as string);
  else {
    const isFolder = (yield* remote('if [ -d "$0" ] 2>/dev/null; then echo yes; fi', path)) !== '';
    yield* sendFiles(kubectl, remote, args[0] as string, isFolder ? `${path}/${lastPart(args[0] as string)}` : path);
  }
  return 0;
}

function* remoteAt(kubectl: Kubectl, pod: string): Run<Remote> {
  const query = { container: containerOf(kubectl, yield* kubectl.get<Pod>(pod)).container.name, stdout: 'true' };
  return function* (script, path, stdin) {
    const body = { command: ['sh', '-c', script, path], ...(stdin !== undefined && { stdin }) };
    yield* type(yield* open({ method: 'POST', path: `${pod}/exec`, query, body }, yield* kubectl.reach()), {});
    let text = '';
    let happening = yield* next();
    for (; happening.type !== 'end'; happening = yield* next()) if (happening.type === 'data') text += happening.text;
    try {
      ended(happening.answer);
      return text;
    } catch (error) {
      throw error instanceof Failure ? new Failure(text + error.message, error.code) : error;
    }
  };
}

function* sendFiles(kubectl: Kubectl, remote: Remote, from: string, to: string): Run<void> {
  const path = absolute(kubectl.invocation, from);
  const text = yield* readFile(path);
  const names = yield* listDirectory(path);
  if (text === undefined && names === undefined) throw wrong(`${from} doesn't exist in local filesystem`);
  yield* remote(text === undefined ? 'mkdir -p "$0"' : 'cat > "$0"', to, text);
  for (const name of names ?? []) yield* sendFiles(kubectl, remote, `${from}/${name}`, `${to}/${name}`);
}

function* fetchFiles(kubectl: Kubectl, remote: Remote, from: string, to: string): Run<void> {
  const { invocation } = kubectl;
  const root = from.replace(/(.)\/+$/, '$1');
  if (from.startsWith('/')) kubectl.out("tar: Removing leading `/' from member names\n");
  const files: Record<string, string> = {};
  for (const file of (yield* remote('find "$0" -type f', root)).split('\n').filter(Boolean)) {
    const path = absolute(invocation, `${to}/${file.slice(root.length)}`);
    if ((yield* listDirectory(path)) !== undefined) throw wrong(`open ${to}: is a directory`);
    files[path] = decodeBase64((yield* remote('base64 "$0"', file)).replaceAll('\n', ''));
  }
  yield { ask: 'install', files };
}
