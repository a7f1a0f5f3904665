import type { Reader, States } from '../testing/reader.ts';
import { SHOP } from './examples.ts';

const applied = (reader: Reader, say: string): Reader => reader.start({ workers: 3 }).story(SHOP, say);
const running = (reader: Reader): Reader => reader.example('app').wait(20_000);
const powerCut = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } } as const;

export const STATES: States = {
  'all parts': (reader) =>
    reader
      .example('cloud')
      .wait(30_000)
      .until(/asks the cloud/),
  'one pod': (reader) =>
    reader
      .example('one')
      .wait(20_000)
      .until(/manages pods.*runs containers.*sets up routing/),
  'you apply': (reader) => applied(reader, 'copies-wanted').until(/Run the app shop/),
  'a controller creates pods': (reader) => applied(reader, 'pods-made').until(/Create a pod/),
  'the scheduler binds': (reader) => applied(reader, 'pods-placed').until(/Run this pod on worker/),
  'the kubelet starts': (reader) => applied(reader, 'containers-started').until(/Start the container/),
  'the kubelet reports': (reader) => applied(reader, 'pods-ready').until(/The pod is ready/),
  'kube-proxy writes rules': (reader) => applied(reader, 'rules-written').until(/forwarding rules/),
  'a node has died': (reader) =>
    running(reader)
      .press('plug/kind-worker')
      .wait(5_000)
      .until(/not noticed yet/),
  'the node is missed': (reader) =>
    running(reader)
      .story(powerCut, 'nodes-silent')
      .until(/worker has gone silent/),
  'the scheduler is down': (reader) =>
    reader
      .example('scheduler')
      .wait(3_000)
      .until(/no node yet.*has stopped/),
  'a node is cut off': (reader) =>
    running(reader)
      .act({ act: 'inject', fault: { kind: 'partition', target: ['kind-worker2'] } })
      .until(/NotReady.*cannot know/, { stepMs: 5_000 }),
  'nodes and users': (reader) =>
    reader
      .example('nodes')
      .press('plug/kind-worker')
      .wait(8_000)
      .until(/% of requests are answered/),
};
