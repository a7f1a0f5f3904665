import { operatorsIn } from '../../../model/operators.ts';
import { loadPicture } from '../../../scene/pictures.ts';
import type { Session } from '../../session/session.ts';
import { openText } from '../editor/files.ts';
import { EXAMPLES } from '../examples/index.ts';
import { untilRunning } from '../runs/reload.ts';
import { openPicture } from './open.ts';
import { startExample } from './perform.ts';

/** Shows the reader's operator at work. Without one, it starts the example and puts its file into the editor. */
export async function openOperator(session: Session): Promise<void> {
  const { mirror, view } = session;
  view.setState({ dialog: null });
  // Only the engine knows whether there is an operator, or other work that the example would replace.
  await untilRunning(session);
  const operators = operatorsIn(mirror);
  const [parent] = operators.flatMap(({ view: { parentKind } }) => (parentKind ? mirror.keysOfKind(parentKind) : []));
  if (operators.length > 0)
    return openPicture(session, ['idea/replicas', parent?.replace('//', '/') ?? []].flat().join('/'));
  const example = (await loadPicture('replicas')).examples.find(({ name }) => name === 'operator');
  openPicture(session, 'idea/replicas');
  if (example !== undefined) await startExample(session, example);
  const { steps: [file] = [] } = EXAMPLES.find(({ id }) => id === 'operator') ?? {};
  // The reader may have chosen to keep their cluster.
  if (file === undefined || operatorsIn(mirror).length === 0) return;
  openText(session, file.text, 'operator.yaml');
}
