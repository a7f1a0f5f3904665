import { quoted } from '../../shell/state.ts';
import type { ToolResult } from '../errands.ts';
import { absolute } from '../paths.ts';
import { errand, type Invocation, type Program, type Run, runCommand, writeFile } from '../program.ts';

/** `ssh NODE [COMMAND]`: a shell as root on one of the cluster's machines. */
export function* ssh(invocation: Invocation, args: readonly string[] = invocation.argv.slice(1)): Run {
  const at = args.findIndex((arg, i) => !arg.startsWith('-') && !/^-[ilop]$/.test(args[i - 1] ?? ''));
  const name = args[at]?.replace(/.*@/, '');
  const fail = (why: string): number => {
    invocation.err(`${why}\n`);
    return 255;
  };
  if (name === undefined) return fail('usage: ssh NODE [command]');
  const host = yield* errand(invocation, { kind: 'find', name });
  if (!host) return fail(`ssh: Could not resolve hostname ${name}: Name or service not known`);
  if (!(yield* errand(invocation, { kind: 'find', name }, host)))
    return fail(`ssh: connect to host ${name} port 22: Connection timed out`);
  const command =
    args
      .slice(at + 1)
      .join(' ')
      .replace(/^-- |^(\/bin\/)?(ba)?sh$/, '') || invocation.input;
  if (command === undefined) return (yield { ask: 'login', host }) as number;
  const { out, code } = yield* runCommand(command, host);
  invocation.out(out);
  return code;
}

/** `docker exec` is how people get on a node of kind. */
export function* docker(invocation: Invocation): Run {
  const [, verb, ...args] = invocation.argv;
  const [node = '', ...command] = args.slice(args.findIndex((arg) => !arg.startsWith('-')));
  if (verb === 'exec') return yield* ssh(invocation, [node, command.length > 1 ? quoted(command) : command.join()]);
  invocation.err('docker: only `docker exec -it NODE bash` works here; on a node, crictl shows the containers.\n');
  return 1;
}

function* runOnNode(invocation: Invocation): Run {
  const { argv, host } = invocation;
  const lost: ToolResult = { err: `${host} does not answer; exit leaves it.\n`, code: 255 };
  const {
    out = '',
    err = '',
    code = 0,
    files = {},
  } = (yield* errand(invocation, { kind: 'tool', argv }, host)) ?? lost;
  for (const [path, text] of Object.entries(files)) {
    if (yield* writeFile(absolute(invocation, path), text)) continue;
    invocation.err(`Error: could not open ${path}\n`);
    return 1;
  }
  invocation.out(out);
  invocation.err(err);
  return code;
}

/** Any tool that looks into a node: the node itself runs it. */
export const nodeTool: Program = Object.assign(runOnNode, { isOnNodes: true });
