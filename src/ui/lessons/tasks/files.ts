/** Keeps the files in the editor and those on the simulated laptop the same, whichever side changes them. */
import type { EditedFile } from '../../../lessons/format/calls.ts';
import { writeFileAct } from '../../../model/laptop.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';

export interface OpenFile extends EditedFile {
  /** Grows when something other than the editor has changed the text. */
  readonly edition: number;
}

export const filesStore = perSession(() => createImmerStore<{ readonly files: readonly OpenFile[] }>({ files: [] }));

const SAVE_AFTER_MS = 1_000;

interface Saving {
  /** By name: what the editor has and the laptop has not been sent. */
  readonly unsaved: Map<string, string>;
  /** By name: the texts that were sent and may still be reported back. */
  readonly sent: Map<string, string[]>;
  timer?: ReturnType<typeof setTimeout>;
  editions: number;
}

const savingOf = perSession((): Saving => ({ unsaved: new Map(), sent: new Map(), editions: 0 }));

/** The editor has a new text, which is saved once the typing pauses. */
export function noteEdit(session: Session, name: string, text: string): void {
  const saving = savingOf(session);
  saving.unsaved.set(name, text);
  clearTimeout(saving.timer);
  saving.timer = setTimeout(() => saveFiles(session), SAVE_AFTER_MS);
}

export function saveFiles(session: Session): void {
  const { unsaved, sent, timer } = savingOf(session);
  clearTimeout(timer);
  for (const [name, text] of unsaved) {
    sent.set(name, [...(sent.get(name) ?? []), text.trimEnd()]);
    void session.source.input(writeFileAct(name, text));
    playUnlessPaused(session);
  }
  unsaved.clear();
}

/** Takes in what the laptop has. The echo of the editor's own saving must not move the cursor or undo newer typing. */
export function takeFiles(session: Session, reported: readonly EditedFile[]): void {
  const saving = savingOf(session);
  const known = filesStore(session).getState().files;
  const files = reported.map((file): OpenFile => {
    const before = known.find(({ name }) => name === file.name);
    if (before?.text === file.text && before.original === file.original) return before;
    const sent = saving.sent.get(file.name) ?? [];
    const echo = sent.indexOf(file.text.trimEnd());
    saving.sent.set(file.name, echo < 0 ? [] : sent.slice(echo + 1));
    return { ...file, edition: before !== undefined && echo >= 0 ? before.edition : ++saving.editions };
  });
  if (files.length !== known.length || files.some((file, i) => file !== known[i]))
    filesStore(session).setState({ files });
}

/** For another stop, or the same one from its start. */
export function forgetFiles(session: Session): void {
  const saving = savingOf(session);
  clearTimeout(saving.timer);
  saving.unsaved.clear();
  saving.sent.clear();
  filesStore(session).setState({ files: [] });
}
