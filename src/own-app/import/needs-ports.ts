/** A container need not declare its ports, so an unknown image is taken to listen where its Services and probes expect it to. */

import { imageNamed } from '../../engine/cluster.ts';
import type { Service } from '../../model/api/generated/types.ts';
import { containersOf } from '../../model/api/pod-template.ts';
import { fieldsAt } from '../../model/api/unvalidated.ts';
import { distinct } from '../../model/lists.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { onlyProbedPortsOf } from '../../model/pods/probed-ports.ts';
import { descriptionOf, IMAGES, keyOfImage } from '../shared/image-descriptions.ts';
import { foundIn, type KnownApp } from './app-calls.ts';
import type { App, Assumption } from './needs.ts';
import { fieldsOf } from './survey.ts';

interface Undeclared {
  readonly namespace: string;
  readonly workload: string;
  readonly image: string;
  readonly port: number;
}

function undeclaredIn({ store, behind, calls }: KnownApp): Undeclared[] {
  return [...behind].flatMap(([key, workloads]) => {
    const { namespace, name } = splitKey(key);
    const { ports = [], clusterIP } = (store.get('Service', namespace, name) as Service).spec;
    // The name of a headless Service leads straight to its pods.
    const targets =
      clusterIP === 'None'
        ? calls.map(({ service, port }) => service === key && port)
        : ports.map(({ port, targetPort }) => targetPort ?? port);
    return workloads.flatMap((workload) => {
      const template = podTemplateOf(workload);
      if (template === undefined) return [];
      const declared = containersOf(template).flatMap(({ ports = [] }) => ports.map((one) => one.containerPort));
      const image = template.spec?.containers.find((one) => one.image && !imageNamed(one.image).known)?.image;
      if (image === undefined || declared.length === 0) return [];
      return targets.flatMap((port) =>
        typeof port === 'number' && port > 0 && port < 65_536 && !declared.includes(port)
          ? { namespace, workload: workload.metadata.name, image, port }
          : [],
      );
    });
  });
}

function onlyProbedIn({ store }: KnownApp): Undeclared[] {
  return WORKLOAD_KINDS.flatMap((kind) => store.list(kind)).flatMap((object) => {
    const template = podTemplateOf(object);
    const { namespace = 'default', name: workload } = object.metadata;
    return (template ? containersOf(template) : []).flatMap((container) => {
      const { image = '' } = container;
      if (imageNamed(image).known) return [];
      return onlyProbedPortsOf(container).map((port) => ({ namespace, workload, image, port }));
    });
  });
}

/** `earlier` are the ConfigMaps in which other assumptions describe images. */
export function undeclaredPorts(app: App, earlier: readonly object[]): Assumption {
  const all = foundIn(app, (known) => [...undeclaredIn(known), ...onlyProbedIn(known)]);
  const found = distinct(all.map(({ namespace }) => namespace)).flatMap((namespace) => {
    const isIt = (one: object): boolean =>
      fieldsAt(one, 'metadata').name === IMAGES && fieldsAt(one, 'metadata').namespace === namespace;
    const data = { ...fieldsAt(earlier.find(isIt) ?? app.cluster.get('ConfigMap', namespace, IMAGES), 'data') };
    // Whoever has described an image knows it best.
    const described = Object.values(data)
      .map((text) => fieldsOf(String(text)))
      .flatMap(({ image, inherit }) => (inherit ? [] : `${image}:`));
    const own = all.filter(
      (one) => one.namespace === namespace && !described.some((name) => `${one.image}:`.startsWith(name)),
    );
    if (own.length === 0 || app.objects.some(isIt)) return [];
    for (const { image } of own) {
      const ports = distinct(own.flatMap((one) => (one.image === image ? one.port : [])));
      data[keyOfImage(image)] = descriptionOf(image, fieldsOf(String(data[keyOfImage(image)] ?? '')), { ports });
    }
    return { own, object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: IMAGES, namespace }, data } };
  });
  const names = found.flatMap(({ own }) => own.map(({ workload, port }) => `${workload}:${port}`));
  return { kind: 'ports', names: distinct(names), objects: found.map(({ object }) => object) };
}
