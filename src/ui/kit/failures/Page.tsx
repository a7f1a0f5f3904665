import { type ReactNode, StrictMode } from 'react';
import { leaveKeysToInputMethods } from '../composing.ts';
import { Boundary, MissingScriptNotice } from './Boundary.tsx';
import { StorageNotice } from './StorageNotice.tsx';
import { TEXT } from './text.ts';

leaveKeysToInputMethods();

/** The outermost element of every page. It catches what no part has caught, so that the page is never blank. */
export function Page({ children }: { readonly children: ReactNode }) {
  return (
    <StrictMode>
      <Boundary sentence={TEXT.pageThrew}>{children}</Boundary>
      <MissingScriptNotice />
      <StorageNotice />
    </StrictMode>
  );
}
