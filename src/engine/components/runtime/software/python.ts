import { absolute } from '../../../os/shell/streams.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import { type Behaviour, exits, isLoopback, type Launch, option, portOf, serves, unknown } from './behaviour.ts';
import { follow } from './script-follower.ts';

/** Python's own web server, or a script as far as `script-follower.ts` can follow it. */
export function python(launch: Launch): Behaviour {
  const { argv, cwd } = launch;
  if (/^(http\.server|SimpleHTTPServer)$/.test(option(argv, 'm') ?? '')) {
    const url = argv.find((word) => word.includes('://'));
    if (url) return exits(launch, 2, [`server.py: error: argument port: invalid int value: '${url}'`]);
    const ports = [portOf(argv.find((word) => /^\d+$/.test(word))) ?? 8000];
    const local = isLoopback(option(argv, 'bind', 'b')) ? ports : [];
    return {
      ...serves(launch, ports),
      http: 'listing',
      local,
      docRoot: absolute(cwd, option(argv, 'directory', 'd') ?? '.'),
    };
  }
  return scripted(launch, option(argv, 'c'), (source) => source);
}

/** A script of Node, Perl or Ruby, whose simplest statements are turned into Python's. */
export const translated = (launch: Launch, inline: string | undefined): Behaviour =>
  scripted(launch, inline, (source) =>
    source
      .replace(
        /setTimeout\(\(\) *=> *\{? *(process\.exit\(\d+\));? *\}?, *(\d+)\)/g,
        (_all, end, ms) => `sleep(${ms / 1000}); ${end}`,
      )
      .replace(/\bconsole\.\w+/g, 'print')
      .replaceAll('process.exit(', 'exit(')
      .replace(/process\.exitCode *= *(\d+);?\s*$/, 'exit($1)')
      .replace(/\bputs /g, 'print ')
      .replace(/(?:require\(.fs.\)|\bfs)\.readFileSync/g, 'readFileSync')
      .replace(/\bthrow new /g, 'raise ')
      .replace(/\bdie ("[^"]*")/g, 'print($1); exit(255)')
      .replace(/\b(exit|sleep|print) ("[^"]*"|\d+)/g, '$1($2)')
      .replace(/^\s*\/\/.*|\b(const|let|var) /gm, '')
      .replaceAll('\\n"', '"'),
  );

/** An endless loop that begins by keeping one more large text. */
const LEAK = /while (True|1):\s+\w+(\.append\(| *\+= *)(bytearray|b?["'].["'] *\*)/;

/** The script is on the command line, in a file, or on standard input. */
function scripted(launch: Launch, inline: string | undefined, toPython: (source: string) => string): Behaviour {
  const { argv, cwd, input = '' } = launch;
  const [file] = argv.slice(1).filter((word) => !word.startsWith('-'));
  const readsInput = argv.slice(1).every((word) => /^-u?$/.test(word));
  if (readsInput && launch.hasOpenInput && launch.input === undefined) {
    const assumption = { unknown: `the prompt of ${argv[0]}`, outcome: 'it is assumed to run until it gets a signal' };
    return { ...serves(launch), onTerm: 0, assumption, readsInput: true };
  }
  const source = inline ?? (readsInput ? input : file && launch.read(absolute(cwd, file)));
  const path = absolute(cwd, file ?? '');
  if (source === undefined && file === argv[1] && file?.endsWith('.py') && !launch.mayHave(path))
    return exits(launch, 2, [`${argv[0]}: can't open file '${path}': [Errno 2] No such file or directory`]);
  if (source === undefined) return unknown(launch, argv.join(' '));
  if (launch.memoryLimit > 0 && LEAK.test(source) && !/\b(break|del|pop|clear)\b/.test(source))
    return { ...serves(launch), memoryBytes: launch.memoryLimit + 1 };
  const { exitCode, skipped, isEndless, logs, lastWords, sleptMs, bytes } = follow(toPython(source), launch);
  const what = `the statement "${skipped?.slice(0, 60)}" of the ${baseName(argv[0] ?? '')} script`;
  if (skipped !== undefined && exitCode === 0) return { ...unknown(launch, what), logs, lastWords };
  const known = { logs, memoryBytes: launch.image.memoryBytes + bytes };
  if (isEndless) {
    const assumption = { unknown: 'the output of an endless loop', outcome: 'the script only keeps running' };
    return { ...serves(launch), ...known, assumption };
  }
  const assumption = skipped !== undefined && { unknown: what, outcome: 'such statements are assumed to succeed' };
  return {
    ...exits(launch, exitCode, lastWords, 50 + Math.round(sleptMs)),
    ...known,
    ...(assumption && { assumption }),
  };
}
