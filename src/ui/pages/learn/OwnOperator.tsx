/** After the last operator lesson, the reader takes their operator along: into free play, or as a file. */
import { type ReactNode, useEffect, useState } from 'react';
import { fragmentOf, takeMoment } from '../../features/runs/moment.ts';
import { Button } from '../../kit/Button.tsx';
import { saveFile } from '../../kit/files.ts';
import { filesStore } from '../../lessons/tasks/files.ts';
import { useSession } from '../../session/context.ts';
import { TEXT } from './text.ts';

export function OwnOperator(): ReactNode {
  const session = useSession();
  const [run, setRun] = useState<string>();
  const [{ files }] = useState(filesStore(session).getState);
  useEffect(() => {
    void takeMoment(session)
      .then((moment) => fragmentOf({ ...moment, sight: { view: 'idea/replicas' } }))
      .then(setRun);
  }, [session]);
  const save = (): void => saveFile('operator.yaml', files.map(({ text }) => text.trimEnd()).join('\n---\n'));
  return (
    <>
      <a className="press" href={run && `../index.html${run}`} aria-busy={run === undefined} data-focus="">
        {TEXT.operator.next}
      </a>
      <Button onClick={save}>{TEXT.operator.save}</Button>
      <a href="../index.html?operator">{TEXT.operator.another}</a>
    </>
  );
}
