import { linksOf } from '../../../scene/kit/chain.ts';
import { scale } from '../../../scene/kit/sheet/acts.ts';
import { ONE_POD, SHOP } from '../../../scene/map/lesson/examples.ts';
import type { Reader, States } from '../reader.ts';

const first = (reader: Reader, say: string): Reader => reader.example('one').story(ONE_POD, say);
const applied = (reader: Reader, say: string): Reader => reader.start({ workers: 3 }).story(SHOP, say);
const running = (reader: Reader): Reader => reader.example('app').wait(20_000);
const AT_ONCE = { withinMs: 0 };
const powerCut = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } } as const;

export const STATES: States = {
  'nothing yet': (reader) => reader.example('one').until(/API server.*a computer/),
  'you ask': (reader) => first(reader, 'copies-wanted').until(/wants 1.pod/, AT_ONCE),
  'a controller creates a pod': (reader) => first(reader, 'pods-made').until(/no node/, AT_ONCE),
  'the scheduler binds': (reader) => first(reader, 'pods-placed').until(/on worker/, AT_ONCE),
  'the kubelet starts': (reader) => first(reader, 'containers-started').until(/Pod \w{5} starting.*kubelet/, AT_ONCE),
  'the kubelet reports': (reader) => {
    first(reader, 'pods-ready');
    reader.focus = { ...reader.focus, chain: { links: linksOf(reader.beats) } };
    reader.until(/Delete it/, AT_ONCE);
  },
  'you delete the pod': (reader) =>
    reader
      .example('one')
      .press('add')
      .wait(5_000)
      .press(/^Pod\//)
      .wait(5_000)
      .until(/on \S*worker.*wants 1.pod.*Pod \w{5}/, AT_ONCE),
  'kube-proxy writes rules': (reader) => applied(reader, 'rules-written').until(/Service shop \d endpoint/, AT_ONCE),
  'a Service without customers': (reader) => {
    running(reader).focus = { only: ['workers', 'services'] };
    return reader.until(/Service.*shop/);
  },
  'all parts': (reader) =>
    reader.start({ profile: 'cloud', workers: 3 }).until(/Scheduler Cloud.*kube-proxy.*kubelet.*runtime/, AT_ONCE),
  'in a cloud': (reader) =>
    reader
      .example('cloud')
      .wait(30_000)
      .until(/Scheduler Cloud.*3 endpoints/, AT_ONCE),
  'three control planes': (reader) =>
    reader
      .example('ha')
      .wait(20_000)
      .until(/1 2 3.*needs 2 of 3( etcd){3}/, AT_ONCE),
  'the control plane’s own node': (reader) =>
    Object.assign(reader.start({ workers: 2 }), { subject: 'Node/kind-control-plane' }).until(/kind-control-plane/),
  'the node is missed': (reader) =>
    running(reader)
      .story(powerCut, 'nodes-silent')
      .until(/worker NotReady/),
  'its pod is replaced': (reader) =>
    running(reader)
      .press('plug/kind-worker')
      .wait(360_000)
      .until(/worker2? NotReady.*3 of 4/),
  'the scheduler is down': (reader) =>
    reader
      .example('scheduler')
      .wait(3_000)
      .until(/no node yet.*Scheduler: .*stopped/),
  'a node is cut off': (reader) =>
    running(reader)
      .act({ act: 'inject', fault: { kind: 'partition', target: ['kind-worker2'] } })
      .until(/worker2? NotReady.*cannot know/, { stepMs: 5_000 }),
  'nodes and customers': (reader) => reader.example('nodes').until(/Welcome to.*All customers are served/),
  'customers are served as soon as the shop is back': (reader) =>
    reader
      .example('nodes')
      .act(scale('Deployment/default/shop', 0))
      .until(/No customer is served/)
      .act(scale('Deployment/default/shop', 1))
      .until(/Welcome to/)
      .until(/All customers are served/, { withinMs: 0 }),
  'a pod without a probe is still loading': (reader) =>
    reader
      .example('nodes')
      .act({ act: 'type', terminal: '1', text: "kubectl set image deployment/shop '*=orrery/shop:2.0'\n" })
      .until(/loading/),
  'the users stay in sight beside the control plane': (reader) => {
    const parts = 'workers users kubelet kube-proxy controller-manager scheduler etcd';
    reader.example('nodes').choose('parts', parts).choose('arrows', 'latest').choose('names', 'plain');
    reader.choose('since', String(reader.cluster.now)).press('plug/kind-worker');
    reader
      .until(/worker2? NotReady/, { stepMs: 5_000 })
      .until(/3 of 4.*customers/, { stepMs: 30_000, withinMs: 400_000 });
  },
  'a dead node has not been missed yet': (reader) =>
    reader
      .example('nodes')
      .choose('parts', 'workers users kubectl controller-manager scheduler kubelet')
      .press('plug/kind-worker')
      .until(/silent for 2\d/, { stepMs: 5_000 }),
  'a node has died': (reader) =>
    reader
      .example('nodes')
      .press('plug/kind-worker')
      .wait(8_000)
      .until(/Some customers are not served/),
};
