import { expect, it } from 'vitest';
import type { Diagnosis } from '../../../../model/protocol/diagnosis.ts';
import { Mirror } from '../../../../replay/mirror/mirror.ts';
import { Player } from '../../../../runs/saving/test-runs.ts';
import { TestHost } from '../../../../worker/test-host.ts';
import { newestOf } from './current.ts';

it('the caption and the health are those of the moment that is shown, after opening a run and after each seek', () => {
  const player = new Player({ seed: 2, workers: 1 });
  const began = player.cluster.now;
  player.type('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=8080', 100_000);
  player.type(`kubectl patch service web -p '{"spec":{"ports":[{"port":8080,"targetPort":80}]}}'`, 100_000);
  const host = new TestHost({ seed: 1, workers: 1 }, { playing: false });
  const mirror = new Mirror();
  const shown = (): unknown[] => {
    host.pass(5_000);
    for (const said of host.said.splice(0))
      if (said.type === 'frame') mirror.apply(said.frame, said.epoch, said.place, said.record);
    const caption = newestOf(mirror.captions, mirror.now);
    const age = caption && mirror.now - caption.at;
    host.send({ type: 'query', id: 1, query: { ask: 'diagnosis' } });
    const [{ findings }] = host.said.flatMap((said) => (said.type === 'answer' ? [said.answer] : [])) as [Diagnosis];
    return [age === undefined ? 'none' : age >= 0 && age < 5_000, findings.map(({ fact }) => fact.say)];
  };
  const at = (ms: number): unknown[] => {
    host.send({ type: 'seek', at: began + ms });
    return shown();
  };
  host.send({ type: 'load', run: player.save() });
  expect(shown()).toEqual(['none', []]);
  expect(at(90_000)).toEqual(['none', ['port-closed']]);
  expect(at(103_000)).toEqual([true, []]);
  expect(at(500)).toEqual([true, ['pods-start']]);
});
