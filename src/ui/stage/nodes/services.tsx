import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import { hueOf } from '../../kit/hues.ts';
import { useSession } from '../../session/context.ts';
import { splitKey } from '../../session/keys.ts';
import type { Mirror } from '../../session/mirror.ts';
import { useMirror, useObject } from '../../session/selectors.ts';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { ServiceBand } from './ServiceBand.tsx';
import styles from './services.module.css';

/** A Service of the user's: one address, and how many pods are behind it. */
export const ServiceNode = memo(function ServiceNode({ data: { key } }: NodeProps<FlowNode>) {
  const { mirror } = useSession();
  const { name, address, ports, ready, all } = useService(key);
  const { services, measures, hasBand } = useDrawn().layout;
  const { width = 0 } = services.find(({ id }) => id === key)?.rect ?? {};
  const isAsked = useMirror('users', () =>
    mirror.users.some(({ service, total }) => service === key && total.sent > 0),
  );
  const behind = all === 0 ? TEXT.nobodyBehind : TEXT.podsBehind(ready, all);
  // On a low view all of it is one line, and what has no room is left out.
  const isOneLine = measures.type === 'small';
  const afterName = width - 2 * measures.name - 24 - (name.length + 8) * 7.2;
  const showsAddress = afterName > address.length * 7.4 + 10;
  const showsBehind = !isOneLine || afterName - (showsAddress ? address.length * 7.4 + 10 : 0) > behind.length * 6.3;
  return (
    <Part
      id={key}
      label={spokenService(name, address, ready, all)}
      className={`${card.card} ${styles.service}`}
      style={{ '--hue': hueOf('kube-proxy') }}
    >
      <span className={styles.head}>
        <i className={card.mark} />
        <b className={card.name}>{`${TEXT.service} ${name}`}</b>
      </span>
      {hasBand ? (
        <ServiceBand of={key} address={address} ports={ports} />
      ) : (
        <>
          {showsAddress && <span className={styles.address}>{address}</span>}
          {afterName > address.length * 7.4 + 10 + ports.length * 108 &&
            !isOneLine &&
            ports.map((port) => <span key={port}>{TEXT.nodePort(port)}</span>)}
          {showsBehind && (
            <span className={(all > 0 || isAsked) && ready === 0 ? `${styles.behind} ${card.bad}` : styles.behind}>
              {behind}
            </span>
          )}
        </>
      )}
    </Part>
  );
});

/** The cluster's own Services: small, but each can be selected. */
export const SystemServicesNode = memo(function SystemServicesNode(_: NodeProps<FlowNode>) {
  const { systemServices, cards, hasBand } = useDrawn().layout;
  const origin = cards['system-services']!;
  return (
    <div className={hasBand ? styles.system : `${card.card} ${styles.system}`}>
      {systemServices.map(({ id, rect }) => (
        <SystemService
          key={id}
          id={id}
          style={{ left: rect.x - origin.x - 1, top: rect.y - origin.y - 1, width: rect.width, height: rect.height }}
        />
      ))}
    </div>
  );
});

function SystemService({ id, style }: { readonly id: string; readonly style: React.CSSProperties }) {
  const { name, address, ready, all } = useService(id);
  return (
    <Part id={id} label={spokenService(name, address, ready, all)} className={styles.one} style={style}>
      {name}
    </Part>
  );
}

const spokenService = (name: string, address: string, ready: number, all: number): string =>
  `${TEXT.service} ${name}, ${address}, ${all === 0 ? TEXT.noEndpoints : TEXT.endpoints(ready, all)}`;

interface ServiceView {
  readonly name: string;
  readonly address: string;
  /** Ports on every node. */
  readonly ports: readonly number[];
  readonly ready: number;
  readonly all: number;
}

function useService(key: string): ServiceView {
  const { mirror } = useSession();
  const service = useObject<Service>(key);
  const { namespace, name } = splitKey(key);
  const topic = `service-slices:${namespace}/${name}`;
  const slices = useMirror(topic, () => mirror.slicesOfService(namespace, name));
  const { ready, all } = useMirror(topic, () => countEndpoints(mirror, slices));
  const { clusterIP, ports = [] } = service?.spec ?? {};
  const isHeadless = clusterIP === 'None' || clusterIP === '';
  return {
    name,
    address: isHeadless ? TEXT.headless : `${clusterIP}:${ports.map(({ port }) => port).join(',')}`,
    ports: ports.flatMap(({ nodePort }) => (nodePort === undefined ? [] : [nodePort])),
    ready,
    all,
  };
}

/** Cached by the slices themselves, so that equal counts are the same value. */
const counts = new WeakMap<readonly string[], { ready: number; all: number }>();

function countEndpoints(mirror: Mirror, slices: readonly string[]): { readonly ready: number; readonly all: number } {
  let ready = 0;
  let all = 0;
  for (const key of slices) {
    for (const { conditions } of mirror.object<EndpointSlice>(key)?.endpoints ?? []) {
      all += 1;
      if (conditions?.ready !== false) ready += 1;
    }
  }
  const before = counts.get(slices);
  if (before?.ready === ready && before.all === all) return before;
  const now = { ready, all };
  counts.set(slices, now);
  return now;
}
