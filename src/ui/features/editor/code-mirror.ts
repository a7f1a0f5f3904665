import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, foldKeymap, indentOnInput } from '@codemirror/language';
import { type Diagnostic, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  placeholder,
  ViewPlugin,
} from '@codemirror/view';
import { TOUCH } from '../../kit/use-media.ts';
import type { Session } from '../../session/session.ts';
import { beginnerTheme, colours, theme } from './colours.ts';
import { editorStore, type Remark } from './editor-store.ts';
import type { FileKind } from './file-kinds.ts';
import { completeLesson, lessonChecker } from './lesson-help.ts';
import { linking } from './linking.ts';
import { breakLine, completeManifest, fieldPanel } from './manifest-help.ts';
import { completeCode, operatorCode } from './operator-code.ts';
import { RemarkWidget } from './remark-widget.ts';
import { selectorCounts } from './selector-counts.ts';
import { subtitles } from './subtitles.ts';
import { TEXT } from './text.ts';
import { wrapping } from './wrapping.ts';
import { yamlSyntax } from './yaml-syntax.ts';

export interface Hooks {
  /** YAML, unless it says otherwise. */
  readonly kind?: FileKind;
  readonly label?: string;
  apply(): void;
  save?(): void;
  changed(state: EditorState): void;
  /** For a file of a lesson. There Tab indents, as a beginner expects. */
  readonly beginner?: { readonly label: string; readonly placeholder: string; readonly keys: string };
  /** What an empty editor says, if that is not the usual invitation. */
  readonly emptyText?: string;
  readonly more?: Extension;
}

/**
 * Opens the editor inside an element. A shadow root takes styles that a script has made also where the server forbids
 * them to the page.
 */
export function openEditor(state: EditorState, inside: HTMLElement): EditorView {
  const root = inside.shadowRoot ?? inside.attachShadow({ mode: 'open' });
  return new EditorView({ state, parent: root, root });
}

/** An editor's state: everything but the page around it. */
export function newEditorState(session: Session, doc: string, hooks: Hooks): EditorState {
  return EditorState.create({ doc, extensions: extensions(session, hooks) });
}

/** The state for the text of a lesson. `changed` also hears of the cursor. */
export function newLessonState(doc: string, label: string, changed: (state: EditorState) => void): EditorState {
  return EditorState.create({
    doc,
    extensions: [
      keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]),
      autocompletion({ override: [completeLesson], icons: false }),
      yaml,
      basics(label),
      EditorView.updateListener.of((update) => (update.docChanged || update.selectionSet) && changed(update.state)),
    ],
  });
}

/** Shows what was said about lines: underlined, and unless `isBrief` as a line of its own below. */
export function markLines(view: EditorView, remarks: readonly Remark[], isBrief = false): void {
  const { doc } = view.state;
  view.dispatch(
    setDiagnostics(
      view.state,
      remarks.map((remark) => diagnostic(doc, remark)),
    ),
  );
  view.dispatch({ effects: setRemarks.of(isBrief ? [] : remarks) });
}

/** Also goes to the first of them. */
export function showRemarks(session: Session, view: EditorView, remarks: readonly Remark[], isBrief = false): void {
  markLines(view, remarks, isBrief);
  const [first] = remarks;
  // A lesson is checked while it is written: the cursor stays the writer's.
  if (first !== undefined && !(editorStore(session).getState().isLesson && view.hasFocus))
    goToLine(view, first.line, first.column);
}

export function goToLine(view: EditorView, line: number, column = 1): void {
  const at = positionOf(view.state.doc, line, column);
  view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'center' }) });
}

/** Another text in the place of the old one; undo brings it back. */
export function replaceText(session: Session, view: EditorView, text: string): void {
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, selection: { anchor: 0 } });
  showRemarks(session, view, []);
  view.scrollDOM.scrollTop = 0;
}

/** After Escape, Tab leaves the editor for this long, or until another key is pressed. */
const TAB_LEAVES_MS = 60_000;

function extensions(session: Session, hooks: Hooks): Extension {
  const { kind = 'yaml', label, apply, save, changed, beginner, emptyText } = hooks;
  const doing = (act: () => void) => (): boolean => {
    act();
    return true;
  };
  const saveKey = save ? [{ key: 'Mod-s', run: doing(save) }] : [];
  return [
    keymap.of([{ key: 'Mod-Enter', run: doing(apply) }, ...saveKey]),
    kind === 'yaml' ? manifestHelp(session, hooks) : otherColours(kind),
    placeholder(beginner?.placeholder ?? emptyText ?? TEXT.placeholder),
    basics(beginner?.label ?? label ?? TEXT.manifest),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) changed(update.state);
    }),
  ];
}

function manifestHelp(session: Session, { beginner, more = [] }: Hooks): Extension {
  return [
    beginner
      ? [beginnerTheme, keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]), keysForTouch(session)]
      : [],
    autocompletion({ override: [completeLesson, completeManifest(session), completeCode(session)], icons: false }),
    more,
    lessonChecker(session),
    fieldPanel(session, beginner?.keys ?? TEXT.fields.keys),
    selectorCounts(session, beginner !== undefined),
    subtitles,
    linking(session),
    operatorCode(session),
    yaml,
  ];
}

const yaml: Extension = [yamlSyntax, colours, keymap.of([{ key: 'Enter', run: breakLine }])];

/** They are loaded with the first such file. Without them the editor still works. */
function otherColours(kind: Exclude<FileKind, 'yaml'>): Extension {
  const loaded = new Compartment();
  const loader = ViewPlugin.define((view) => {
    if (kind !== 'text')
      import('./other-colours.ts').then(
        ({ COLOURS }) => view.dispatch({ effects: loaded.reconfigure(COLOURS[kind]) }),
        () => {},
      );
    return {};
  });
  return [loaded.of([]), loader];
}

/** Only a touch screen loads them. Without them the editor still works. */
function keysForTouch(session: Session): Extension {
  const loaded = new Compartment();
  const loader = ViewPlugin.define((view) => {
    if (matchMedia(TOUCH).matches)
      import('./touch-keys.ts').then(
        ({ touchKeys }) => view.dispatch({ effects: loaded.reconfigure(touchKeys(session)) }),
        () => {},
      );
    return {};
  });
  return [loaded.of([]), loader];
}

function basics(label: string): Extension {
  // People press Escape to close a list that may have closed already. If it left the editor, their next letters would be shortcuts.
  const leaveKey = {
    key: 'Escape',
    run: (view: EditorView) => {
      view.setTabFocusMode(TAB_LEAVES_MS);
      return true;
    },
  };
  return [
    lineNumbers(),
    highlightActiveLineGutter(),
    highlightSpecialChars(),
    history(),
    drawSelection(),
    indentOnInput(),
    bracketMatching(),
    highlightActiveLine(),
    remarkLines,
    wrapping,
    theme,
    keymap.of([...defaultKeymap, ...historyKeymap, ...foldKeymap, ...lintKeymap, leaveKey]),
    EditorState.tabSize.of(2),
    EditorView.contentAttributes.of({ 'aria-label': label, spellcheck: 'false', tabindex: '0' }),
  ];
}

// --- lines -----------------------------------------------------------------------------------------------------------

function positionOf(doc: Text, line: number, column = 1): number {
  const found = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return Math.min(found.from + Math.max(column - 1, 0), found.to);
}

function diagnostic(doc: Text, { line, column, severity, message }: Remark): Diagnostic {
  const { from, to, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const indent = text.length - text.trimStart().length;
  const start = column === undefined ? from + indent : positionOf(doc, line, column);
  // A mark needs something to stand under.
  return { from: Math.min(start, Math.max(to - 1, from)), to, severity, message };
}

const setRemarks = StateEffect.define<readonly Remark[]>();

const remarkLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, transaction) {
    for (const effect of transaction.effects) {
      if (effect.is(setRemarks)) return drawn(transaction.state.doc, effect.value);
    }
    return lines.map(transaction.changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function drawn(doc: Text, remarks: readonly Remark[]): DecorationSet {
  return Decoration.set(
    remarks.map((remark) => {
      const at = doc.line(Math.min(Math.max(remark.line, 1), doc.lines)).to;
      return Decoration.widget({ widget: new RemarkWidget(remark), block: true, side: 1 }).range(at);
    }),
    true,
  );
}
