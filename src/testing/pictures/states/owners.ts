import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const deleting = (reader: Reader, kind: string): Reader =>
  reader
    .example()
    .press(`kind/${kind}`)
    .press(/^Pod\//)
    .wait(3_000);

export const STATES: States = {
  'a ReplicaSet for each version': (reader) =>
    reader
      .example()
      .choose('detail', 'chain')
      .act({ act: 'type', terminal: '1', text: "kubectl set image deployments --all '*=orrery/shop:2.0'\n" })
      .until(/Deployment.*ReplicaSet wants 0 pods.*ReplicaSet wants \d pods orrery.shop:2.0/),
  'a Deployment': (reader) => reader.example().until(/wants a number.*any pod/, { withinMs: 0 }),
  'its pod comes back with a new name': (reader) =>
    deleting(reader, 'Deployment').until(/Try another kind.*created.*A new name, and its node/),
  'a StatefulSet keeps name and disk': (reader) => deleting(reader, 'StatefulSet').until(/db-0 db-0 The same name/),
  'a disk stays after scaling down': (reader) =>
    reader
      .example()
      .press('kind/StatefulSet')
      .press('fewer')
      .until(/the disk stays/),
  'a deleted claim is made anew': (reader) =>
    reader
      .example()
      .press('kind/StatefulSet')
      .act({ act: 'type', terminal: '1', text: 'kubectl delete pvc --all --wait=false; kubectl delete pod db-0\n' })
      .until(/empty disk/),
  'a DaemonSet keeps the node': (reader) => deleting(reader, 'DaemonSet').until(/on the same node/),
  'a new node': (reader) =>
    reader
      .example()
      .press('kind/DaemonSet')
      .press('add-node')
      .wait(20_000)
      .until(/worker4.*new node gets/),
  'the order of a StatefulSet': (reader) => reader.example('order').until(/db-2 waits until db-1/),
  'a DaemonSet misses a node': (reader) => reader.example('taint').until(/keeps this pod away/),
  'the taint is tolerated': (reader) =>
    reader
      .example('taint')
      .press('tolerate')
      .wait(40_000)
      .until(/Add a node/),
  'only one kind': (reader) =>
    reader
      .start()
      .act(apply(workload('web', { replicas: 9 })))
      .wait(20_000)
      .until(/\+\d.*9 pods/),
  'the disk waits under the gap': (reader) =>
    reader
      .example()
      .playing()
      .press('kind/StatefulSet')
      .press(/^Pod\//)
      .wait(300)
      .until(/db-0’s data.*missing/, { withinMs: 0 }),
  'a joining node needs no toleration': (reader) => {
    reader.example().press('kind/DaemonSet').press('add-node');
    for (let i = 0; i < 60; i++) reader.wait(300).until(/Add a node/, { withinMs: 0 });
  },
};
