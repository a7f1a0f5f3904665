/** The height that version 2 stored unless the reader had dragged the panel. */
const USUAL_HEIGHT_OF_2 = 240;

/**
 * The first release stored no `version`. Up to version 2, `dockOpen` was stored whether or not the reader had chosen it,
 * and the terminal and the editor lay over the map, in a box with a size of its own.
 */
export function upgradedPreferences(kept: Readonly<Record<string, unknown>>): object {
  if (typeof kept.version === 'number' && kept.version > 2) return kept;
  const dragged = kept.dockHeight === USUAL_HEIGHT_OF_2 ? undefined : kept.dockHeight;
  return {
    ...kept,
    dockOpen: undefined,
    dockHeight: dragged ?? (kept.terminalHeight || undefined),
    editorWidth: kept.dockWidth || undefined,
  };
}
