import { part } from '../../../kernel/parts.ts';
import { type Behaviour, type Behaviours, exits, type Launch, option, serves, unknown } from './behaviour.ts';

declare module '../../../os/shell/builtins.ts' {
  interface ShellPart {
    python(launch: Launch): Behaviour;
    translated(launch: Launch, inline: string | undefined): Behaviour;
  }
}

const python = (launch: Launch): Behaviour => part('shell-tools').python(launch);
const translated = (launch: Launch, inline: string | undefined): Behaviour =>
  part('shell-tools').translated(launch, inline);

/** Programs that compute or use memory, in whichever image has them. */
export const workers: Behaviours = {
  stress,
  'stress-ng': stress,
  perl,
  python,
  python3: python,
  top: (launch) =>
    launch.taskMs === undefined
      ? {
          ...serves(launch),
          onTerm: 143,
          assumption: { unknown: 'the output of top', outcome: 'it only keeps running' },
        }
      : undefined,
  // The modules of an unknown image are unknown too, so its scripts cannot really run.
  node: (launch) => (launch.image.known ? undefined : translated(launch, option(launch.argv, 'e', 'eval'))),
  ruby: (launch) => translated(launch, option(launch.argv, 'e')),
  pause: (launch) => (launch.argv.includes('-v') ? exits(launch, 0, ['pause.c']) : undefined),
  hello: (launch) => (launch.image.name === 'hello-world' ? exits(launch, 0, launch.image.logs) : undefined),
};

const SIZES: Readonly<Record<string, number>> = { k: 1024, m: 1024 ** 2, g: 1024 ** 3 };
const TIMES: Readonly<Record<string, number>> = { m: 60, h: 3600, d: 86_400 };

function stress(launch: Launch): Behaviour {
  const { argv, image } = launch;
  const amount = (units: Readonly<Record<string, number>>, ...names: string[]): number => {
    const [, digits = 0, unit = ''] = /^(\d{1,12})(\w?)/.exec(option(argv, ...names) ?? '') ?? [];
    return Number(digits) * (units[unit.toLowerCase()] ?? 1);
  };
  const hogs = amount({}, 'vm', 'm');
  const cpus = amount({}, 'cpus', 'cpu', 'c');
  const seconds = amount(TIMES, 'timeout', 't');
  const bytes = amount(SIZES, 'mem-total') + hogs * (amount(SIZES, 'vm-bytes') || 256 * 1024 ** 2);
  return {
    ...(seconds > 0
      ? exits(launch, 0, [`stress: info: [1] successful run completed in ${seconds}s`], seconds * 1000)
      : serves(launch)),
    memoryBytes: image.memoryBytes + bytes,
    cpuMillis: Math.max(image.cpuMillis, cpus * 1000),
    onTerm: undefined,
    logs: image.hasShell ? [`stress: info: [1] dispatching hogs: ${cpus} cpu, 0 io, ${hogs} vm, 0 hdd`] : image.logs,
  };
}

const PI_MS = 6_000;
const PI_DIGITS_MAX = 5_000;

function perl(launch: Launch): Behaviour {
  const digits = Number(/bpi\((\d+)\)/.exec(launch.argv.join(' '))?.[1] ?? 0);
  if (digits > PI_DIGITS_MAX)
    return unknown({ ...launch, taskMs: PI_MS }, `computing more than ${PI_DIGITS_MAX} digits of pi`);
  if (digits > 0) return { ...exits(launch, 0, [pi(digits)], PI_MS), cpuMillis: 1000 };
  const flag = launch.argv.findIndex((word) => /^-\w*e$/i.test(word));
  if (flag > 0) return translated({ ...launch, taskMs: launch.taskMs ?? 0 }, launch.argv[flag + 1]);
  return translated(launch, undefined);
}

const computed = new Map<number, string>();

/** The number pi with that many digits, by Machin's formula in whole numbers. */
function pi(digits: number): string {
  const known = computed.get(digits);
  if (known) return known;
  const unity = 10n ** BigInt(digits + 10);
  const arccot = (x: bigint): bigint => {
    let sum = unity / x;
    let term = sum;
    for (let n = 3n, sign = -1n; term !== 0n; n += 2n, sign = -sign) {
      term /= x * x;
      sum += (sign * term) / n;
    }
    return sum;
  };
  const text = String((4n * (4n * arccot(5n) - arccot(239n))) / 10n ** 10n);
  const number = `${text[0]}.${text.slice(1, digits)}`;
  computed.set(digits, number);
  return number;
}
