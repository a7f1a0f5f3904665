import { expect, it } from 'vitest';
import type { Repair } from '../../../../model/protocol/diagnosis.ts';
import { Reader } from '../../../../testing/pictures/reader.ts';

it('a pod that cannot start offers the repair that has worked in a copy, and never its replacement', async () => {
  const reader = await Reader.of('pod');
  const { cluster } = reader;
  cluster.run('kubectl create deployment shop --image=nginx && sleep 20');
  cluster.run('kubectl set image deployment/shop nginx=ngnix && sleep 20');
  const [{ repair } = {}] = cluster.diagnose();
  reader.subject = cluster.diagnosis().findings[0]?.pod ?? '';
  expect(reader.words).toMatch(/cannot be downloaded/);
  expect(reader.words).not.toMatch(/Replace the pod|Repair it/);
  reader.focus = { ...reader.focus, repairs: { 'Deployment/default/shop': repair as Repair } };
  reader.press('repair').wait(20_000);
  expect(cluster.diagnosis().findings).toEqual([]);
});
