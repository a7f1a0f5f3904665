import { splitKey } from '../../model/objects/keys.ts';
import type { Link, Selection } from '../../model/state/selection.ts';
import { isInside, isMap } from '../../model/view-addresses.ts';
import { PHONE } from '../kit/use-media.ts';
import { showTool } from './dock.ts';
import { preferences } from './preferences.ts';
import type { Session } from './session.ts';
import type { View } from './view-state.ts';

export type * from './view-state.ts';

export function select(session: Session, selection: Selection | null): void {
  // The copy tells a second click on the same thing from the first. On a phone, it takes the place of what was open.
  session.view.setState({
    selection: selection && { ...selection },
    contextMenu: null,
    whyAsked: 0,
    ...(selection !== null && { sheet: null }),
  });
}

export const selectObject = (session: Session, key: string): void => select(session, { type: 'object', key });
export const selectComponent = (session: Session, address: string): void =>
  select(session, { type: 'component', address });
export const selectMessage = (session: Session, id: number): void => select(session, { type: 'message', id });

/** Opens the details of the selection, at its causes if the reader asks why. On a wide screen they stay open for later ones. */
export function showDetails({ view }: Session, asksWhy = false): void {
  if (matchMedia(PHONE).matches) view.setState({ sheet: 'inspector' });
  else preferences.setState({ detailsOpen: true });
  if (asksWhy) view.setState(({ whyAsked }) => ({ whyAsked: whyAsked + 1 }));
}

/** Opens the dialog in which any fault can be made; about one thing, or anything. */
export function openBreak(session: Session, toBreak: Selection | Link | null, faultKind?: string): void {
  session.view.setState({ dialog: 'break', toBreak, faultKind, contextMenu: null });
}

export function openEditorWith(session: Session, text: string, title?: string): void {
  const seq = (session.view.getState().editorText?.seq ?? 0) + 1;
  session.view.setState({ editorText: { seq, text, title } });
  showTool(session, 'editor');
}

/** A string that is equal for equal selections: a React key, a test of sameness. */
export function selectionId(selection: Selection | null): string {
  switch (selection?.type) {
    case undefined:
      return '';
    case 'object':
      return `object ${selection.key}`;
    case 'component':
      return `component ${selection.address} ${selection.actor ?? ''}`;
    case 'machine':
      return `machine ${selection.name}`;
    case 'message':
      return `message ${selection.id}`;
    case 'ghost':
      return `ghost ${selection.component}`;
  }
}

/** The name of the selected Node, also when one of its agents is not what is selected. */
export function selectedNode(selection: Selection | null): string | undefined {
  if (selection?.type !== 'object') return undefined;
  const { kind, name } = splitKey(selection.key);
  return kind === 'Node' ? name : undefined;
}

/** Shows another view of the same run. Time, the selection, the current step and the map's layers stay as they are. */
export function openView(session: Session, address: string, choices: View['choices'] = {}): void {
  const {
    address: before,
    outer,
    map,
    choices: { layers },
  } = session.view.getState();
  if (before === address) return;
  session.view.setState({
    address,
    outer: isInside(before) ? outer : before,
    map: map !== undefined && isMap(address) ? address : map,
    isFirstView: false,
    connecting: null,
    choices: layers === undefined ? choices : { layers, ...choices },
    contextMenu: null,
  });
  session.camera.setState({}, true);
}

/** Remembers what the reader has chosen in the view, or forgets it. */
export function setChoice({ view }: Session, name: string, value: string | undefined): void {
  const { [name]: before, ...others } = view.getState().choices;
  if (before !== value) view.setState({ choices: value === undefined ? others : { ...others, [name]: value } });
}
