import { expect, it } from 'vitest';
import { Player } from '../runs/saving/test-runs.ts';
import { TestHost } from '../worker/test-host.ts';
import { holdingInputs } from './held-inputs.ts';

it('performs an act that was taken during a replay in the run that is opened', async () => {
  const player = new Player({ seed: 2, workers: 1 });
  player.type('kubectl create configmap a');
  const host = new TestHost();
  const { send, holdUntil } = holdingInputs((message) => host.send(message));
  let opened = (): void => {};
  holdUntil(
    new Promise<void>((resolve) => {
      opened = resolve;
    }),
  );
  send({ type: 'load', run: player.save() });
  send({ type: 'input', id: 1, input: { act: 'cordon', node: 'kind-worker', unschedulable: true } });
  host.pass();
  expect(host.said.map(({ type }) => type)).toContain('loaded');
  opened();
  await Promise.resolve();
  expect(host.ask({ ask: 'run', isQuick: true }).inputs.map(({ input }) => input.act)).toEqual(['type', 'cordon']);
});
