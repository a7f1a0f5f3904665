import { type FileKind, kindOfFile } from '../../features/editor/file-kinds.ts';

/** A step's file may begin empty or broken, so it is a manifest unless its name says that it is source code. */
export function kindOfStepFile(name: string): FileKind {
  const kind = kindOfFile(name, '');
  return kind === 'json' || kind === 'text' ? 'yaml' : kind;
}

/** Such a file is only saved, and never applied. */
export const isSourceCode = (name: string): boolean => kindOfStepFile(name) !== 'yaml';
