/** How far the reader's own app has come. That is read from the run, so it follows Undo, a rewind and a reload. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Node } from '../../../model/api/generated/types.ts';
import { addressOfNode } from '../../../model/network/browser-addresses.ts';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { laptopStore } from '../editor/laptop-files.ts';
import { terminalsStore } from '../terminal/terminals.ts';
import { manifestPathOf, type Project, stepAfter, wayTo } from './project.ts';

export interface Progress {
  readonly project: Project;
  readonly step: number;
}

export function projectIn({ mirror }: Session, name: string, nodePort: number): Project {
  const nodes = mirror.keysOfKind('Node').flatMap((key) => mirror.object<Node>(key) ?? []);
  return { name, host: addressOfNode(nodes[0]) ?? 'localhost', nodePort, way: wayTo(nodes) };
}

/** Undefined in a run whose laptop does not have the project. */
export function useProgress(): Progress | undefined {
  const session = useSession();
  const name = useStore(preferences, ({ ownProject }) => ownProject);
  const nodePort = useStore(preferences, ({ ownProjectPort }) => ownProjectPort);
  const files = useStore(laptopStore(session), (laptop) => laptop.files);
  // It changes when a command ends or time jumps, and not with each line that a command prints.
  const moment = useStore(terminalsStore(session), ({ edition, shown }) =>
    shown?.waitsFor === 'command' ? `${edition} ${shown.from + shown.text.length}` : edition,
  );
  const [progress, setProgress] = useState<Progress>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: another moment or other files are reasons to look again.
  useEffect(() => {
    let isLatest = true;
    // A query fails when the engine is replaced meanwhile, and the new one brings another moment.
    readProgress(session, name, nodePort).then(
      (found) => isLatest && setProgress(found),
      () => isLatest && setProgress(undefined),
    );
    return () => {
      isLatest = false;
    };
  }, [session, name, nodePort, moment, files]);
  return progress;
}

async function readProgress(session: Session, name: string, nodePort: number): Promise<Progress | undefined> {
  const { source, mirror } = session;
  if (mirror.run === 0 || !source.isConnected()) return undefined;
  const [[manifest], commands] = await Promise.all([
    // Unlike `laptopFile`, this also finds a file that has only just been saved.
    source.query({ ask: 'editedFiles', paths: [manifestPathOf(name)] }),
    source.query({ ask: 'succeededCommands', terminals: terminalsStore(session).getState().ids }),
  ]);
  if (manifest?.text === undefined) return undefined;
  const project = projectIn(session, name, nodePort);
  return { project, step: stepAfter(project, commands) };
}
