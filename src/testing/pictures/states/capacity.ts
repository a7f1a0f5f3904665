import { expect } from 'vitest';
import { textOf } from '../../scenes/flaws.ts';
import { PHONE, type States } from '../reader.ts';

export const STATES: States = {
  'a pod fits on neither node': (reader) => reader.example().until(/really used: 0.3 CPUs.*Pending.*no node has/),
  'its edge is held against the gaps': (reader) =>
    reader
      .example()
      .choose('request', '1250')
      .until(/Let go/),
  'a smaller pod is placed': (reader) =>
    reader
      .example()
      .set('request', '1250')
      .wait(8_000)
      .until(/Placed here.*1.25 CPUs on kind-worker2/),
  memory: (reader) => reader.example('memory').until(/4 GiB.*no node has/),
  'use above the request': (reader) => reader.example('over').until(/report uses 2.4 CPUs.*not a limit/),
  'a pod without a request': (reader) => reader.example('unreserved').until(/reserves nothing/),
  'a priority is offered': (reader) => reader.example('preemption').until(/Recreate as urgent/),
  preemption: (reader) =>
    reader
      .example('preemption')
      .press('priority')
      .until(/Pod stock only priority 0 deleted.*Took its place.*database, priority 500/),
  'preemption keeps its names and priorities on a phone': (reader) => {
    const { boxes } = reader
      .example('preemption')
      .press('priority')
      .until(/Took its place/)
      .scene(PHONE);
    expect(textOf(boxes)).toMatch(/priority 1,?000.*stock priority 0 deleted/);
  },
  'a second drag stays with the CPU': (reader) =>
    reader
      .example()
      .set('request', '1250')
      .wait(8_000)
      .set('request', '500')
      .wait(8_000)
      .until(/Fits, but scored lower.*more than reserved.*may run short.*0.5 CPUs on kind-worker2/, { withinMs: 0 }),
  'a drag stays with the memory': (reader) => {
    reader.example('memory').focus = { hasControls: true };
    reader
      .set('request', String(2 ** 29))
      .wait(8_000)
      .until(/512 MiB on kind-worker/, { withinMs: 0 });
  },
};
