import type { ReactNode } from 'react';
import type { BalancerView, CloudView, RunningComponent } from '../../../model/cluster.ts';
import { Badge } from '../../kit/Badge.tsx';
import { TEXT } from '../../kit/cloud-text.ts';
import { Table } from '../../kit/Table.tsx';
import { Facts, Note, ObjectLink, Section } from '../panel/parts.tsx';
import styles from './CloudPanel.module.css';

const nodeLink = (name: string): ReactNode => <ObjectLink of={`Node//${name}`} />;

const More = ({ all, shown }: { readonly all: number; readonly shown: readonly unknown[] }): ReactNode =>
  all > shown.length && <Note>{TEXT.andMore(all - shown.length)}</Note>;

/** The cloud's console: its API, and all that the cluster rents. */
export function CloudPanel({ process }: { readonly process: RunningComponent<'cloud'> }): ReactNode {
  const cloud = process.view;
  const { api, lastRefusal, balancers, quotas } = cloud;
  return (
    <>
      <Section title={TEXT.sections.api}>
        <Facts
          rows={[
            [
              TEXT.state,
              <Badge key="api" tone={api === 'works' ? 'good' : 'bad'}>
                {TEXT.api[api]}
              </Badge>,
            ],
            [TEXT.quota, TEXT.ofQuota(balancers.length, quotas['load-balancers'])],
            lastRefusal !== null && [TEXT.lastRefusal, lastRefusal.error],
          ]}
        />
      </Section>
      {balancers.map((balancer) => (
        <Section key={balancer.name} title={`${TEXT.balancer} ${balancer.service}`}>
          <Balancer of={balancer} />
        </Section>
      ))}
      <Machines {...cloud} />
      <Routes {...cloud} />
      <Disks {...cloud} />
    </>
  );
}

const TONES = {
  active: 'good',
  creating: 'warn',
  deleting: 'warn',
  stopped: 'bad',
  healthy: 'good',
  unhealthy: 'bad',
  unknown: 'unknown',
  running: 'good',
  gone: 'bad',
} as const;

/** One load balancer, and what it thinks of each node. */
export function Balancer({ of }: { readonly of: BalancerView }): ReactNode {
  const { service, address, ports, phase, sourceRanges, healthPort, backends, machines } = of;
  return (
    <div className={styles.details}>
      <Facts
        rows={[
          [
            TEXT.state,
            <Badge key="phase" tone={TONES[phase]}>
              {TEXT.phases[phase]}
            </Badge>,
          ],
          phase !== 'creating' && [
            TEXT.address,
            <code key="address">{`${address}:${ports.map(({ port }) => port)}`}</code>,
          ],
          [TEXT.service, <ObjectLink key="service" of={`Service/${service}`} />],
          [TEXT.openTo, sourceRanges.join(', ') || TEXT.everybody],
          [TEXT.check, TEXT.checkOn(healthPort)],
        ]}
      />
      <Table
        label={TEXT.check}
        rows={backends}
        rowKey={({ machine }) => machine}
        empty={TEXT.noNodes}
        columns={[
          { id: 'node', label: TEXT.node, cell: ({ machine }) => nodeLink(machine) },
          {
            id: 'health',
            label: TEXT.check,
            cell: ({ health }) => <Badge tone={TONES[health]}>{TEXT.health[health]}</Badge>,
          },
        ]}
      />
      <More all={machines} shown={backends} />
    </div>
  );
}

const Machines = ({ instances, counts }: CloudView): ReactNode => (
  <Section title={TEXT.sections.machines}>
    <Table
      label={TEXT.sections.machines}
      rows={instances}
      rowKey={({ name }) => name}
      columns={[
        { id: 'name', label: TEXT.machine, cell: ({ name }) => nodeLink(name) },
        { id: 'zone', label: TEXT.zone, cell: ({ zone }) => zone },
        {
          id: 'state',
          label: TEXT.state,
          cell: ({ state }) => <Badge tone={TONES[state]}>{TEXT.states[state]}</Badge>,
        },
      ]}
    />
    <More all={counts.machines} shown={instances} />
  </Section>
);

const Routes = ({ routes, counts }: CloudView): ReactNode => (
  <Section title={TEXT.sections.routes}>
    <Table
      label={TEXT.sections.routes}
      rows={routes}
      rowKey={({ name }) => name}
      empty={TEXT.noRoutes}
      columns={[
        { id: 'range', label: TEXT.range, mono: true, cell: ({ name }) => name },
        {
          id: 'to',
          label: TEXT.machine,
          cell: ({ machine, isBlackhole }) => (isBlackhole ? TEXT.nowhere(machine) : nodeLink(machine)),
        },
      ]}
    />
    <More all={counts.routes} shown={routes} />
  </Section>
);

const Disks = ({ disks, counts }: CloudView): ReactNode => (
  <Section title={TEXT.sections.disks}>
    <Table
      label={TEXT.sections.disks}
      rows={disks}
      rowKey={({ name }) => name}
      empty={TEXT.noDisks}
      columns={[
        {
          id: 'name',
          label: TEXT.disk,
          cell: ({ name, sizeGiB }) => (
            <ObjectLink of={`PersistentVolume//${name}`}>{`${name.slice(0, 9)} · ${sizeGiB} GiB`}</ObjectLink>
          ),
        },
        { id: 'zone', label: TEXT.zone, cell: ({ zone }) => zone },
        { id: 'at', label: TEXT.machine, cell: ({ machine }) => (machine ? nodeLink(machine) : TEXT.detached) },
      ]}
    />
    <More all={counts.disks} shown={disks} />
  </Section>
);
