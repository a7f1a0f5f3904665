import fc from 'fast-check';
import { expect, it } from 'vitest';
import { keptDock } from './dock.ts';
import {
  type Dock,
  isShown,
  MOST_PANES,
  NO_TOOLS,
  TOOLS,
  withEditorBeside,
  withoutPanes,
  withoutTool,
  withSplit,
  withToolBelow,
} from './dock-state.ts';

const WITH_TERMINAL = withToolBelow(NO_TOOLS, 'terminal');

it('in a low window the terminal gives way to the editor, and comes back unless it was closed', () => {
  const editing = withEditorBeside(WITH_TERMINAL, true);
  expect([isShown(editing, 'editor'), isShown(editing, 'terminal')]).toEqual([true, false]);
  expect(isShown(withoutTool(editing, 'editor'), 'terminal')).toBe(true);
  const both = withToolBelow(editing, 'terminal');
  expect([isShown(both, 'editor'), isShown(both, 'terminal')]).toEqual([true, true]);
  expect(withoutTool(withoutPanes(both), 'editor').isOpen).toBe(false);
  expect(isShown(withEditorBeside(WITH_TERMINAL, false), 'terminal')).toBe(true);
});

it('a tool without a pane takes one that nobody types in', () => {
  const three = withSplit(withSplit(WITH_TERMINAL, 'browser'), 'editor');
  expect(three.panes).toEqual(['editor', 'terminal', 'browser']);
  expect(withToolBelow(three, 'events').panes).toEqual(['editor', 'terminal', 'events']);
});

it('whatever is done, no tool is in two places, and the panes are one to three', () => {
  const changes = [withToolBelow, withSplit, withoutTool, withoutPanes, (dock: Dock) => withEditorBeside(dock, true)];
  const anyChanges = fc.array(fc.tuple(fc.constantFrom(...changes), fc.constantFrom(...TOOLS)), { maxLength: 20 });
  fc.assert(
    fc.property(anyChanges, (all) => {
      const { panes, isEditorBeside } = all.reduce((dock, [change, tool]) => change(dock, tool), NO_TOOLS);
      const tools = isEditorBeside ? [...panes, 'editor'] : panes;
      expect(new Set(tools).size).toBe(tools.length);
      expect(panes.length).toBeGreaterThan(0);
      expect(panes.length).toBeLessThanOrEqual(MOST_PANES);
    }),
  );
});

it('makes a whole dock of preferences that do not fit together', () => {
  const kept = { dockOpen: false, dockTools: 'editor nonsense', dockMaximised: 'below', editorOpen: true } as const;
  expect(keptDock(kept)).toMatchObject({ panes: ['terminal'], isEditorBeside: true, maximised: undefined });
});
