/** Every Service that the values of a workload's settings name, whatever their variables, flags and keys are called. */
import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { callsAmong, hostsIn, type InferredCall } from './calls.ts';
import { type Mention, mentionsIn, withoutComments } from './mentions.ts';
import { allSettingsOf, type Setting } from './workload-settings.ts';

/** A word after a key or a flag, or in a list. One before a slash or an `@` belongs to a path or to a login. */
const VALUE = /(?:[=:,[>]|:-|\s-[\w.-]* )[\s"']*([a-z][\w.-]*)(?![\w./@=-]|"?:\s)/g;

function valuesIn(setting: Setting): Mention[] {
  const text = setting.in === 'file' ? withoutComments(setting.value) : setting.value;
  const words = [...` ${text}`.matchAll(VALUE)].map(([, host = '']) => ({ host, isCertain: false }));
  return [...(setting.mentions ?? mentionsIn(text, '', setting.in)), ...words];
}

/** `MODE=redis` and the address of a feature that seems to be off are among them, so they are only good for a question. */
export function possibleCallsOf(store: ObjectStore, workload: KubernetesObject): InferredCall[] {
  const template = podTemplateOf(workload);
  const settings = template ? allSettingsOf(store, workload, template) : [];
  return callsAmong(store, hostsIn(settings.map((one) => ({ ...one, mentions: valuesIn(one) }))), workload);
}
