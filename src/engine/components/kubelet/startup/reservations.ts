/**
 * What a configuration keeps from the pods. Source: cmd/kubelet/app/server.go (parseResourceList),
 * pkg/kubelet/eviction/helpers.go (ParseThresholdConfig), pkg/kubelet/cm/node_container_manager_linux.go
 */
import { addQuantities, bytes, compareQuantities, parseQuantity, quantityOf } from '../../../../model/api/quantity.ts';
import { durationMs } from '../../../api/go-duration.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { StartError, wrapped } from '../../../os/node/flags.ts';
import { DEFAULT_SETTINGS, type KubeletSettings, type Thresholds } from '../settings.ts';
import type { Configuration } from './fields.ts';

type Amounts = Readonly<Record<string, string>>;

const MEMORY = 'memory.available';
const DISK = 'nodefs.available';
const SIGNAL = /^((allocatableMemory|memory|pid)\.available|(node|image|container)fs\.(available|inodesFree))$/;

/** Throws a `StartError`. `ignore` is told of what has no effect. */
export function reservationsOf(
  configuration: Configuration,
  machine: MachineConfig,
  ignore: (what: string) => void,
): Pick<KubeletSettings, 'reserved' | 'memory' | 'disk'> {
  const { evictionHard, evictionSoft = {}, evictionSoftGracePeriod = {}, reservedSystemCPUs } = configuration;
  const reserved: Record<string, string> = {};
  for (const owner of ['kube', 'system'] as const) {
    const amounts = configuration[`${owner}Reserved`] ?? {};
    wrapped(`--${owner}-reserved value failed to parse`, () => checkReserved(amounts));
    for (const [name, amount] of Object.entries(amounts))
      if (name === 'pid') ignore(`pid in ${owner}Reserved`);
      else reserved[name] = addQuantities(reserved[name], amount);
  }
  if (reservedSystemCPUs) reserved.cpu = String(countCpus(reservedSystemCPUs, bytes(machine.cpu)));
  for (const [signal, value] of [...Object.entries(evictionHard ?? {}), ...Object.entries(evictionSoft)]) {
    checkThreshold(signal, value);
    if (signal !== MEMORY && signal !== DISK && !isOff(value)) ignore(`the eviction signal ${signal}`);
  }
  wrapped('failed to create kubelet', () => checkGracePeriods(evictionSoft, evictionSoftGracePeriod));
  // Whoever sets one hard threshold loses the defaults of all others.
  const thresholdsOf = (signal: string, capacity: string, usual: string): Thresholds => ({
    hard: amountIn(evictionHard ? evictionHard[signal] : usual, capacity),
    ...(!isOff(evictionSoft[signal]) && {
      soft: amountIn(evictionSoft[signal], capacity),
      softGraceMs: durationMs(evictionSoftGracePeriod[signal] ?? '0'),
    }),
  });
  const memory = thresholdsOf(MEMORY, machine.memory, DEFAULT_SETTINGS.memory.hard);
  const disk = evictionHard || DISK in evictionSoft ? thresholdsOf(DISK, machine.ephemeralStorage, '10%') : undefined;
  // As on a node that nobody has configured, the default threshold of the disk is not subtracted.
  if (evictionHard && disk) reserved['ephemeral-storage'] = addQuantities(reserved['ephemeral-storage'], disk.hard);
  const hasMemoryReserve = evictionHard !== undefined || 'memory' in reserved;
  checkRoom('cpu', reserved.cpu, machine.cpu);
  if (hasMemoryReserve) checkRoom('memory', addQuantities(reserved.memory, memory.hard), machine.memory);
  checkRoom('ephemeral-storage', reserved['ephemeral-storage'], machine.ephemeralStorage);
  return { reserved, memory, ...(disk && { disk }) };
}

function checkReserved(amounts: Amounts): void {
  for (const [name, amount] of Object.entries(amounts)) {
    if (!['cpu', 'memory', 'ephemeral-storage', 'pid'].includes(name))
      throw new StartError(`cannot reserve "${name}" resource`);
    const quantity = parseQuantity(amount);
    if (typeof quantity === 'string')
      throw new StartError(`failed to parse quantity "${amount}" for "${name}" resource: ${quantity}`);
    if (quantity.nanos < 0n) throw new StartError(`resource quantity for "${name}" cannot be negative: ${amount}`);
  }
}

/** The number of CPUs in a list such as `0,2-3`. */
function countCpus(list: string, online: number): number {
  const cpus = new Set<number>();
  for (const range of list.split(',')) {
    const [first = 0, last = first] = range.split('-').map(Number);
    if (first > last) throw new StartError(`invalid range "${range}" (${first} > ${last})`);
    if (last >= online)
      throw new StartError(
        `reserved-cpus: ${list} is not a subset of online-cpus: 0${online > 1 ? `-${online - 1}` : ''}`,
      );
    for (let cpu = first; cpu <= last; cpu++) cpus.add(cpu);
  }
  return cpus.size;
}

const isOff = (value: string | undefined): boolean => value === undefined || value === '0%' || value === '100%';

function checkThreshold(signal: string, value: string): void {
  if (!SIGNAL.test(signal)) throw new StartError(`unsupported eviction signal ${signal}`);
  if (value.endsWith('%')) {
    const number = value.slice(0, -1);
    if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(number))
      throw new StartError(`strconv.ParseFloat: parsing "${number}": invalid syntax`);
    if (Number(number) < 0 || Number(number) > 100)
      throw new StartError(
        `eviction percentage threshold ${signal} must be ${Number(number) < 0 ? '>= 0%' : '<= 100%'}: ${value}`,
      );
    return;
  }
  const quantity = parseQuantity(value);
  if (typeof quantity === 'string') throw new StartError(quantity);
  if (quantity.nanos <= 0n) throw new StartError(`eviction threshold ${signal} must be positive: ${value}`);
}

function checkGracePeriods(soft: Amounts, periods: Amounts): void {
  for (const [signal, period] of Object.entries(periods)) {
    const ms = durationMs(period);
    if (!SIGNAL.test(signal)) throw new StartError(`unsupported eviction signal ${signal}`);
    if (ms === undefined) throw new StartError(`time: invalid duration "${period}"`);
    if (ms < 0) throw new StartError(`invalid eviction grace period specified: ${period}, must be a positive value`);
  }
  const without = Object.keys(soft).find((signal) => !isOff(soft[signal]) && !(signal in periods));
  if (without) throw new StartError(`grace period must be specified for the soft eviction threshold ${without}`);
}

/** Upstream keeps a percentage as a 32-bit number, which shows in the last digits. */
function amountIn(value: string | undefined, capacity: string): string {
  if (value === undefined || isOff(value)) return '0';
  if (!value.endsWith('%')) return addQuantities('0', value);
  const share = Math.fround(Math.fround(Number.parseFloat(value)) / 100);
  return quantityOf(Math.floor(bytes(capacity) * share), 'BinarySI');
}

function checkRoom(name: string, reservation: string | undefined, capacity: string): void {
  if (compareQuantities(reservation, capacity) > 0)
    throw new StartError(
      `Failed to start ContainerManager: invalid Node Allocatable configuration. Resource "${name}" has a reservation of ${reservation} but capacity of ${capacity}. Expected capacity >= reservation.`,
    );
}
