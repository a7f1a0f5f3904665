import type { MachineConfig } from '../../components/machine/messages.ts';
import { hostOf, type Message } from '../../kernel/types.ts';
import { networkOf } from '../../traffic/packets/machine-network.ts';
import type { Site } from '../../traffic/packets/site.ts';
import type { Errand, ErrandDone, ErrandRequest } from '../laptop/errands.ts';
import { laptopFiles } from '../laptop/files.ts';
import { nodeFiles } from '../laptop/node-files.ts';
import type { Laptop } from '../laptop/state.ts';
import { Failure } from '../shell/failure.ts';
import type { FileSystem } from '../shell/file-system.ts';
import { crictl, ps } from './crictl.ts';
import { etcdctl } from './etcdctl.ts';
import { machineNamed, requestFrom } from './http.ts';
import { ip } from './ip.ts';
import { iptables, iptablesSaved, nft } from './iptables.ts';
import { journalctl, systemctl } from './systemd.ts';
import { failure, lines, only, type Tool, type Visit } from './tool.ts';

/** What is installed on a node. */
export const TOOLS: Readonly<Record<string, Tool>> = {
  crictl,
  etcdctl,
  ip,
  iptables,
  'iptables-save': iptablesSaved,
  journalctl,
  kubelet: ({ config }, argv) =>
    argv[1] === '--version'
      ? lines([`Kubernetes ${config.kubeletVersion}`])
      : only('kubelet', '--version; systemctl starts it'),
  nft,
  ps,
  service: (visit, [, unit = '', verb = '']) => systemctl(visit, ['systemctl', verb, unit]),
  systemctl,
};

/** Does an errand on the machine at which it has arrived, and sends back what came of it. */
export function runErrand(site: Site, { id, from, to, body }: Message): void {
  const { kernel } = site;
  if (!kernel.processes.has(to)) return;
  const { requestId, errand, caller } = body as ErrandRequest;
  const host = hostOf(to);
  const visit: Visit = {
    ...site,
    config: kernel.machine(host).config as MachineConfig,
    tell: (component, said, afterMs = 0) =>
      void kernel.post(to, `${component}@${host}`, said, kernel.now + afterMs, id, false),
  };
  const result = resultOf(visit, errand, from === to);
  const done: ErrandDone = { type: 'errandDone', reply: true, requestId, result, ...(caller && { caller }) };
  kernel.post(to, from, done, kernel.arrival(to, from, kernel.now), id, false);
}

function resultOf(visit: Visit, errand: Errand, isLaptop: boolean): unknown {
  switch (errand.kind) {
    case 'find':
      return machineNamed(visit, errand.name)?.name ?? null;
    case 'http':
      return requestFrom(visit, isLaptop ? undefined : visit.config.name, errand);
    case 'tool':
      try {
        return TOOLS[errand.argv[0] ?? '']?.(visit, errand.argv);
      } catch (error) {
        if (!(error instanceof Failure)) throw error;
        return failure(`${errand.argv[0]}: ${error.message}`, 2);
      }
  }
}

/** The files of the computer that a terminal is logged in to, for somebody who only looks. */
export function filesSeenAt(laptop: Laptop, terminal: string, { kernel }: Site): FileSystem {
  const host = laptop.shells.get(terminal)?.host;
  if (host === undefined) return laptopFiles(laptop);
  const disk = networkOf(kernel, host).runtime?.files;
  return nodeFiles(
    kernel.machine(host).config as MachineConfig,
    disk ?? laptop.files,
    kernel.now,
    disk ? '' : `${host}:`,
  );
}
