/** The Secrets and ConfigMaps that an app expects. */

import { type Fields, fieldsAt, listAt, stringsIn } from '../../model/api/unvalidated.ts';
import { imageNameOf, softwareOfImage } from '../../model/apps/known-images.ts';
import { CREATED_BY } from '../../model/import/creators.ts';
import { distinct } from '../../model/lists.ts';
import { creatorOf } from './creators.ts';
import { type App, type Assumption, keysNamedIn, makersOf, missing, placeholders, podSpecOf } from './needs.ts';

/** With a placeholder for every key that a pod or the object's maker names. A mounted Secret may be a certificate. */
export function configuration(app: App, kind: 'Secret' | 'ConfigMap'): Assumption {
  const wanted = missing(app, kind)
    .filter(({ name }) => name !== 'kube-root-ca.crt')
    .map((one) => ({ ...one, creator: creatorOf(app, one) }));
  const objects = wanted.map(({ name, namespace, field, by, creator }) => {
    const keys = [
      ...(kind === 'Secret' && (field === 'tls' || field === 'volumes') ? ['tls.crt', 'tls.key'] : []),
      ...by
        .flatMap((object) => keysNamedIn(podSpecOf(object)))
        .flatMap((one) => (one.kind === kind && one.name === name ? one.key : [])),
      ...by.flatMap((object) => passwordsFrom(podSpecOf(object), name)),
      ...makersOf(app, name).flatMap((maker) => [
        ...listAt(maker, 'spec', 'data').flatMap(({ secretKey }) => (secretKey ? String(secretKey) : [])),
        ...Object.keys(fieldsAt(maker, 'spec', 'encryptedData')),
      ]),
    ];
    const annotations = creator && { [CREATED_BY]: `${creator.kind}/${creator.name}` };
    return { apiVersion: 'v1', kind, metadata: { name, namespace, annotations }, ...placeholders(kind, keys) };
  });
  const creators = wanted.flatMap(({ name, creator }) => (creator ? { ...creator, creates: name } : []));
  return { kind, names: distinct(wanted.map(({ name }) => name)), creators, objects };
}

const passwordsFrom = (spec: Fields, name: string): string[] =>
  ['initContainers', 'containers']
    .flatMap((list) => listAt(spec, list))
    .filter((one) =>
      listAt(one, 'envFrom').some((source) => stringsIn([source.secretRef, source.configMapRef]).includes(name)),
    )
    .flatMap(({ image }) => passwordOf(String(image)) ?? []);

/** A mirror of the image needs it too, and a spare key in a placeholder does no harm. */
const passwordOf = (image: string): string | undefined =>
  (softwareOfImage(image) ?? softwareOfImage(imageNameOf(image)))?.password;
