import { type FormEvent, type ReactNode, useState } from 'react';
import { bytes, cpuMillis } from '../../../model/api/quantity.ts';
import { callId, MOST_WITH_CALLS } from '../../../model/apps/calls.ts';
import type { DrillCall, Survey } from '../../../model/drill/survey.ts';
import { MOST_ZONES, zoneNames } from '../../../model/runs/sizes.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import type { Namer } from '../../../own-app/report/names.ts';
import { plain } from '../../../own-app/report/words.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { SETTINGS_ID } from './reveal.ts';
import type { Order } from './store.ts';
import { PAGE } from './text.ts';

const MOST_WORKERS = 50;

interface SettingsProps {
  readonly survey: Survey;
  readonly say: Namer;
  readonly order: Order;
  /** Of the cluster that was drilled. */
  readonly options: ClusterOptions;
  onRun(order: Order): void;
}

/** The assumptions as a form. The browser checks its numbers. */
export function Settings({ survey, say, order, options, onRun }: SettingsProps): ReactNode {
  const { workers = 3, nodeResources: size, machines } = options;
  const nodes = {
    workers,
    cpu: cpuMillis(size?.cpu ?? '4') / 1000,
    memory: bytes(size?.memory ?? '8Gi') / 2 ** 30,
    zones: survey.zones,
  };
  const hasNodes = machines === undefined && workers <= MOST_WORKERS;
  const known = survey.calls.filter(({ off }) => off !== 'missing');
  const [added, setAdded] = useState<readonly DrillCall[]>([]);
  const offered = [...survey.possibleCalls, ...added];
  const calls = [...known, ...offered];
  const add = (form: HTMLFormElement): void => {
    const [from = '', to = ''] = ['addFrom', 'addTo'].map((name) => String(new FormData(form).get(name)));
    if (!calls.some((call) => call.from === from && call.to === to))
      setAdded([...added, { from, to, source: PAGE.form.added }]);
  };
  const choice = (name: 'addFrom' | 'addTo', keys: readonly string[], usual?: string): ReactNode => (
    <label>
      {PAGE.form[name]}
      <select name={name} defaultValue={usual} className={parts.input}>
        {optionsOf(keys, (key) => plain(say.name(key)))}
      </select>
    </label>
  );
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const number = (name: string): number => Number(form.get(name));
    const startMs = Math.round(1000 * number('start'));
    const areNew = hasNodes && Object.entries(nodes).some(([name, value]) => number(name) !== value);
    // Only what the reader has switched is passed on, so that the rest is found out again.
    const switched = known.flatMap(({ from, to, off }) =>
      form.has(callId(from, to)) === (off === undefined) ? [] : [[callId(from, to), off !== undefined]],
    );
    const answered = offered.map(({ from, to }) => [callId(from, to), form.has(callId(from, to))]);
    onRun({
      ...order,
      perSecond: number('rate'),
      entrances: form.getAll('entrance') as string[],
      addedCalls: [...(order.addedCalls ?? []), ...offered.filter(({ from, to }) => form.has(callId(from, to)))],
      calls: { ...order.calls, ...Object.fromEntries([...switched, ...answered]) },
      ...(form.has('start') && startMs !== survey.startMs && { startMs }),
      ...(areNew && {
        nodes: {
          ...order.nodes,
          workers: number('workers'),
          nodeResources: { ...size, cpu: `${number('cpu')}`, memory: `${Math.round(number('memory') * 1024)}Mi` },
          zones: zoneNames(number('zones')),
        },
      }),
    });
  };
  const field = (
    name: keyof typeof PAGE.form,
    value: number,
    min: number,
    max: number,
    step: 1 | 'any' = 1,
  ): ReactNode => (
    <label>
      {PAGE.form[name]}
      <input
        className={parts.input}
        type="number"
        required
        defaultValue={value}
        name={name}
        min={min}
        max={max}
        step={step}
      />
    </label>
  );
  return (
    <form id={SETTINGS_ID} tabIndex={-1} className={styles.form} aria-label={PAGE.form.title} onSubmit={submit}>
      <div className={styles.numbers}>
        {field('rate', survey.perSecond, 1, MOST_WITH_CALLS)}
        {survey.images.length > 0 && field('start', survey.startMs / 1000, 0, 300, 'any')}
        {hasNodes && field('workers', nodes.workers, 0, MOST_WORKERS)}
        {hasNodes && field('cpu', nodes.cpu, 0.5, 1024, 'any')}
        {hasNodes && field('memory', nodes.memory, 0.5, 16_384, 'any')}
        {hasNodes && field('zones', nodes.zones, 0, MOST_ZONES)}
      </div>
      <fieldset hidden={survey.entrances.length === 0}>
        <legend>{PAGE.form.entrances}</legend>
        {survey.entrances.map(({ service, isUsed }) => (
          <label key={service} className={parts.check}>
            <input
              type="checkbox"
              name="entrance"
              value={service}
              defaultChecked={isUsed || survey.failing.includes(service)}
            />
            <Prose>{say.name(service)}</Prose>
          </label>
        ))}
      </fieldset>
      <fieldset hidden={calls.length === 0} className={styles.calls}>
        <legend>{PAGE.form.calls}</legend>
        {calls.map((call) => (
          <label key={callId(call.from, call.to)} className={parts.check}>
            <input type="checkbox" name={callId(call.from, call.to)} defaultChecked={call.off === undefined} />
            <span>
              <Prose>{say.call(call)}</Prose>
              <small>{call.source}</small>
            </span>
          </label>
        ))}
      </fieldset>
      {survey.workloads.length > 1 && survey.entrances.length > 0 && (
        <div className={styles.numbers}>
          {choice(
            'addFrom',
            survey.workloads,
            survey.workloads.find((key) => !survey.unreached.includes(key)),
          )}
          {choice(
            'addTo',
            survey.entrances.map(({ service }) => service),
            survey.entrances.find(({ service, isUsed }) => !isUsed && !known.some(({ to }) => to === service))?.service,
          )}
          <Button onClick={(event) => add(event.currentTarget.form as HTMLFormElement)}>{PAGE.form.add}</Button>
        </div>
      )}
      <Button type="submit" look="primary">
        {PAGE.form.run}
      </Button>
    </form>
  );
}
