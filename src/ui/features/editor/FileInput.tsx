import type { ComponentProps, ReactNode } from 'react';
import { useSession } from '../../session/context.ts';

/** Opens the files that are chosen. It is hidden, and a button clicks it. */
export function FileInput(input: ComponentProps<'input'>): ReactNode {
  const session = useSession();
  return (
    <input
      {...input}
      type="file"
      hidden
      onChange={({ target }) => {
        const files = [...(target.files ?? [])];
        target.value = '';
        void import('./files.ts').then(({ openFiles }) => openFiles(session, files));
      }}
    />
  );
}
