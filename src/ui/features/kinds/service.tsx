import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { viewOf } from '../../../model/views/components.ts';
import { durationText } from '../../../words/duration.ts';
import { Badge } from '../../kit/Badge.tsx';
import { Table } from '../../kit/Table.tsx';
import { useSession } from '../../session/context.ts';
import { useAddresses, useMachine } from '../../session/selectors.ts';
import { useSlowComponent, useSlowMirror } from '../../session/use-slow.ts';
import { PublicAddress } from '../cloud/PublicAddress.tsx';
import styles from '../panel/object.module.css';
import { Chips, ComponentLink, Facts, Note, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { EndpointTable } from './endpointslice.tsx';
import type { KindPage, SectionProps } from './kind.ts';
import { ABOUT } from './text.ts';

export const service: KindPage = {
  about: ABOUT.service,
  Body,
};

function Body({ of, object: service }: SectionProps<Service>) {
  const { spec, metadata } = service;
  const isHeadless = spec?.clusterIP === 'None';
  return (
    <>
      <Section title={TEXT.service}>
        <Facts
          rows={[
            [TEXT.type, spec?.type ?? 'ClusterIP'],
            [TEXT.virtualIP, isHeadless ? TEXT.headless : <code key="ip">{spec?.clusterIP ?? '–'}</code>],
          ]}
        />
        <Table
          label={TEXT.ports}
          rows={spec?.ports ?? []}
          rowKey={({ port, protocol }) => `${port}/${protocol}`}
          columns={[
            { id: 'port', label: TEXT.port, mono: true, cell: ({ port, name }) => (name ? `${port} ${name}` : port) },
            { id: 'target', label: TEXT.targetPort, mono: true, cell: ({ targetPort }) => String(targetPort ?? '–') },
            { id: 'node', label: TEXT.nodePort, mono: true, cell: ({ nodePort }) => nodePort ?? '–' },
            { id: 'protocol', label: TEXT.protocol, mono: true, cell: ({ protocol }) => protocol ?? 'TCP' },
          ]}
        />
      </Section>
      <PublicAddress of={of} service={service} />
      <Section title={TEXT.selector}>
        <Chips of={spec?.selector} />
      </Section>
      <Endpoints namespace={metadata.namespace ?? ''} name={metadata.name ?? ''} />
      {!isHeadless && <RuleLag service={`${metadata.namespace}/${metadata.name}`} />}
    </>
  );
}

const MAX_SLICES = 10;

function Endpoints({ namespace, name }: { readonly namespace: string; readonly name: string }) {
  const { mirror } = useSession();
  const slices = useSlowMirror(`service-slices:${namespace}/${name}`, () => mirror.slicesOfService(namespace, name));
  // The topic tells of changes inside the slices too, the list of keys does not: it is the newest revision that differs.
  useSlowMirror(`service-slices:${namespace}/${name}`, () =>
    slices.map((key) => mirror.object(key)?.metadata.resourceVersion).join(),
  );
  const endpoints = slices.flatMap((key) => mirror.object<EndpointSlice>(key)?.endpoints ?? []);
  return (
    <Section title={TEXT.endpoints}>
      {endpoints.length === 0 ? (
        <Note icon="warning">{TEXT.noEndpoints}</Note>
      ) : (
        <EndpointTable endpoints={endpoints} namespace={namespace} />
      )}
      {slices.slice(0, MAX_SLICES).map((key) => (
        <Note key={key}>
          EndpointSlice <ObjectLink of={key} />
        </Note>
      ))}
      {slices.length > MAX_SLICES && <Note>{TEXT.more(slices.length - MAX_SLICES)}</Note>}
    </Section>
  );
}

/** More nodes than this are not listed one by one. */
const MAX_NODES = 20;

/** Whether each node's kernel has the newest rules of this Service. */
function RuleLag({ service }: { readonly service: string }) {
  const { mirror } = useSession();
  const proxies = useAddresses().filter((address) => componentOf(address) === 'kube-proxy');
  // Of a large cluster the page knows only a few nodes' agents.
  if (isFleet(mirror)) return null;
  return (
    <Section title={TEXT.ruleLag}>
      <ul className={styles.lag}>
        {proxies.slice(0, MAX_NODES).map((address) => (
          <ProxyLag key={address} address={address} service={service} />
        ))}
      </ul>
      {proxies.length > MAX_NODES && <Note>{TEXT.moreNodes(proxies.length - MAX_NODES)}</Note>}
    </Section>
  );
}

function ProxyLag({ address, service }: { readonly address: string; readonly service: string }) {
  const process = useSlowComponent(address);
  const machine = useMachine(hostOf(address));
  const { waiting = [], lagMs = 0 } = viewOf(process, 'kube-proxy') ?? {};
  const isWaiting = waiting.includes(service);
  return (
    <li>
      <ComponentLink address={address} />
      {machine?.powered === false ? (
        <Badge tone="bad">{TEXT.rulePower}</Badge>
      ) : process?.running !== true ? (
        <Badge tone="bad">{TEXT.ruleDown}</Badge>
      ) : isWaiting ? (
        <Badge tone="warn">
          {TEXT.ruleWaiting} · {durationText(lagMs)}
        </Badge>
      ) : (
        <Badge tone="good">{TEXT.ruleCurrent}</Badge>
      )}
    </li>
  );
}
