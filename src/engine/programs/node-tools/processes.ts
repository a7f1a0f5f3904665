import { bytes } from '../../../model/api/quantity.ts';
import { cpuOf, memoryOf } from '../../components/runtime/processes.ts';
import { pidOf } from '../../os/node/journal.ts';
import type { Process } from '../../os/shell/world.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { startOf, UNITS } from './journalctl.ts';
import { commandLineOf } from './systemd.ts';
import type { NodeWorld } from './tool.ts';

/** The node's services, and the first process of each container. */
export function processesOn(node: NodeWorld): Process[] {
  const services = UNITS.flatMap((unit) => {
    const startedAt = startOf(node, unit);
    if (startedAt === undefined) return [];
    return { pid: pidOf(unit, startedAt), parent: 1, uid: 0, argv: commandLineOf(node, unit), startedAt };
  });
  const running = networkOf(node.kernel, node.config.name).runtime?.containers.by('running', 'yes') ?? [];
  const others = running.map((container) => {
    const { id, startedAt, config, program } = container;
    return {
      pid: pidOf(id, startedAt),
      parent: 1,
      uid: config.security?.uid ?? 0,
      argv: program.argv.length > 0 ? program.argv : [config.name],
      startedAt,
      cpuMillis: cpuOf(container),
      memoryBytes: memoryOf(container),
      memoryShare: memoryOf(container) / bytes(node.config.memory),
    };
  });
  const init = { pid: 1, uid: 0, argv: ['/sbin/init'], startedAt: startOf(node, 'machine') ?? 0 };
  return [init, ...services, ...others].sort((a, b) => a.pid - b.pid);
}
