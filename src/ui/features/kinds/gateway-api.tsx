import { Fragment } from 'react';
import english from '../../../languages/en/kinds/gateway.json';
import {
  type Gateway,
  type GatewayClass,
  gatewayServedBy,
  type HTTPRoute,
  type ReferenceGrant,
  type RouteRule,
} from '../../../model/api/gateway.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import {
  isGateway,
  isHttpRoute,
  matchText,
  parentKey,
  redirectText,
  routeConditions,
  sharesOf,
} from '../../../model/network/gateways.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { listed } from '../../../words/lists.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { Conditions } from '../panel/Conditions.tsx';
import styles from '../panel/object.module.css';
import { Facts, Note, ObjectLink, ObjectList, Section, Warn } from '../panel/parts.tsx';
import type { KindPage, SectionProps } from './kind.ts';

const TEXT = catalogue('kinds/gateway', english);

/** The kinds of Gateway API, which are custom resources. */
export const GATEWAY_KINDS: Readonly<Record<string, KindPage>> = {
  GatewayClass: { about: TEXT.about.gatewayClass, Body: ClassBody },
  Gateway: { about: TEXT.about.gateway, Body: GatewayBody },
  HTTPRoute: { about: TEXT.about.httpRoute, Body: RouteBody },
  ReferenceGrant: { about: TEXT.about.referenceGrant, Body: GrantBody },
};

function useKeys(kinds: readonly string[], isMeant: (object: KubernetesObject) => boolean): string[] {
  const { mirror } = useSession();
  useRevision();
  return kinds
    .flatMap((kind) => mirror.keysOfKind(kind))
    .filter((key) => isMeant(mirror.object(key) as KubernetesObject));
}

function ClassBody({ object: { metadata, spec, status } }: SectionProps<GatewayClass>) {
  const gateways = useKeys(['Gateway'], (one) => isGateway(one) && one.spec.gatewayClassName === metadata.name);
  return (
    <>
      <Section title={TEXT.controller}>
        <code>{spec?.controllerName}</code>
      </Section>
      <Conditions of={status?.conditions} />
      <Section title={TEXT.gateways}>
        <ObjectList keys={gateways} />
      </Section>
    </>
  );
}

function GatewayBody({ of, object: { spec, status } }: SectionProps<Gateway>) {
  const proxy = useKeys(['Deployment', 'Service'], (one) => `Gateway/${gatewayServedBy(one)}` === of);
  const routes = useKeys(
    ['HTTPRoute'],
    (one) => isHttpRoute(one) && (one.spec.parentRefs ?? []).some((parent) => parentKey(one, parent) === of),
  );
  return (
    <>
      <Section title="Gateway">
        <Facts
          rows={[
            [TEXT.class, <ObjectLink key="class" of={`GatewayClass//${spec?.gatewayClassName}`} />],
            [TEXT.address, status?.addresses?.map(({ value }) => value).join(', ') ?? TEXT.noAddress],
          ]}
        />
      </Section>
      <Conditions of={status?.conditions} />
      {spec?.listeners?.map(({ name, protocol, port, hostname, allowedRoutes }) => {
        const { attachedRoutes = 0, conditions = [] } = status?.listeners?.find((one) => one.name === name) ?? {};
        const problem = conditions.findLast((one) => one.status === 'False' && one.type !== 'Conflicted');
        return (
          <Section key={name} title={TEXT.listener(name)}>
            <Facts
              rows={[
                [TEXT.port, `${port} ${protocol}`],
                [TEXT.hosts, hostname ?? TEXT.anyHost],
                [TEXT.routesFrom, TEXT.from[allowedRoutes?.namespaces?.from ?? 'Same']],
                [TEXT.attached, attachedRoutes],
              ]}
            />
            {problem && <Warn>{`${problem.reason}: ${problem.message}`}</Warn>}
          </Section>
        );
      })}
      <Section title={TEXT.routes}>
        <ObjectList keys={routes} />
      </Section>
      <Section title={TEXT.proxy}>
        <Facts rows={proxy.map((key) => [splitKey(key).kind, <ObjectLink key={key} of={key} />])} />
      </Section>
    </>
  );
}

function RouteBody({ object: route }: SectionProps) {
  if (!isHttpRoute(route)) return null;
  const { hostnames, rules = [], parentRefs = [] } = route.spec;
  return (
    <>
      <Section title={TEXT.rules}>
        <Facts rows={[[TEXT.hosts, hostnames?.join(', ') ?? TEXT.anyHost]]} />
        <table className={styles.table} aria-label={TEXT.rules}>
          <thead>
            <tr>
              <th scope="col">{TEXT.match}</th>
              <th scope="col">{TEXT.backend}</th>
            </tr>
          </thead>
          <tbody>
            {[...rules.entries()].map(([number, rule]) => (
              <Rule key={number} route={route} rule={rule} />
            ))}
          </tbody>
        </table>
      </Section>
      {[...new Set(parentRefs.map((parent) => parentKey(route, parent)))].map((key) => {
        // Of several listeners of one Gateway, one that refuses the route matters most.
        const all = routeConditions(route, key).sort(
          (one, other) => Number(one.status === 'False') - Number(other.status === 'False'),
        );
        return (
          <Fragment key={key}>
            <Section title={TEXT.parent}>
              <ObjectLink of={key} />
              {all.length === 0 && <Note icon="warning">{TEXT.noStatus}</Note>}
            </Section>
            <Conditions of={[...new Map(all.map((one) => [one.type, one])).values()]} />
          </Fragment>
        );
      })}
    </>
  );
}

function Rule({ route, rule }: { readonly route: HTTPRoute; readonly rule: RouteRule }) {
  const shares = sharesOf(route, rule);
  const redirect = redirectText(rule);
  return (
    <tr>
      <th scope="row">
        <code>{(rule.matches ?? [{}]).map(matchText).join(' | ')}</code>
        <small className={styles.block}>{rule.filters?.map(({ type }) => type).join(', ')}</small>
      </th>
      <td>
        {[...shares.entries()].map(([number, { service, percent }]) => (
          <div key={number}>
            <ObjectLink of={service} /> {shares.length > 1 && `${percent}%`}
          </div>
        ))}
        {shares.length === 0 && (redirect === undefined ? TEXT.noBackend : TEXT.redirect(redirect))}
      </td>
    </tr>
  );
}

function GrantBody({ object }: SectionProps<ReferenceGrant>) {
  const { from = [], to = [] } = object.spec ?? {};
  return (
    <Section title={TEXT.grants}>
      <Facts
        rows={[
          [TEXT.mayRefer, listed(from.map(({ kind, namespace }) => TEXT.inNamespace(kind, namespace)))],
          [TEXT.to, listed(to.map(({ kind, name }) => (name ? `${kind} ${name}` : TEXT.every(kind))))],
        ]}
      />
    </Section>
  );
}
