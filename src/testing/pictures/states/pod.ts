import type { Pod } from '../../../model/api/generated/types.ts';
import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const shopWith = (reader: Reader, container: object): Reader => reader.act(apply(workload('shop', { container })));

export const STATES: States = {
  'its process runs on without a kubelet': (reader) =>
    reader
      .example()
      .choose('detail', 'node')
      .until(/Node: Ready.*address 10\.244.*is running/)
      .act({
        act: 'inject',
        fault: { kind: 'kubelet-stop', target: (reader.cluster.list('Pod', 'default')[0] as Pod).spec.nodeName ?? '' },
      })
      .until(/Node: NotReady.*stopped.*is running/, { stepMs: 5_000 }),
  'its process runs on without the controller manager and the scheduler': (reader) =>
    reader
      .example()
      .choose('detail', 'node')
      .act({ act: 'inject', fault: { kind: 'component-crash', target: 'controller-manager', stay: true } })
      .act({ act: 'inject', fault: { kind: 'component-crash', target: 'scheduler', stay: true } })
      .until(/Controller manager.stopped.Scheduler.stopped.*is running/),
  'its node restarts a process': (reader) =>
    reader
      .example()
      .press('crash/shop')
      .choose('detail', 'node')
      .until(/running again/)
      .choose('detail', 'containers')
      .wait(3_000)
      .press('crash/shop')
      .choose('detail', 'node')
      .until(/exit code/),
  'two containers share an address and a folder': (reader) => reader.example().until(/One address: 10\.244.*empty/),
  'both see a file': (reader) =>
    reader
      .example()
      .press('write/shop')
      .until(/shop-1.*sees 1 shared file.*sees 1 shared file/),
  'a crashed container restarts alone': (reader) =>
    reader
      .example()
      .press('write/helper')
      .wait(2_000)
      .press('crash/shop')
      .until(/unchanged.*still 1 file.*restarted once.*started a fresh/),
  'its own files are lost in the crash': (reader) =>
    reader
      .example()
      .press('write/shop')
      .wait(2_000)
      .press('crash/shop')
      .until(/still 1 file.*lost.*restarted once/),
  'a new pod begins with nothing': (reader) =>
    reader
      .example()
      .press('write/shop')
      .wait(2_000)
      .press('replace')
      .until(/a new address.*empty.*old pod.*1 file/),
  'a new pod starts its containers in order': (reader) =>
    reader
      .example('order')
      .press('replace')
      .until(/prepares.*waits for its turn.*waits for its turn/),
  'one container': (reader) =>
    shopWith(reader, {})
      .wait(20_000)
      .until(/orrery.shop:1.*has one container/),
  'an init container fails': (reader) =>
    reader.example('init').until(/exit code 1.*Last log line.*price list.*crashed.*waits for its turn/),
  'a Secret, an image and a command are missing': (reader) =>
    reader.example('start').until(/Secret is missing.*cannot be downloaded.*command cannot be started/),
  'a crash and too little memory': (reader) => reader.example('crash').until(/baskets.*crashed.*too much memory/),
  'a volume is missing': (reader) => reader.example('volume').until(/not found.*volume cannot be mounted/),
  'no node has room': (reader) => shopWith(reader, { resources: { requests: { cpu: '99' } } }).until(/no node fits/),
  'it may not run as root': (reader) => shopWith(reader, { securityContext: { runAsNonRoot: true } }).until(/as root/),
  'the name of the image is invalid': (reader) => shopWith(reader, { image: 'Shop:1' }).until(/name is invalid/),
  'the old pod goes before the new one comes': (reader) =>
    reader
      .example()
      .playing()
      .press('replace')
      .wait(500)
      .until(/whole pod is gone.*old pod/, { withinMs: 0 }),
  'one container calls the other at localhost': (reader) =>
    reader
      .example()
      .press('call')
      .until(/shop answered/, { withinMs: 2_000 }),
};
