import type { States } from '../reader.ts';

export const STATES: States = {
  'a Job that has not started': (reader) => reader.example().until(/not been started.*4 parts must/, { withinMs: 0 }),
  'a failed pod is replaced': (reader) =>
    reader
      .example()
      .press('start')
      .wait(35_000)
      .press('crash')
      .until(/new pod/)
      .wait(20_000)
      .until(/Part 4.*Pod 3/),
  'several pods at a time': (reader) =>
    reader
      .example()
      .press('parallel/2')
      .press('start')
      .until(/Done.*took [45]\d.s/),
  'it runs again': (reader) =>
    reader
      .example()
      .press('start')
      .wait(120_000)
      .press('parallel/4')
      .until(/Done/, { withinMs: 0 })
      .press('again')
      .wait(12_000)
      .until(/(working.*){4}/, { withinMs: 0 }),
  'on schedule': (reader) => reader.example('cron').until(/Every minute.*succeeded/, { withinMs: 0 }),
  'a crash delays the next run': (reader) =>
    reader
      .example('cron')
      .wait(27_000)
      .press('crash')
      .wait(70_000)
      .until(/tried again after 1\d.s.*started late/),
  'a skipped run': (reader) =>
    reader.example('skipped').until(/skipped: may wait only 10.s.*startingDeadlineSeconds/, { withinMs: 0 }),
  'a run is replaced': (reader) =>
    reader
      .example('skipped')
      .press('policy/Replace')
      .wait(70_000)
      .until(/stopped early/),
  'runs overlap': (reader) =>
    reader
      .example('skipped')
      .press('policy/Allow')
      .wait(115_000)
      .until(/side by side/),
  'growing pauses': (reader) => reader.example('limit').until(/waited 1\d.s.*waited 2\d.s.*new pod/),
  backoffLimit: (reader) => reader.example('limit').until(/Gave up.*3 retries/, { stepMs: 5_000 }),
  OnFailure: (reader) =>
    reader
      .example('inPlace')
      .until(/same pod.*OnFailure/)
      .until(/Pod 1.*Pod 1.*Pod 1.*Done/),
  'the earlier run is kept for comparison': (reader) =>
    reader
      .example()
      .press('start')
      .wait(120_000)
      .press('parallel/4')
      .press('again')
      .until(/took 2\d.s .before: [89]\d.s/),
};
