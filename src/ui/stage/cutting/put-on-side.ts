import type { Pod } from '../../../model/api/generated/types.ts';
import { sideOfPart } from '../../../model/state/links.ts';
import { listed } from '../../../words/lists.ts';
import { TEXT } from '../../kit/active-fault-text.ts';
import { spokenSide } from '../../session/fault-sides.ts';
import { drawingStore, press, type Side } from '../../session/partition-drawing.ts';
import type { Session } from '../../session/session.ts';

/** While a cut is being drawn, a box that is pressed goes to one of its sides. False when no cut is being drawn. */
export function putOnSide(session: Session, id: string, wanted?: Side): boolean {
  const { mirror } = session;
  const drawing = drawingStore(session);
  const { form, side: current } = drawing.getState();
  if (form === undefined) return false;
  const side = wanted ?? current;
  const node = id.startsWith('Pod/') ? mirror.object<Pod>(id)?.spec?.nodeName : undefined;
  const names = sideOfPart(node === undefined ? id : `node/${node}`, mirror.addresses());
  if (names.length === 0) {
    drawing.setState({ said: TEXT.noWires });
    return true;
  }
  const pressed = press(form, names, side);
  const name = listed(spokenSide(names));
  const said = pressed[side].length > form[side].length ? TEXT.wasPut(name, side) : TEXT.wasTakenOff(name);
  drawing.setState({ form: pressed, side, said });
  return true;
}
