/** The workloads whose Helm chart refuses to render a second replica. A release's Secret has its templates. */
import { gunzipSync, strFromU8 } from 'fflate/browser';
import type { Release } from '../../engine/programs/helm/release.ts';
import type { Secret } from '../../model/api/generated/types.ts';
import { listAt, valueAt } from '../../model/api/unvalidated.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { base64Bytes, decodeBase64 } from '../../model/text/base64.ts';
import { CHART_LIMIT, type ReplicaLimit, replicaLimitsOf } from '../shared/replica-limits.ts';

const MOST_BYTES = 2 ** 24;

/** The chart's own message or line, by the key of the workload. */
export function chartLimitsIn(store: ObjectStore): ReadonlyMap<string, string> {
  const secrets = (store.list('Secret') as Secret[]).filter(
    ({ metadata: { labels } }) => labels?.owner === 'helm' && labels.status === 'deployed',
  );
  const noted = ['Deployment', 'StatefulSet'].flatMap((kind) =>
    store
      .list(kind)
      .flatMap(({ metadata: { name, namespace, annotations } }): ReplicaLimit[] =>
        annotations?.[CHART_LIMIT] ? [[keyOf(kind, namespace, name), annotations[CHART_LIMIT]]] : [],
      ),
  );
  return new Map([...noted, ...secrets.flatMap(limitsIn)]);
}

/** Helm's own decoder would load much of the terminal with it. Like Helm, this ignores a Secret that it cannot read. */
function limitsIn({ data }: Secret): ReplicaLimit[] {
  try {
    const packed = Uint8Array.from(base64Bytes(decodeBase64(data?.release ?? '')));
    return limitsOf(JSON.parse(strFromU8(gunzipSync(packed, { out: new Uint8Array(MOST_BYTES) }))));
  } catch {
    return [];
  }
}

function limitsOf({ chart, manifest = '', namespace }: Release): ReplicaLimit[] {
  const templates = listAt(chart, 'templates').map(({ name, data }) => ({
    name: `${name}`,
    text: decodeBase64(`${data}`),
  }));
  const schema: unknown = JSON.parse(decodeBase64(String(valueAt(chart, 'schema') ?? '')) || '{}');
  return replicaLimitsOf({ templates, schema }, manifest, namespace);
}
