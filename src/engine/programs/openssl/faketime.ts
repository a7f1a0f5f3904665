import { timeOf } from '../../api/time.ts';
import { DAY_MS } from '../../os/node/certificates.ts';
import { Failure } from '../../os/shell/failure.ts';
import { quoted } from '../../os/shell/state.ts';
import type { Io, Program } from '../../os/shell/world.ts';

const UNITS: Readonly<Record<string, number>> = {
  second: 1000,
  minute: 60_000,
  hour: 3_600_000,
  day: DAY_MS,
  week: 7 * DAY_MS,
  month: 30 * DAY_MS,
  year: 365 * DAY_MS,
};

/** How far a time such as `2 years ago`, `-400d` or `2024-06-01` is from now. */
function offsetOf(text: string, now: number): number | undefined {
  const [, date, time = '00:00:00'] = /^@?(\d{4}-\d\d-\d\d)(?: (\d\d:\d\d:\d\d))?$/.exec(text) ?? [];
  const at = date && timeOf(`${date}T${time}Z`);
  if (typeof at === 'number') return at - now;
  const [, count, unit = 's', ago] =
    /^([-+]?\d{1,4}) ?([a-z]+)?( ago)?$/.exec(text.replace(/^last (\w+)$/, '1 $1 ago')) ?? [];
  const [, ms] = Object.entries(UNITS).find(([name]) => name.startsWith(unit.replace(/(?<=.)s$/, ''))) ?? [];
  return count === undefined || ms === undefined ? undefined : Number(count) * ms * (ago ? -1 : 1);
}

/** The time as `openssl` and `kubeadm` see it. */
export const clockOf = (io: Io): number =>
  io.world.wallNow + (offsetOf(io.get('FAKETIME') ?? '0', io.world.wallNow) ?? 0);

/** Runs a command at another time, which is how people get a certificate that has expired. */
export const faketime: Program = (argv, io) => {
  const [time = '', ...command] = argv.slice(1).filter((word, at) => at > 0 || word !== '-f');
  if (command.length === 0 || offsetOf(time, io.world.wallNow) === undefined)
    throw new Failure("give a time such as '2 years ago', '-400d' or '2024-06-01', and then a command");
  if (!/\b(openssl|kubeadm)\b/.test(command.join(' ')))
    io.err('orrery: only openssl and kubeadm follow faketime in this model');
  return { script: quoted(['env', `FAKETIME=${time}`, ...command]) };
};
