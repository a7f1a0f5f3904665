import { apply, workload } from '../kit/examples.ts';
import type { Reader, States } from '../testing/reader.ts';

const shopWith = (reader: Reader, container: object): Reader => reader.act(apply(workload('shop', { container })));

export const STATES: States = {
  'three containers share an address and a folder': (reader) =>
    reader.example().until(/One address: 10\.244.*has finished.*prices\.csv/),
  'a new pod starts its containers in order': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/old pod had 10.*prepares.*waits for its turn.*waits for its turn/),
  'a crashed container restarts alone': (reader) =>
    reader
      .example()
      .press('replace')
      .wait(15_000)
      .press('crash')
      .until(/same as before the crash.*restarted once/),
  'one container': (reader) => reader.example('single').until(/has one container/),
  'an init container fails': (reader) =>
    reader.example('init').until(/crashed.*waits for its turn.*exit code 1.*Last log line.*price list/),
  'a Secret, an image and a command are missing': (reader) =>
    reader.example('start').until(/Secret is missing.*cannot be downloaded.*command cannot be started/),
  'a crash and too little memory': (reader) => reader.example('crash').until(/crashed.*too much memory.*baskets/),
  'a volume is missing': (reader) => reader.example('volume').until(/volume cannot be mounted.*not found/),
  'no node has room': (reader) => shopWith(reader, { resources: { requests: { cpu: '99' } } }).until(/no node fits/),
  'it may not run as root': (reader) => shopWith(reader, { securityContext: { runAsNonRoot: true } }).until(/as root/),
  'the name of the image is invalid': (reader) => shopWith(reader, { image: 'Shop:1' }).until(/name is invalid/),
};
