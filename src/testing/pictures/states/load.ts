import type { Reader, States } from '../reader.ts';

const rush = (reader: Reader, example: string): Reader => reader.example(example).set('rate', '42');

export const STATES: States = {
  'the pods keep up': (reader) => reader.example().until(/none fail now.*keep up/, { withinMs: 0 }),
  'queues grow': (reader) => rush(reader, 'queue').until(/[2-9]\d requests wait/),
  'requests fail': (reader) => rush(reader, 'queue').until(/[2-9]\d% failing/),
  'the queues drain again': (reader) =>
    rush(reader, 'queue')
      .wait(20_000)
      .set('rate', '12')
      .wait(8_000)
      .until(/keep up/),
  'more pods end the queues': (reader) =>
    rush(reader, 'queue')
      .wait(10_000)
      .press('add')
      .press('add')
      .press('add')
      .wait(25_000)
      .until(/keep up/),
  'the probe waits in the queue': (reader) => rush(reader, 'probe').until(/“still alive\?” waits/),
  'the probe is too late': (reader) => rush(reader, 'probe').until(/too late 2/),
  'a busy pod is killed': (reader) => rush(reader, 'probe').until(/killed.*1 restart/),
  'retries outlast the rush': (reader) =>
    rush(reader, 'retries')
      .wait(15_000)
      .set('rate', '12')
      .wait(30_000)
      .until(/100% failing/, { withinMs: 0 }),
  'a queue takes memory': (reader) => rush(reader, 'memory').until(/out of memory/),
  'new pods get nothing': (reader) =>
    reader
      .example('kept')
      .set('rate', '24')
      .wait(8_000)
      .until(/no connection/),
  'the connection table is shown on request': (reader) =>
    reader
      .example()
      .choose('strain', 'connections')
      .until(/Connection table of worker [\d,]+ of/, { withinMs: 0 }),
  'CoreDNS is shown on request': (reader) => reader.example().choose('strain', 'dns').until(/DNS/, { withinMs: 0 }),
  'an API server has seats': (reader) => {
    reader.example().subject = 'Pod/kube-system/kube-apiserver-kind-control-plane';
    reader.until(/Seats/, { withinMs: 0 });
  },
  'an API server is down': (reader) => {
    reader.example().subject = 'Pod/kube-system/kube-apiserver-kind-control-plane';
    reader.cluster.run('docker exec kind-control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp');
    reader.until(/not running.*API server is down/);
  },
};
