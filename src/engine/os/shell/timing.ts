/** `time`: a keyword of bash, and a program of BusyBox. The model knows how long a command takes, but not its CPU time. */
import { TIME_WHOLE } from './compile.ts';
import type { Machine, Special } from './machine.ts';
import { quoted } from './state.ts';
import { TIME_PROGRAM } from './tools/runners.ts';

const DEFAULT_FORMAT = '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS';

/** Starts to measure. `name` is the word that the shell has for `time` in this place. */
const start =
  (name: string): Special =>
  (m, args, cleanup) => {
    const { s } = m;
    const isKeyword = m.isBash && name !== TIME_PROGRAM;
    if (name !== TIME_PROGRAM && !isKeyword && !m.world.isBusybox) {
      m.complain('time: not found');
      return 127;
    }
    const isPortable = args[0] === '-p';
    const words = args.slice(isPortable ? 1 : 0);
    s.timers = [
      ...(s.timers ?? []),
      { since: m.world.now, format: isPortable ? 'posix' : isKeyword ? 'bash' : 'busybox' },
    ];
    // Variables may be set before the command, and its redirections do not catch what the keyword prints.
    const count = isKeyword ? words.findIndex((word) => !/^[A-Za-z_]\w*=/.test(word)) : 0;
    const line = words.map((word, i) =>
      count < 0 || i < count ? quoted([word]).replace(/^'(\w+=)/, "$1'") : quoted([word]),
    );
    const command = line.join(' ') || ':';
    const endsLater = name === TIME_WHOLE && (isKeyword || words.length === 0);
    const source = endsLater ? command : `${command} && :\n%timed ${isKeyword ? cleanup.depths.outs : ''}`;
    return void m.pushFrame({ source, pc: 0, args: [], kind: 'eval', cleanup });
  };

/** Prints what the innermost `time` has measured. */
function stop(m: Machine): void {
  const { since, format } = m.s.timers?.at(-1) ?? {};
  if (since === undefined) return;
  m.s.timers = m.s.timers?.slice(0, -1) ?? [];
  const formats = {
    bash: m.get('TIMEFORMAT') ?? DEFAULT_FORMAT,
    busybox: 'real\t%2bR\nuser\t%2bU\nsys\t%2bS',
    posix: 'real %2R\nuser %2U\nsys %2S',
  };
  const text = formats[format ?? 'bash'].replace(/%(\d?)([lb]?)([RUS])/g, (_all, digits, style, which) => {
    const seconds = which === 'R' ? (m.world.now - since) / 1000 : 0;
    const shown = (style ? seconds % 60 : seconds).toFixed(Math.min(3, Number(digits || 3)));
    return style ? `${Math.floor(seconds / 60)}m${style === 'b' ? ' ' : ''}${shown}s` : shown;
  });
  if (text !== '') m.streams.writeError(text);
}

const timed: Special = (m, [depth]) => {
  if (depth) m.s.outs = m.s.outs.slice(0, Number(depth));
  stop(m);
  return m.s.status;
};

export const timing = { start, stop, timed };
