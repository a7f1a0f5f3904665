import { evaluate } from '../../../programs/shell/arithmetic.ts';
import { Failure } from '../../../programs/shell/failure.ts';
import { absolute } from '../../../programs/shell/streams.ts';
import { exits, isLoopback, type Launch, option, type Program, portOf, serves, unknown } from './program.ts';

/**
 * Python's own web server, and scripts as the documentation of Jobs has them: `print`, `time.sleep`, `sys.exit`, `raise`,
 * `random`, and `if` with whole numbers. Any other script is a program that nobody has described.
 */
export function python(launch: Launch): Program {
  const { argv, cwd } = launch;
  if (argv.length === 1) return exits(launch, 0);
  if (/^(http\.server|SimpleHTTPServer)$/.test(option(argv, 'm') ?? '')) {
    const ports = [portOf(argv.find((word) => /^\d+$/.test(word))) ?? 8000];
    const local = isLoopback(option(argv, 'bind', 'b')) ? ports : [];
    return {
      ...serves(launch, ports, 'listing'),
      local,
      docRoot: absolute(cwd, option(argv, 'directory', 'd') ?? '.'),
    };
  }
  const source = option(argv, 'c') ?? launch.read(absolute(cwd, argv.find((word) => word.endsWith('.py')) ?? ''));
  return plainScript(source, launch);
}

/** The same few statements, as `node -e` and `perl -e` spell them. */
export function oneLiner(source: string | undefined, launch: Launch): Program {
  const inPython = source
    ?.replace(/\bconsole\.\w+/g, 'print')
    .replaceAll('process.exit', 'exit')
    .replace(/\bthrow new /g, 'raise ')
    .replace(/\b(exit|sleep|print) ("[^"]*"|\d+)/g, '$1($2)')
    .replaceAll('\\n"', '"');
  return plainScript(inPython, launch);
}

function plainScript(source: string | undefined, launch: Launch): Program {
  try {
    return source ? follow(source, launch) : unknown(launch);
  } catch (error) {
    if (error instanceof Failure || error instanceof RangeError) return unknown(launch);
    throw error;
  }
}

const ENVIRONMENT = /os\.(?:environ\.get\(|getenv\(|environ\[)(["'])(\w+)\1(?:, *["']?(\w*)["']?)?[\])]/g;
const NOT_UNDERSTOOD = new Failure('more than a plain script');

/** An endless loop that begins by keeping one more large text. */
const LEAK = /while (True|1):\s+\w+(\.append\(| *\+= *)(bytearray|b?["'].["'] *\*)/;

/** An expression with the outcome of each throw of the dice in its place. */
const drawn = (text: string, chance: number): string =>
  text
    .replace(/random\.randint\((\d+), *(\d+)\)/g, (_all, low, high) =>
      String(Number(low) + Math.floor(chance * (high - low + 1))),
    )
    .replace(
      /random\.choice\(\[([\d, ]+)\]\)/g,
      (_all, list: string) =>
        list
          .split(',')
          .at(chance * list.split(',').length)
          ?.trim() ?? '',
    )
    .replace(/random\.random\(\) *([<>])=? *([\d.]+)/g, (_all, sign, bound) =>
      chance < Number(bound) === (sign === '<') ? '1' : '0',
    );

function follow(source: string, launch: Launch): Program {
  if (launch.memoryLimit > 0 && LEAK.test(source) && !/\b(break|del|pop|clear)\b/.test(source))
    return { ...serves(launch), memoryBytes: launch.memoryLimit + 1 };
  const names = new Map<string, string>();
  const value = (text: string): string =>
    valueIn(
      drawn(text, launch.chance).replace(
        ENVIRONMENT,
        (_all, _quote, name, other = '') => `"${launch.env(name) ?? other}"`,
      ),
      names,
    );
  const logs: string[] = [];
  const lastWords: string[] = [];
  let sleptMs = 0;
  let { memoryBytes } = launch.image;
  let exitCode = 0;
  for (const statement of statementsOf(source, (condition) => value(condition) !== '0')) {
    const [, error, reason = ''] = /^raise (\w+)(?:\((.*)\))?$/.exec(statement) ?? [];
    if (error) {
      lastWords.push(`${error}: ${value(reason || '""')}`);
      exitCode = 1;
      break;
    }
    const [, name, rest = ''] = /^(?:(\w+) *= *)?(.*)$/s.exec(statement) ?? [];
    const [, call, argument = ''] =
      /^(?:sys\.|time\.)?(print|sleep|exit|bytearray)\((.*?)(?:, *flush=True)?\)$/.exec(rest) ?? [];
    const size = call === 'bytearray' ? argument : /^b?["'].["'] *\*(.*)/.exec(rest)?.[1];
    if (size !== undefined) memoryBytes += Math.abs(Number(value(size))) || 0;
    else if (name) names.set(name, value(rest));
    else if (call === 'print') (sleptMs > 0 ? lastWords : logs).push(value(argument));
    else if (call === 'sleep') sleptMs += Math.min(Math.abs(Number(value(argument))) || 0, 1e9) * 1000;
    else if (call === 'exit') {
      exitCode = Number(value(argument)) & 255;
      break;
    } else if (!/^(import |from |pass$|#)/.test(rest)) throw NOT_UNDERSTOOD;
  }
  return { ...exits(launch, exitCode, lastWords, 50 + Math.round(sleptMs)), logs, memoryBytes };
}

/** The statements of the branches that are taken. */
function* statementsOf(source: string, holds: (condition: string) => boolean): Generator<string> {
  const wasTaken = new Map<number, boolean>();
  let skipsBelow = Infinity;
  for (const line of source.split('\n')) {
    const indent = line.search(/\S/);
    if (indent < 0 || indent > skipsBelow) continue;
    const [, word, condition = ''] = /^(if|elif|else)\b(.*):$/.exec(line.trim()) ?? [];
    const isTaken = !word || ((word === 'if' || !wasTaken.get(indent)) && (word === 'else' || holds(condition)));
    skipsBelow = isTaken ? Infinity : indent;
    if (!word) yield* (line.match(/("[^"]*"|'[^']*'|[^;])+/g) ?? []).map((part) => part.trim()).filter(Boolean);
    else if (word === 'if' || isTaken) wasTaken.set(indent, isTaken);
  }
}

function valueIn(text: string, names: ReadonlyMap<string, string>): string {
  const template = /^f(["'])(.*)\1$/.exec(text)?.[2];
  if (template !== undefined) return template.replace(/\{([^{}]*)\}/g, (_all, inner) => valueIn(inner, names));
  const plain = /^ *(?:"([^"]*)"|'([^']*)'|(\d*\.\d+)) *$/.exec(text)?.slice(1).join('') ?? names.get(text);
  if (plain !== undefined) return plain;
  const get = (name: string): string => {
    if (!/^-?\d+$/.test(names.get(name) ?? '')) throw NOT_UNDERSTOOD;
    return names.get(name) as string;
  };
  const numbers = text
    .replace(/\bint\b|["']/g, '')
    .replaceAll(' and ', '&&')
    .replaceAll(' or ', '||');
  return String(evaluate(numbers, { get, set: () => {} }));
}
