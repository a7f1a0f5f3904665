/** What its Services and its callers say about whether a workload keeps data. */
import type { Container, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { callsOf } from '../../model/app-map.ts';
import { declaredRoleOf, KEEPS_DATA, roleOf } from '../../model/app-roles.ts';
import { keyIn } from '../../model/keys.ts';
import { imageNameOf } from '../../model/name-patterns.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { podTemplateOf } from '../../model/references.ts';
import { selectsLabels } from '../../model/relations.ts';
import {
  isRelay,
  isWebPort,
  type Port,
  portsOf,
  type Sign,
  type Surroundings,
  serverSignsOf,
} from '../../model/server-signs.ts';
import { databaseIn } from '../../model/workload-data.ts';
import { type Setting, settingsOf } from '../../model/workload-settings.ts';

export interface Evidence {
  readonly around?: Surroundings;
  /** The container that runs a database or a queue. */
  readonly database?: Container;
  /** What suggests that it keeps data, unless the name of its image does. */
  readonly signs?: readonly string[];
  /** Nothing says that it keeps data, but it is only called, and seems to speak neither HTTP nor gRPC. */
  readonly isOpaque: boolean;
}

const SCHEME =
  '(?:jdbc|r2dbc):[\\w:]+|(?:postgres(?:ql)?|mysql|mariadb|mssql|sqlserver|oracle|mongodb|rediss?|amqps?|bolt|neo4j|clickhouse|cassandra|couchbase|esdb)(?:\\+\\w+)?:';
const NAMES_A_DATABASE = /\b(database|initial catalog|dbname) ?=/i;
const NAMES_A_STORE =
  /(^|[_.])(db|database|\w*sql|postgres|pg|mongo(db)?|redis|s3|amqp|kafka)[_.]*(host(_?name)?|server|addr(ess)?|endpoint|ur[il]|brokers)$|bootstrap[_.]servers$/i;

/** How these settings address the Service, if that is how a database is addressed. */
function addressOf(settings: readonly Setting[], service: string): Sign | undefined {
  const host = `${service}(?![\\w-])`;
  const url = new RegExp(`(?<![\\w+])(${SCHEME})(?://|@/*)(?:[^\\s/@]*@)?(?:[\\w-]+-\\d+\\.)?${host}`, 'i');
  const pair = new RegExp(`\\b(server|data source|host) ?= ?(?:tcp:)?${host}`, 'i');
  const whole = new RegExp(`^(?:\\w+://)?${host}`);
  const named = settings.filter(({ value }) => value.includes(service));
  const [text] = named.flatMap(({ value }) => {
    const [scheme, key] = [url.exec(value)?.[1], pair.exec(value)?.[1]];
    const database = value
      .split('\n')
      .find((line) => pair.test(line))
      ?.match(NAMES_A_DATABASE)?.[1];
    return scheme ? `${scheme}//` : database ? `${key}=…;${database}=…` : [];
  });
  if (text) return { text, isTelling: true };
  const variable = named.find(({ name, value }) => NAMES_A_STORE.test(name) && whole.test(value));
  return variable && { text: variable.name };
}

/** Each port by the number on which the pod listens. */
const targetsOf = ({ spec }: Service, { ports = [] }: Container): Port[] =>
  (spec.ports ?? []).flatMap(({ port, targetPort = port, name = '', appProtocol = '' }) => {
    const target = ports.find((one) => one.name === targetPort)?.containerPort ?? Number(targetPort);
    // The Service may offer the well-known number, and the pod listen on another.
    return [...new Set([target || port, port])].map((one) => ({ port: one, name: `${name} ${appProtocol}`.trim() }));
  });

export function evidenceIn(store: ObjectStore, workloads: readonly KubernetesObject[]): Map<string, Evidence> {
  const all = workloads.map((workload) => {
    const template = podTemplateOf(workload);
    const services = (store.list('Service', workload.metadata.namespace) as Service[]).filter((service) =>
      selectsLabels(service, template?.metadata?.labels),
    );
    const settings = template ? settingsOf(store, workload, template) : [];
    const calls = callsOf(store, workload).map((call) => ({
      ...call,
      address: addressOf(settings, call.service.replace(/.*\//, '')),
    }));
    return { workload, services, calls, containers: template?.spec?.containers ?? [] };
  });
  const everyCall = all.flatMap(({ calls }) => calls);
  return new Map(
    all.map(({ workload, services, calls, containers }): [string, Evidence] => {
      const [main] = containers;
      if (main === undefined) return [keyIn(workload), { isOpaque: false }];
      const incoming = everyCall.filter(({ service }) => services.some((one) => keyIn(one) === service));
      const addresses = incoming.flatMap(({ address }) => address ?? []);
      const byHttp = incoming.flatMap(({ scheme, port }) =>
        port && /^(http|grpc|ws)/.test(scheme ?? '') ? { port, name: 'http' } : [],
      );
      const ports = services.flatMap((service) => targetsOf(service, main));
      const isServed = ({ port }: Port): boolean => ports.some((one) => one.port === port);
      // The port and the address may be those of a proxy beside it.
      const isOwn = !containers.slice(1).some((one) => isRelay(one) && portsOf(one).some(isServed));
      const isOtherStore = (service: string): boolean =>
        KEEPS_DATA.test(service.replace(/.*[/-]/, '')) && !services.some((one) => keyIn(one) === service);
      const around: Surroundings = {
        ports: isOwn ? [...ports, ...byHttp] : [],
        address: isOwn ? (addresses.find(({ isTelling }) => isTelling) ?? addresses[0]) : undefined,
        isClient: calls.some(({ address, service }) => address || isOtherStore(service)) || undefined,
      };
      // An image that is known needs no signs.
      const isGuessed = !declaredRoleOf(workload) && !KEEPS_DATA.test(imageNameOf(main.image));
      const signs = isGuessed ? serverSignsOf(main, around)?.signs : undefined;
      const [first] = portsOf(main, [...ports, ...byHttp]);
      const isWeb = byHttp.length > 0 || roleOf(workload) === 'front' || isRelay(main);
      const isOpaque = isGuessed && !signs && !isWeb && calls.length === 0 && first && !isWebPort(main, first);
      return [keyIn(workload), { around, database: databaseIn(workload, around), signs, isOpaque: Boolean(isOpaque) }];
    }),
  );
}

export const isLikeRedis = ({ database, signs = [] }: Evidence): boolean =>
  database !== undefined && /redis|valkey|keydb|port 6379/.test([database.image, ...signs].join(' '));
