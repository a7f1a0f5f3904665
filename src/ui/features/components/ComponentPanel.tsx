import { createElement } from 'react';
import type { ComponentName, ComponentView, RunningComponent } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { COMPONENTS, componentName } from '../../../scene/kit/components.ts';
import { Badge } from '../../kit/Badge.tsx';
import { Icon } from '../../kit/icons.tsx';
import { CLOUD } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { useSlowComponent } from '../../session/use-slow.ts';
import { CloudPanel } from '../cloud/CloudPanel.tsx';
import { AutoscaledNodes } from '../cloud/NodeAutoscaling.tsx';
import { whenText } from '../panel/numbers.ts';
import { Facts, Head, Lead, Note, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { BreakIt } from '../selection/BreakIt.tsx';
import { Diagnosis } from '../selection/Diagnosis.tsx';
import { Cni, Containerd, CoreDns, Kindnet, MachineProcess } from './agents.tsx';
import { ApiServer } from './api-server.tsx';
import { DESCRIPTIONS } from './component-text.ts';
import { ControllerManager } from './controller-manager.tsx';
import { Etcd, EtcdDown } from './etcd.tsx';
import { KubeProxy } from './kube-proxy.tsx';
import { Kubelet } from './kubelet.tsx';
import { LastAct } from './LastAct.tsx';
import { Scheduler } from './scheduler.tsx';

type InternalsOf = {
  readonly [Name in ComponentName]?: (props: { readonly process: RunningComponent<Name> }) => React.ReactNode;
};

const INTERNALS: InternalsOf = {
  apiserver: ApiServer,
  etcd: Etcd,
  scheduler: Scheduler,
  'controller-manager': ControllerManager,
  'cloud-controller-manager': ControllerManager,
  'cluster-autoscaler': AutoscaledNodes,
  cloud: CloudPanel,
  kubelet: Kubelet,
  containerd: Containerd,
  cni: Cni,
  'kube-proxy': KubeProxy,
  kindnet: Kindnet,
  coredns: CoreDns,
  machine: MachineProcess,
};

/** One process: what it does and does not do, and what it is busy with. */
export function ComponentPanel({ address }: { readonly address: string }) {
  const process = useSlowComponent(address);
  const component = componentOf(address);
  const host = hostOf(address);
  const about = DESCRIPTIONS[component];
  const target: Selection = { type: 'component', address };
  return (
    <>
      <Head
        kicker={address === CLOUD ? TEXT.outsideOfCluster : `${TEXT.component} ${TEXT.onHost(host)}`}
        title={componentName(component)}
        badge={<State process={process} />}
      >
        {about !== undefined && (
          <Lead>
            {about.does} {about.doesNot}
          </Lead>
        )}
      </Head>
      <Diagnosis of={address} />
      {process === undefined ? (
        <Section title={TEXT.status}>
          <Note>{TEXT.unknownComponent}</Note>
        </Section>
      ) : process.running ? (
        <Internals process={process} />
      ) : component === 'etcd' ? (
        <EtcdDown address={address} />
      ) : null}
      <LastAct address={address} />
      <BreakIt target={target} />
      {process?.running === true && address !== CLOUD && <Origin process={process} />}
    </>
  );
}

function Internals<Name extends ComponentName>({ process }: { readonly process: RunningComponent<Name> }) {
  const Panel: InternalsOf[Name] = INTERNALS[process.component];
  return Panel === undefined ? null : createElement(Panel, { process });
}

function State({ process }: { readonly process: ComponentView | undefined }) {
  if (process?.running !== true) {
    return (
      <Badge tone="bad">
        <Icon name="cross" size={11} />
        {TEXT.down}
      </Badge>
    );
  }
  const leading = 'leading' in process.view ? process.view.leading : undefined;
  const text = leading === true ? TEXT.leading : leading === false ? TEXT.standby : TEXT.running;
  return (
    <Badge tone={leading === false ? 'neutral' : 'good'}>
      <Icon name={leading === false ? 'pause' : 'check'} size={11} />
      {text}
    </Badge>
  );
}

/** Static pods run most of the control plane: the pod is what the API knows of the process. */
function Origin({ process: { component, host, startedAt } }: { readonly process: ComponentView }) {
  const { mirror } = useSession();
  const pod = COMPONENTS[component]?.pod;
  const key = `Pod/kube-system/${pod}-${host}`;
  return (
    <Section title={TEXT.process}>
      <Facts
        rows={[
          [TEXT.startedAt, whenText(startedAt, TEXT.beforeStart)],
          [TEXT.node, <ObjectLink key="node" of={`Node//${host}`} />],
          pod !== undefined && mirror.object(key) !== undefined && [TEXT.pod, <ObjectLink key="pod" of={key} />],
        ]}
      />
    </Section>
  );
}
