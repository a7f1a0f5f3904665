import { expect } from 'vitest';
import { remove, typed } from '../../../scene/kit/sheet/acts.ts';
import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const raised = (reader: Reader, example?: string): Reader => reader.example(example).press('raise');

export const STATES: States = {
  'both copies are up to date': (reader) => reader.example().until(/PRICE 10 up to date.*price 10 up to date/),
  'the file has not followed yet': (reader) =>
    raised(reader).until(/PRICE 10 still the old.*price 10 the new value is/),
  'the file has followed': (reader) => raised(reader).until(/PRICE 10 still the old.*price 15 updated/),
  'a new pod has the new value': (reader) =>
    raised(reader)
      .press('replace')
      .until(/new pod.*PRICE 15 up to date/),
  'a subPath never follows': (reader) =>
    raised(reader, 'subPath')
      .wait(180_000)
      .until(/shop\/price 15 updated.*etc\/price 10 still the old/),
  'a key is missing': (reader) => reader.example('missing').until(/key is missing.*cannot start/),
  'the key is added': (reader) =>
    reader
      .example('missing')
      .press('add')
      .until(/PRICE 10 up to date/),
  'a Secret is hidden': (reader) => {
    const scene = reader
      .example('secret')
      .until(/PASSWORD •+ up to date/)
      .scene();
    expect(JSON.stringify(scene)).not.toContain('teapot42');
  },
  'a Secret is shown and changed': (reader) =>
    reader
      .example('secret')
      .press('show')
      .set('value', 'mug7')
      .until(/PASSWORD teapot42.*password mug7 updated/),
  'the old pod goes first': (reader) =>
    raised(reader)
      .playing()
      .press('replace')
      .until(/old pod is gone/),
  'a restart starts the new pod first': (reader) =>
    raised(reader)
      .wait(60_000)
      .playing()
      .act(typed('kubectl rollout restart deployment shop'))
      .until(/starts before.*old pod.*new pod/),
  'then the value is copied': (reader) =>
    raised(reader)
      .playing()
      .press('replace')
      .until(/old pod is gone/)
      .until(/15.*PRICE the new value/),
  'a running pod keeps the variables of a deleted ConfigMap': (reader) =>
    reader
      .start()
      .act(apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all' }, data: { A: '1' } }))
      .act(apply(workload('shop', { container: { envFrom: [{ configMapRef: { name: 'all' } }] } })))
      .until(/A 1 up to date/)
      .act(remove('ConfigMap/default/all'))
      .until(/^(?!.*not set).*does not exist.*keeps the values/),
};
