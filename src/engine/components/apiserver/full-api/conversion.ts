import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import type { RequestRecord } from '../../../../model/views/request-path.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { put } from '../../../api/share.ts';
import { untypedError } from '../../../api/status.ts';
import { uidFrom } from '../../../api/uid.ts';
import type { WebhookReply } from '../state.ts';
import type { Call } from './calls.ts';
import { Interruption, type Journal } from './journal.ts';

// Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go

const TIMEOUT_SECONDS = 30;

/** A kind whose conversions call its definition's webhook, for one handling of a request. Other kinds stay the same. */
export function converting(kind: Kind, journal: Journal, record: RequestRecord | undefined): Kind {
  const { custom, conversion: plain, group } = kind;
  if (!custom?.conversionWebhook || !plain) return kind;
  const storedVersion = `${group}/${custom.definition.spec.versions.find(({ storage }) => storage)?.name}`;
  const known = new Map<string, KubernetesObject>();
  const convert = (objects: readonly KubernetesObject[], apiVersion: string): KubernetesObject[] => {
    const keyOf = (object: KubernetesObject): string => apiVersion + JSON.stringify(object);
    const open = objects.filter((object) => object.apiVersion !== apiVersion && !known.has(keyOf(object)));
    if (open.length > 0) {
      const call = conversionCall(kind, open, apiVersion);
      const [reply] = journal.repliesTo([call]) as [WebhookReply];
      const converted = convertedIn(reply, open, apiVersion);
      if (typeof converted === 'string') throw new Interruption({ status: untypedError(converted) });
      for (const [index, object] of open.entries()) known.set(keyOf(object), converted[index] as KubernetesObject);
      const verdict = 'isAssumed' in reply ? 'unconverted' : 'converted';
      record?.changes.push({ stage: 'storage', by: call.name, verdict, message: apiVersion });
    }
    return objects.map(
      (object) => (object.apiVersion === apiVersion ? object : known.get(keyOf(object))) as KubernetesObject,
    );
  };
  // What the plain conversion does then is pruning and defaulting.
  const toAllServed = (stored: readonly KubernetesObject[]): KubernetesObject[] =>
    convert(stored, kind.apiVersion).map((object) => plain.toServed(object));
  return {
    ...kind,
    conversion: {
      toAllServed,
      toServed: (stored) => toAllServed([stored])[0] as KubernetesObject,
      toStored: (object) => plain.toStored(convert([object], storedVersion)[0] as KubernetesObject),
    },
  };
}

export function conversionCall(
  { custom }: Kind,
  objects: readonly KubernetesObject[],
  desiredAPIVersion: string,
): Call {
  const { clientConfig = {}, conversionReviewVersions = [] } = custom?.conversionWebhook ?? {};
  const version = conversionReviewVersions.find((one) => /^v1(beta1)?$/.test(one)) ?? 'v1';
  const key = `conversion ${desiredAPIVersion} ${JSON.stringify(objects)}`;
  const request = { uid: uidFrom(key), desiredAPIVersion, objects };
  const review = { kind: 'ConversionReview', apiVersion: `apiextensions.k8s.io/${version}`, request };
  const name = clientConfig.service?.name ?? clientConfig.url ?? '';
  return { key, name, clientConfig, timeoutSeconds: TIMEOUT_SECONDS, review };
}

/** The converted objects, or why there are none. A webhook whose program is not modelled changes only their version. */
export function convertedIn(
  reply: WebhookReply,
  sent: readonly KubernetesObject[],
  apiVersion: string,
): KubernetesObject[] | string {
  if ('isAssumed' in reply) return sent.map((object) => ({ ...object, apiVersion }));
  const wrong = (why: string): string => `conversion webhook for ${sent[0]?.apiVersion}, Kind=${sent[0]?.kind} ${why}`;
  if ('error' in reply) return wrong(`failed: ${reply.error}`);
  const { response } = reply.review;
  if (!isFields(response)) return wrong('failed: no response provided');
  const { status = '', message } = isFields(response.result) ? response.result : {};
  if (status !== 'Success')
    return wrong(`failed: ${message ?? `response.result.status was '${status}', not 'Success'`}`);
  const objects = Array.isArray(response.convertedObjects) ? response.convertedObjects : [];
  if (objects.length !== sent.length) return wrong(`returned ${objects.length} objects, expected ${sent.length}`);
  const converted: KubernetesObject[] = [];
  for (const [index, { kind, metadata }] of sent.entries()) {
    const object: Partial<KubernetesObject> = isFields(objects[index]) ? objects[index] : {};
    const { name, namespace, uid, labels, annotations } = object.metadata ?? {};
    const [what, wanted, given] =
      [
        ['groupVersion', apiVersion, object.apiVersion],
        ['kind', kind, object.kind],
        ['name', metadata.name, name],
        ['namespace', metadata.namespace, namespace],
        ['UID', metadata.uid, uid],
      ].find(([, one, other]) => one !== other) ?? [];
    if (what)
      return wrong(`returned invalid object at index ${index}: must have the same ${what}: ${wanted} != ${given}`);
    // Of the metadata it may change only the labels and annotations.
    const kept = put(put(metadata, 'labels', labels), 'annotations', annotations);
    converted.push({ ...object, metadata: kept } as KubernetesObject);
  }
  return converted;
}
