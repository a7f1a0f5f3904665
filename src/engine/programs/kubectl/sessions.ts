import type { Pod } from '../../../model/api/generated/types.ts';
import type { Answer, Call } from '../../api/client/messages.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { nextInSession, open, type Run, type } from '../laptop/program.ts';
import { Failure, refusalOf, wrong } from './failure.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import {
  containersOf,
  DEFAULT_CONTAINER,
  defaultContainer,
  invalidContainer,
  oneNamed,
  type PodContainer,
  podsOf,
} from './pods.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go */
export function* exec(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  const named = flags.dash === 0 ? [] : args.slice(0, 1);
  const command = flags.dash < 0 ? [] : args.slice(flags.dash);
  const lacksDash = flags.dash < 0 || (flags.dash > 1 && kubectl.has('KubectlRefusesIgnoredArguments'));
  if (lacksDash && (args.length > 1 || (args.length > 0 && flags.has('filename'))))
    throw kubectl.usage('exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead');
  if (named.length === 0 && !flags.has('filename')) throw wrong('pod, type/name or --filename must be specified');
  if (command.length === 0) throw wrong('you must specify at least one command for the container');
  const [pod] = yield* podsOf(kubectl, yield* oneNamed(kubectl, named), false);
  const { name } = containerOf(kubectl, pod as Pod).container;
  refuseCompleted(pod as Pod, 'exec into');
  return yield* session(kubectl, pod as Pod, 'exec', { container: name }, command);
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/attach/attach.go */
export function* attach(kubectl: Kubectl): Run {
  const { args } = kubectl;
  if (args.length === 0) throw wrong('at least 1 argument is required for attach');
  if (args.length > 2)
    throw wrong(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`);
  const [pod] = yield* podsOf(kubectl, yield* oneNamed(kubectl, args), false);
  refuseCompleted(pod as Pod, 'attach');
  return yield* attachTo(kubectl, pod as Pod, containerOf(kubectl, pod as Pod));
}

function refuseCompleted({ status }: Pod, doing: string): void {
  const phase = status?.phase ?? '';
  if (phase === 'Succeeded' || phase === 'Failed')
    throw wrong(`cannot ${doing} a container in a completed pod; current phase is ${phase}`);
}

/** The container that `-c` names, or the pod's default one. */
export function containerOf(kubectl: Kubectl, pod: Pod): PodContainer {
  const checksName = kubectl.has('KubectlContainerNames');
  const wanted = kubectl.flags.text('container') || (checksName && pod.metadata.annotations?.[DEFAULT_CONTAINER]) || '';
  const tell = (text: string): void => (kubectl.flags.isOn('quiet') ? undefined : kubectl.err(text));
  if (wanted === '') return defaultContainer(pod, tell);
  const found = containersOf(pod).find(({ container }) => container.name === wanted);
  if (found !== undefined) return found;
  const message = invalidContainer(kubectl, pod, wanted);
  if (checksName && kubectl.command === 'attach') throw wrong(`cannot attach to the container: ${message}`);
  throw checksName ? wrong(message) : new Failure(`Error from server (BadRequest): ${message}`);
}

/** Attaches to the main process of a container. */
export function* attachTo(kubectl: Kubectl, pod: Pod, { container, kind }: PodContainer): Run {
  const { flags } = kubectl;
  const { name, tty = false } = container;
  const isQuiet = flags.isOn('quiet');
  if (flags.isOn('tty') && !tty && !isQuiet)
    kubectl.err(`error: Unable to use a TTY - container ${name} did not allocate one\n`);
  if (!isQuiet)
    kubectl.err(
      "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n",
    );
  if (flags.has('detach-keys')) kubectl.err(`${OWN_PREFIX}--detach-keys is not modelled; it has no effect\n`);
  const code = yield* session(kubectl, pod, 'attach', { container: name });
  const canDetach = kubectl.has('KubectlDetachKeys');
  const isTerminal = tty && kubectl.invocation.input === undefined;
  if (isQuiet || !flags.isOn('stdin') || !isTerminal || (pod.spec.restartPolicy !== 'Always' && !canDetach))
    return code;
  const namespace = canDetach ? ` -n ${pod.metadata.namespace}` : '';
  const again = `using 'kubectl attach ${pod.metadata.name} -c ${name}${namespace} -i -t'`;
  kubectl.out(
    kind === 'ephemeralContainers'
      ? `Session ended, the ephemeral container will not be restarted but may be reattached ${again} if it is still running\n`
      : `Session ended, resume ${again} command${canDetach ? '' : ' when the pod is running'}\n`,
  );
  return code;
}

/** Talks with a process in a container until it ends or somebody hangs up. */
function* session(
  kubectl: Kubectl,
  { metadata }: Pod,
  way: 'exec' | 'attach',
  options: { readonly container: string },
  command?: readonly string[],
): Run {
  const { flags, invocation } = kubectl;
  const takesInput = flags.isOn('stdin');
  const { input } = invocation;
  const tty = takesInput && flags.isOn('tty') && input === undefined;
  if (takesInput && flags.isOn('tty') && !tty && !flags.isOn('quiet'))
    kubectl.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  const call: Call = {
    method: 'POST',
    path: `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/${way}`,
    query: { ...options, stdout: 'true', ...(takesInput && { stdin: 'true' }), ...(tty && { tty: 'true' }) },
    body: {
      ...(command && { command }),
      ...(tty && { size: invocation.size }),
      ...(takesInput && input !== undefined && { stdin: input }),
    },
  };
  const stream = yield* open(call, yield* kubectl.reach());
  if (way === 'exec' && !takesInput) yield* type(stream, {});
  if (way === 'attach' && takesInput && input !== undefined) {
    yield* type(stream, { text: input, isRaw: true });
    yield* type(stream, {});
  }
  // In a terminal the next line belongs behind the next prompt.
  for (let isPrompted = !tty; ; ) {
    const happening = yield* nextInSession(takesInput && input === undefined && isPrompted, tty);
    switch (happening.type) {
      case 'data':
        if (happening.isError) kubectl.err(happening.text);
        else kubectl.out(happening.text);
        if (tty) isPrompted = !happening.text.endsWith('\n');
        break;
      case 'line':
        yield* type(stream, happening.text === undefined ? {} : { text: happening.text });
        isPrompted = !tty;
        break;
      case 'end':
        return ended(happening.answer);
    }
  }
}

/** How a session ended: with the exit code of its command, or with what went wrong. */
export function ended(answer: Answer | undefined): number {
  if (answer === undefined || answer.status === 0) throw wrong('error reading from error stream: unexpected EOF');
  if (answer.status < 400) {
    const { exitCode = 0 } = answer.body as { exitCode?: number };
    if (exitCode === 0) return 0;
    throw new Failure(`command terminated with exit code ${exitCode}`, exitCode);
  }
  const status = statusOf(answer);
  const { message = '', code } = status;
  if (status.reason !== undefined && status.reason !== 'InternalError') throw refusalOf(status);
  throw wrong(
    code === 404
      ? `Internal error occurred: unable to upgrade connection: ${message}`
      : `Internal error occurred: Internal error occurred: error executing command in container: ${message}`,
  );
}
