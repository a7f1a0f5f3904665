/** What the diagram says about a workload: its kind, its Services, its configuration and its volumes. */
import type * as Api from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { AppMap } from '../../../model/apps/app-map.ts';
import { roleOf } from '../../../model/apps/app-roles.ts';
import { imageNameOf, isDataRole, softwareOfImage } from '../../../model/apps/known-images.ts';
import { databaseIn } from '../../../model/apps/workload-data.ts';
import { creatorNotedOn } from '../../../model/import/creators.ts';
import { isAssumed } from '../../../model/objects/assumed.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { podTemplateOf, referencesOf } from '../../../model/objects/references.ts';
import { WORDS } from '../text.ts';
import type { Part, Row } from './parts.ts';
import { MOST_PORTS, portsOf } from './ports.ts';
import { scheduleText } from './schedule.ts';
import { volumesOf } from './volumes.ts';

const MOST_ROWS = 3;

/** Kustomize appends it to a generated name. It would outdate the diagram with every change of a setting. */
const CONTENT_HASH = /-[24-9bcdfghkmt]{10}$/;

/** `web-deployment` and `web-svc` have the same name, as far as a reader cares. */
const stemOf = (name: string): string =>
  name.replace(/-(deploy(ment)?|wl|sts|svc|srv|service|headless|cluster-?ip)$/, '');

export function workloadPart(
  store: ObjectStore,
  object: KubernetesObject,
  services: readonly Api.Service[],
  map: AppMap,
): Part {
  const portsAt = (service: Api.Service): string =>
    portsOf(
      service,
      [...map.calls, ...map.entrances.filter(({ how }) => how === 'route')].flatMap((call) =>
        call.service === keyIn(service) ? call.port : [],
      ),
    );
  const { name, namespace } = object.metadata;
  const namesake = [name, stemOf(name)].flatMap((wanted, i) =>
    services.filter(
      ({ metadata, spec }) => (i === 0 ? metadata.name : stemOf(metadata.name)) === wanted && spec.ports?.length,
    ),
  )[0];
  // The card may lack the release's name, and so may the Service.
  const own =
    namesake ?? services.find(({ metadata, spec }) => name.endsWith(`-${metadata.name}`) && spec.ports?.length);
  // Charts give nearly every StatefulSet a headless twin of its Service, which says nothing new. Nor does
  // another name for the same ports.
  const others = services
    .filter((one) => one !== own && !(own && one.spec.clusterIP === 'None'))
    .filter((one) => !own || portsAt(one) !== portsAt(own))
    .map((one): Row => ({ sign: 'service', name: one.metadata.name, note: portsAt(one) }));
  const named = (kind: string, sign: Row['sign']): Row[] =>
    referencesOf(object).flatMap((one) => {
      const found = store.get(kind, one.namespace, one.name);
      const isUnused = one.isOptional && !found;
      const isRoutine = one.field === 'imagePullSecrets' || one.name === 'kube-root-ca.crt';
      return one.kind === kind && !isUnused && !isRoutine
        ? {
            sign,
            name: one.name.replace(CONTENT_HASH, ''),
            isObject: true,
            note: found && isAssumed(found) ? originOf(found) : undefined,
          }
        : [];
    });
  return {
    id: keyIn(object),
    type: 'workload',
    name,
    namespace,
    kind: kindOf(store, object),
    role: roleOf(object) ?? (object.kind.endsWith('Job') ? 'job' : undefined),
    ports: (own && portsAt(own)) || undefined,
    images: isAssumed(object) ? [] : map.workloads.length > MOST_WITH_IMAGES ? productOf(object) : imagesOf(object),
    rows: [
      ...(object.kind === 'CronJob'
        ? [{ sign: 'text', name: scheduleText((object as Api.CronJob).spec) } as const]
        : []),
      ...fewOf(numberedAsOne(others), MOST_ROWS),
      ...hostPortsOf(object),
      ...named('ConfigMap', 'config'),
      ...named('Secret', 'secret'),
      // The size of a stand-in's volume is made up.
      ...(isAssumed(object) ? [] : fewOf(volumesOf(store, object), MOST_ROWS)),
    ],
  };
}

function originOf(placeholder: KubernetesObject): string {
  const creator = creatorNotedOn(placeholder);
  return creator ? WORDS.createdBy({ ...creator }) : WORDS.expected;
}

const MOST_WITH_IMAGES = 16;
/** In characters. A longer name goes without its publisher. */
const LONGEST_IMAGE = 22;

/** Only a database or a queue has its version. The app's own tags would outdate the diagram with every release. */
function imagesOf(object: KubernetesObject): string[] {
  const all = (podTemplateOf(object)?.spec?.containers ?? []).map(({ image = '' }) => {
    const name = imageNameOf(image);
    const version =
      (isDataRole(softwareOfImage(image)?.role) &&
        !name.includes('-') &&
        /^[^@]*(:v?\d[\w.-]*)(?=$|@)/.exec(image)?.[1]?.replace(/^(?=.{13})(:v?\d+(\.\d+)?).+/, '$1…')) ||
      '';
    const publisher = /(?:^|\/)(?!library\/)([\w-]+\/)[^/]+$/.exec(image)?.[1] ?? '';
    return ((publisher + name + version).length > LONGEST_IMAGE ? name : publisher + name) + version;
  });
  // A sidecar that exports metrics is no part of the architecture.
  const names = all.filter((name, i) => i === 0 || !/[-_]exporter$/.test(name));
  const isNews = names.some((name) => !`-${object.metadata.name}`.endsWith(`-${name.replace(/.*\//, '')}`));
  return isNews ? [...new Set(names)].filter(Boolean) : [];
}

/** The image says which database or queue it is, where a name such as `db` does not. */
function productOf(object: KubernetesObject): string[] {
  const image = imageNameOf(podTemplateOf(object)?.spec?.containers[0]?.image);
  const isNews =
    databaseIn(object) !== undefined && !image.includes('-') && !object.metadata.name.includes(image.slice(0, 5));
  return isNews && /store|queue/.test(roleOf(object) ?? '') ? [image] : [];
}

function hostPortsOf(object: KubernetesObject): Row[] {
  const ports = podTemplateOf(object)?.spec?.containers.flatMap((one) => one.ports ?? []) ?? [];
  const numbers = new Set(ports.flatMap(({ hostPort }) => (hostPort ? `:${hostPort}` : [])));
  return numbers.size > 0
    ? [{ sign: 'text', name: `hostPort ${fewNames([...numbers], MOST_PORTS)}`, isList: true }]
    : [];
}

/** `redis-0`, `redis-1` and `redis-2` become `redis-{0,1,2}`. */
function numberedAsOne(rows: readonly Row[]): Row[] {
  const unnumbered = ({ name }: Row): string => name.replace(/(?<=-)\d+$/, '');
  return rows.flatMap((row) => {
    const stem = unnumbered(row);
    const all = rows.filter((one) => unnumbered(one) === stem);
    if (all.length === 1) return row;
    return row === all[0] ? { ...row, name: `${stem}{${all.map(({ name }) => name.slice(stem.length))}}` } : [];
  });
}

export function fewNames(all: readonly string[], most: number): string {
  const names = [...new Set(all)];
  return names.length > most + 2
    ? `${names.slice(0, most).join(', ')} ${WORDS.more(names.length - most)}`
    : names.join(', ');
}

export const fewOf = (rows: Row[], most: number): Row[] =>
  rows.length > most + 1
    ? [...rows.slice(0, most), { sign: rows[0]?.sign ?? 'text', name: WORDS.more(rows.length - most) }]
    : rows;

/** The number is what the manifests ask for, and not what happens to run. */
function kindOf(store: ObjectStore, { kind, metadata, ...object }: KubernetesObject): string {
  if (isAssumed({ metadata })) return WORDS.standIn;
  const scaler = (store.list('HorizontalPodAutoscaler', metadata.namespace) as Api.HorizontalPodAutoscaler[]).find(
    ({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === metadata.name,
  );
  if (scaler) return `${kind} ×${scaler.spec.minReplicas ?? 1}–${scaler.spec.maxReplicas}`;
  const { replicas = 1 } = (object as Partial<Api.Deployment>).spec ?? {};
  return replicas === 1 ? kind : `${kind} ×${replicas}`;
}
