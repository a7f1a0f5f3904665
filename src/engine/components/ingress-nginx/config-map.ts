/** The ConfigMap that `--configmap` names. Source: ingress-nginx, internal/ingress/controller/template/configmap.go */
import type { ConfigMap, Ingress } from '../../../model/api/generated/types.ts';
import { newInformer } from '../../api/client/index.ts';
import { type Body, type Effect, log } from '../../kernel/types.ts';
import { cached, flagOf, watching } from '../../os/network/add-on.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { annotation, isModelled, PREFIX } from './annotations.ts';
import type { IngressNginxState } from './state.ts';

/** The keys that take effect. Each is the default for the annotation of the same name. */
const DEFAULTS = [
  'denylist-source-range',
  'force-ssl-redirect',
  'proxy-read-timeout',
  'ssl-redirect',
  'whitelist-source-range',
];

/**
 * The bundled install file has no `--configmap`, because another argument would rename the pod that saved runs refer
 * to. A controller without the flag therefore reads the ConfigMap that upstream's install files name.
 */
const configMapKey = (config: IngressNginxState['config']): string =>
  flagOf(config, 'configmap') ?? `${config.namespace}/ingress-nginx-controller`;

export function watchConfigMap({ client, config }: IngressNginxState): void {
  const [namespace, name] = configMapKey(config).split('/');
  if (!name) return;
  const query = { fieldSelector: `metadata.name=${name}` };
  client.informers.configmaps = newInformer({ ...watching(`/api/v1/namespaces/${namespace}/configmaps`), query });
}

/** A real controller would never become ready without this permission. Saved runs lack it, so this one goes on. */
export function dropForbiddenConfigMap({ client }: IngressNginxState, body: Body): Effect[] {
  if (body.type !== 'apiResponse' || body.status !== 403 || body.requestId !== client.informers.configmaps?.requestId)
    return [];
  delete client.informers.configmaps;
  return [log(`${OWN_PREFIX}the ConfigMap has no effect, because the controller may not watch ConfigMaps`)];
}

const entriesOf = ({ client, config }: IngressNginxState): [key: string, value: string][] =>
  Object.entries(cached<ConfigMap>(client, 'configmaps', configMapKey(config))?.data ?? {});

/** The Ingress with the ConfigMap's values in place of the annotations that it lacks. */
export function withDefaults(state: IngressNginxState, ingress: Ingress): Ingress {
  const annotations = { ...ingress.metadata.annotations };
  for (const [key, value] of entriesOf(state))
    if (DEFAULTS.includes(key) && annotation(ingress, key) === undefined) annotations[PREFIX + key] = value;
  return { ...ingress, metadata: { ...ingress.metadata, annotations } };
}

/** A line for the log if the ConfigMap has keys that a real controller would not read. */
export const assumedFlag = (state: IngressNginxState): string[] =>
  flagOf(state.config, 'configmap') === undefined && entriesOf(state).length > 0
    ? [`${OWN_PREFIX}assuming --configmap=${configMapKey(state.config)}, which a real controller needs`]
    : [];

/** A line for the log about each key that has no effect. */
export const ignoredKeys = (state: IngressNginxState): string[] =>
  entriesOf(state).flatMap(([key, value]) => {
    /** @translate subjects */
    const about = `${OWN_PREFIX}the key ${key} of the ConfigMap`;
    if (!DEFAULTS.includes(key)) return `${about} is not modelled, and has no effect`;
    return isModelled(key, value) ? [] : `${about} has no effect with the value "${value}"`;
  });
