import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import type { EtcdState } from '../../engine/components/etcd/state.ts';
import { filled, type Reading } from '../../model/steps/steps.ts';
import { endpointsOf, hostsOf, podsOf, rulesOf } from '../../runs/steps/counting.ts';
import { isWithin } from '../../runs/steps/fields.ts';
import { Performer, type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import type { Sample, StopData, Trial } from '../format/calls.ts';
import type { Control } from '../format/lesson.ts';
import { stopRunOf } from './stops.ts';

/** Tries a value of a stop's control in a copy of the cluster, or in `host`. */
export function attempt(original: SimulatedCluster, stopData: StopData, value: number, host?: StepHost): Trial {
  const names = { ...stopData.names, value, valueMs: Math.round(value * 1000) };
  const stop = filled(stopData.stop, names);
  const control = stop.control as Control;
  const choice = control.choices?.[value];
  const ground =
    host ?? stepHostOf(choice?.cluster ? createCluster({ ...original.options, ...choice.cluster }) : original.fork());
  const { cluster } = ground;
  const old = new Set(cluster.list('Pod').map(({ metadata }) => metadata.uid));
  const performer = new Performer(ground, filled(stopData.files, names));
  const readings = sampled(performer, control.readings ?? []);
  performer.inTurn(choice?.do ?? [], `control.choices[${value}].do`);
  performer.inTurn(control.do ?? [], 'control.do');
  if (control.seconds === undefined) performer.untilQuiet();
  else performer.pass(control.seconds * 1000);
  const made = podsOf(cluster, 'all', { are: 'new' }, old).map(({ metadata }) => metadata.name ?? '');
  const stopRun = stopRunOf(performer.watch, stop);
  const decision = cluster.schedulingDecision('default', made[0] ?? '');
  const seconds = cluster.users().at(-1)?.seconds ?? [];
  const requests = seconds.filter(({ at }) => at + 1000 > stopRun.since);
  return { ...stopRun, ...sceneOf(cluster), made, decision, requests, readings };
}

/** Lists that take in every change of the readings from now on. */
function sampled(performer: Performer, readings: readonly Reading[]): readonly Sample[][] {
  const { watch } = performer;
  const lanes = readings.map((reading) => ({ reading, samples: [] as Sample[] }));
  performer.onLook = () => {
    for (const { reading, samples } of lanes) {
      const value = watch.count(reading);
      if (samples.at(-1)?.value !== value)
        samples.push({ at: watch.cluster.now, value, holds: isWithin(value, reading.count) });
    }
  };
  performer.onLook();
  return lanes.map(({ samples }) => samples);
}

function sceneOf(cluster: SimulatedCluster): Pick<Trial, 'nodes' | 'pods' | 'listed' | 'rules' | 'members'> {
  const { kernel } = cluster;
  const nodes = cluster
    .list('Node')
    .filter(({ metadata }) => metadata.labels?.['node-role.kubernetes.io/control-plane'] === undefined);
  const services = cluster
    .list('Service', 'default')
    .flatMap(({ metadata: { name = '' } }) => (name === 'kubernetes' ? [] : name));
  const proxies = hostsOf(cluster, 'kube-proxy');
  const rules = nodes.map(({ metadata: { name: node = '' } }) => ({
    node,
    isKeptUp: proxies.includes(node),
    addresses: services.flatMap((service) => rulesOf(cluster, node, service)),
  }));
  const members = [...kernel.machines.values()]
    .filter(({ ran }) => ran.has('etcd'))
    .map(({ name: host }) => {
      const state = kernel.state<EtcdState>(`etcd@${host}`);
      return { host, role: state?.raft?.role ?? 'down', revision: state?.store.revision ?? 0 };
    });
  const listed = services.length === 0 ? undefined : services.flatMap((service) => endpointsOf(cluster, service));
  return { nodes, pods: cluster.list('Pod'), listed, rules, members };
}
